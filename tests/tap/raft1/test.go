package raft

import (
	"testing"
)

type ApplyMsg struct {
	CommandValid bool
	CommandIndex int
	Command      interface{}
}

type Test struct {
	t       *testing.T
	reports int
}

func makeTest(t *testing.T) *Test {
	startServer()
	return &Test{t: t}
}

func (ts *Test) CheckLogs(i int, message ApplyMsg) {
	ts.reports++
}

func (ts *Test) IngestLog(i int, commands map[int]interface{}) {
	ts.reports++
}

func (ts *Test) ApplyErr(i int, why string) {
	ts.reports++
}
