// Package raft is the smallest tester whose servers report what they apply, with the names that `raftarium tap` looks for.
package raft

import "example.com/tap/labrpc"

var network *labrpc.Network

func startServer() {
	network = labrpc.MakeNetwork()
	launch(func() {})
}

// launch lets a server's process begin before the network knows it.
func launch(begin func()) {
	network.Connect("end", "server-0-1")
	begin()
	network.AddServer("server-0-0", &labrpc.Server{})
}
