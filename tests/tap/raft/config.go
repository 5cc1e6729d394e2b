// Package raft is the smallest tester whose appliers run in its own process, with the names that `raftarium tap` looks for.
package raft

import (
	"fmt"
	"testing"

	"example.com/tap/labrpc"
)

type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	CommandIndex, SnapshotIndex int
	Command                     interface{}
}

type config struct {
	network *labrpc.Network
	lives   int
}

func make_config(t *testing.T) *config {
	return &config{network: labrpc.MakeNetwork()}
}

// start starts server 0, which applies some messages at once. It returns a function that applies more.
func (c *config) start(early ...ApplyMsg) func(ApplyMsg) {
	c.lives++
	for peer := 0; peer < 2; peer++ {
		c.network.Connect(fmt.Sprint(c.lives, "-", peer), peer)
	}
	applyCh := make(chan ApplyMsg)
	done := make(chan bool)
	go func() {
		newest := 0
		for m := range applyCh {
			if m.SnapshotValid {
				if c.CondInstallSnapshot(newest,
					m.SnapshotIndex) {
					newest = m.SnapshotIndex
				}
			}
			done <- true
		}
	}()
	apply := func(m ApplyMsg) { applyCh <- m; <-done }
	for _, m := range early {
		apply(m)
	}
	c.network.AddServer(0, &labrpc.Server{})
	return apply
}

func (c *config) CondInstallSnapshot(newest, index int) bool { return index > newest }
