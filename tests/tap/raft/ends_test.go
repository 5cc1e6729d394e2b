// Each test ends in another way. check.sh runs them one at a time.
package raft

import (
	"log"
	"testing"
	"time"
)

func command(index int, value interface{}) ApplyMsg {
	return ApplyMsg{CommandValid: true, CommandIndex: index, Command: value}
}

func TestPasses(t *testing.T) {
	c := make_config(t)
	old := c.start(command(1, 7))
	old(ApplyMsg{SnapshotValid: true, SnapshotIndex: 9})
	old(ApplyMsg{SnapshotValid: true, SnapshotIndex: 4}) // refused
	apply := c.start()
	old(command(10, "from a crashed server"))
	apply(command(1, "x"))
	apply(command(2, nil))
}

func TestFails(t *testing.T) {
	make_config(t).start()
	t.Fatal("no agreement")
}

func TestExits(t *testing.T) {
	make_config(t).start()
	log.Fatal("apply error")
}

func TestPanics(t *testing.T) {
	make_config(t).start()
	panic("in the test")
}

func TestHandlerPanics(t *testing.T) {
	make_config(t).start()
	go func() { panic("in a handler") }()
	time.Sleep(time.Hour)
}

func TestHangs(t *testing.T) {
	make_config(t).start()
	time.Sleep(time.Hour)
}
