// Package labrpc is the smallest network that has the names which `raftarium tap` looks for.
package labrpc

import (
	"bytes"
	"encoding/gob"
)

type reqMsg struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

// Server gives the same answer to every request.
type Server struct{ Answer interface{} }

func (s *Server) dispatch(reqMsg) replyMsg { return replyMsg{true, encode(s.Answer)} }

// Network delivers one call at a time.
type Network struct {
	servers, targets, up map[interface{}]interface{}
}

func MakeNetwork() *Network {
	return &Network{map[interface{}]interface{}{}, map[interface{}]interface{}{}, map[interface{}]interface{}{}}
}

func encode(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

// Call returns whether there was an answer.
func (n *Network) Call(end, method string, args interface{}) bool {
	answers := make(chan replyMsg)
	go n.processReq(reqMsg{end, method, encode(args), answers})
	return (<-answers).ok
}

func (n *Network) processReq(request reqMsg) {
	target, runs := n.servers[n.targets[request.endname]].(*Server)
	if !runs || n.up[request.endname] != true {
		request.replyCh <- replyMsg{}
		return
	}
	done := make(chan replyMsg)
	go func() {
		answer := target.dispatch(request)
		done <- answer
	}()
	request.replyCh <- <-done
}

func (n *Network) Connect(end interface{}, server interface{}) {
	n.targets[end] = server
}

func (n *Network) Enable(end interface{}, up bool) {
	n.up[end] = up
}

func (n *Network) AddServer(name interface{}, server *Server) {
	n.servers[name] = server
}

func (n *Network) DeleteServer(name interface{}) {
	delete(n.servers, name)
}
