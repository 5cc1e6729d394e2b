// A run in which a server confirms five entries, crashes, and campaigns without them.
package tap

import (
	"fmt"
	"testing"

	"example.com/tap/labrpc"
)

type entry struct {
	Term    int
	Command interface{}
}

type vote struct{ Term, LastLogIndex, LastLogTerm int }

type appendEntries struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []entry
}

type answer struct {
	Term                 int
	VoteGranted, Success bool
}

func TestForgetful(t *testing.T) {
	network := labrpc.MakeNetwork()
	start := func(server int, life string) {
		for peer := 0; peer < 3; peer++ {
			network.Connect(fmt.Sprint(life, peer), peer)
		}
		network.AddServer(server, &labrpc.Server{Answer: answer{1, true, true}})
		for peer := 0; peer < 3; peer++ {
			network.Enable(fmt.Sprint(life, peer), true)
		}
	}
	call := func(end, method string, args interface{}, expected bool) {
		if network.Call(end, "Raft."+method, args) != expected {
			t.Fatalf("%s on %s: answered is not %v", method, end, expected)
		}
	}
	start(0, "a")
	start(1, "b")
	start(2, "c")
	call("a1", "RequestVote", vote{Term: 1}, true)
	entries := []entry{{1, 7}, {1, "x"}, {1, nil}, {1, []byte{1}}, {1, -9}}
	call("a1", "AppendEntries", appendEntries{Term: 1, Entries: entries}, true)
	network.DeleteServer(1)
	call("a1", "AppendEntries", appendEntries{Term: 1, Entries: entries, LeaderCommit: 5}, false)
	call("b2", "RequestVote", vote{Term: 1}, true) // a ghost, whose sender isn't judged
	start(1, "d")
	call("d2", "RequestVote", vote{Term: 3}, true)
}
