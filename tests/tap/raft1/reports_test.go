package raft

import "testing"

func TestReports(t *testing.T) {
	ts := makeTest(t)
	ts.CheckLogs(0, ApplyMsg{true, 1, 7})
	ts.IngestLog(0, map[int]interface{}{0: nil, 1: 7, 2: 8})
	ts.ApplyErr(0, "out of order, expected index 3, got 5")
}

func TestRestarts(t *testing.T) {
	ts := makeTest(t)
	network.DeleteServer("server-0-0")
	ts.CheckLogs(0, ApplyMsg{true, 3, 9}) // from the crashed process
	launch(func() {
		ts.IngestLog(0, map[int]interface{}{0: nil, 1: 7, 2: 8})
		ts.ApplyErr(0, "out of order, expected index 3, got 2")
	})
}

// These two make their networks without the tester.
func TestUnnamed(t *testing.T) { startServer() }

func TestUnnamedToo(t *testing.T) { startServer() }
