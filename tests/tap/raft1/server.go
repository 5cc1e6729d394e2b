// Package raft is the smallest tester whose servers report what they apply, with the names that `raftarium tap` looks for.
package raft

import "example.com/tap/labrpc"

func startServer() {
	network := labrpc.MakeNetwork()
	network.Connect("end", "server-0-1")
	network.AddServer("server-0-0", &labrpc.Server{})
}
