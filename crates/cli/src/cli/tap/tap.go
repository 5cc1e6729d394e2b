// Added by `raftarium tap`; `raftarium tap --undo` removes it.
//
// With RAFT_TAP=folder, each test writes all messages of Raft to folder/TestName-PID-N.jsonl, for `raftarium judge`.
// Without that variable nothing happens. Six lines in labrpc.go call the functions here. They are in the network, not in
// ClientEnd.Call, which knows no sender, sees no crash, and misses the replies that are lost. Lines in the tester that end
// in "// raftarium tap" add what the servers apply, and whether the test passed.

package labrpc

import (
	"bufio"
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"strings"
	"sync"
	"syscall"
	"time"
)

// The log of an older network is closed, so that `go test -count 1000` doesn't run out of files.
const tapMaxOpenLogs = 64

type tapLife struct { // one server, from a start to a crash
	name   string
	server *Server
	dead   bool
}

type tapEnd struct {
	from      *tapLife // nil until its server starts
	to        string
	goroutine string // the one that connected it
	drawn     bool   // whether its state is written as a link
	up        bool
	applied   []string // what its server applied before its start was written
}

type tapCall struct {
	id        int
	end       *tapEnd
	unwritten func() // writes a request whose sender isn't running, if it is ever delivered
}

type tapLog struct {
	sync.Mutex
	file    *os.File // nil after the end
	test    tapTest  // nil if the tester doesn't name it
	opener  string   // the goroutine that opened it
	began   time.Time
	lines   int
	ends    map[interface{}]*tapEnd
	pending []*tapEnd // these belong to a server that is about to start
	lives   map[string]*tapLife
	calls   map[chan replyMsg]*tapCall
	count   int
	items   map[string]int
	applies map[interface{}]*tapEnd // for each apply channel, an end of its server
	early   map[string][]string     // by server, the snapshot from which it is starting, and what it has applied since
}

type tapTest interface{ Failed() bool }

var (
	tapFolder   = os.Getenv("RAFT_TAP")
	tapMutex    sync.Mutex
	tapLogs     = map[*Network]*tapLog{}
	tapNetworks []*Network // those in tapLogs, the oldest first
	tapRuns     int
	tapTests    = map[string]tapTest{} // by goroutine, the test whose network comes next
)

// tapOpen begins the log of a network, unless it has one.
func tapOpen(rn *Network) {
	tapMutex.Lock()
	defer tapMutex.Unlock()
	if tapFolder == "" || tapLogs[rn] != nil {
		return
	}
	test := "run"
	if m := regexp.MustCompile(`\.(Test\w+)[(.]`).FindSubmatch(debug.Stack()); m != nil {
		test = string(m[1])
	}
	if err := os.MkdirAll(tapFolder, 0755); err != nil {
		log.Fatalf("RAFT_TAP: %v", err)
	}
	file, err := os.Create(filepath.Join(tapFolder, fmt.Sprintf("%s-%d-%d.jsonl", test, os.Getpid(), tapRuns)))
	if err != nil {
		log.Fatalf("RAFT_TAP: %v", err)
	}
	tapEndUnnamedTests()
	t := &tapLog{file: file, began: time.Now(), ends: map[interface{}]*tapEnd{}, lives: map[string]*tapLife{},
		calls: map[chan replyMsg]*tapCall{}, items: map[string]int{}, applies: map[interface{}]*tapEnd{}, opener: tapGoroutine(),
		early: map[string][]string{}}
	t.test = tapTests[t.opener]
	delete(tapTests, t.opener)
	t.line("run", `"format":1,"name":%s,"applies":%v,"began":%d`, tapJSON(test), t.test != nil, t.began.UnixNano()/1000)
	if test, ok := t.test.(interface{ Cleanup(func()) }); ok { // since Go 1.14
		test.Cleanup(t.endTest)
	}
	tapRuns++
	tapLogs[rn], tapNetworks = t, append(tapNetworks, rn)
	if len(tapNetworks) > tapMaxOpenLogs {
		tapLogs[tapNetworks[0]].end("")
		delete(tapLogs, tapNetworks[0])
		tapNetworks[0], tapNetworks = nil, tapNetworks[1:]
	}
}

// tapWith runs f while it alone holds the log of this network. It does nothing if there is none.
func tapWith(rn *Network, f func(t *tapLog)) {
	tapMutex.Lock()
	t := tapLogs[rn]
	tapMutex.Unlock()
	if t != nil {
		t.Lock()
		defer t.Unlock()
		f(t)
	}
}

// line uses one write, so that a panic or log.Fatal loses nothing. If a write fails, the judge sees the gap in "seq".
func (t *tapLog) line(event, format string, args ...interface{}) {
	if t.file == nil {
		return
	}
	t.lines++
	fields := strings.TrimSuffix(","+fmt.Sprintf(format, args...), ",")
	fmt.Fprintf(t.file, "{\"at\":%d,\"seq\":%d,\"event\":%q%s}\n", time.Since(t.began)/time.Microsecond, t.lines, event, fields)
}

func tapJSON(value interface{}) []byte {
	text, _ := json.Marshal(value)
	return text
}

// tapGoroutine returns the number in "goroutine 7 [running]:".
func tapGoroutine() string {
	stack := make([]byte, 40)
	return strings.Fields(string(stack[:runtime.Stack(stack, false)]))[1]
}

func tapConnect(rn *Network, end, server interface{}) {
	tapOpen(rn)
	tapWith(rn, func(t *tapLog) {
		e := &tapEnd{to: fmt.Sprint(server), goroutine: tapGoroutine()}
		t.ends[end], t.pending = e, append(t.pending, e)
	})
}

func tapLink(rn *Network, end interface{}, up bool) {
	tapWith(rn, func(t *tapLog) {
		if e := t.ends[end]; e != nil && e.drawn && !e.from.dead && e.up != up {
			e.up = up
			t.line("link", `"from":%s,"to":%s,"up":%v`, tapJSON(e.from.name), tapJSON(e.to), up)
		}
	})
}

// tapServer notes that a server starts, or with nil that it crashes.
func tapServer(rn *Network, server interface{}, rs *Server) {
	tapWith(rn, func(t *tapLog) {
		name := fmt.Sprint(server)
		if old := t.lives[name]; old != nil && !old.dead {
			old.dead = true
			t.line("crash", `"server":%s`, tapJSON(name))
		}
		pending := t.pending
		if life := (&tapLife{name: name, server: rs}); rs != nil && t.adopt(life) {
			t.lives[name] = life
			t.line("start", `"server":%s`, tapJSON(name))
			for _, fields := range t.early[name] {
				t.apply(life, fields)
			}
			delete(t.early, name)
			for _, e := range pending {
				for ; e.from == life && len(e.applied) > 0; e.applied = e.applied[1:] {
					t.apply(life, e.applied[0])
				}
			}
		}
	})
}

// adopt gives a server the ends that were connected since the last start, and returns whether it has peers. If several
// servers start at once, each gets those of its own goroutine.
func (t *tapLog) adopt(life *tapLife) bool {
	goroutine, connectedHere := tapGoroutine(), false
	for _, e := range t.pending {
		connectedHere = connectedHere || e.goroutine == goroutine && e.to == life.name
	}
	others, newest := []*tapEnd{}, map[string]*tapEnd{}
	for _, e := range t.pending {
		if connectedHere && e.goroutine != goroutine {
			others = append(others, e)
		} else {
			e.from, newest[e.to] = life, e
		}
	}
	t.pending = others
	delete(newest, life.name)
	for _, e := range newest {
		e.drawn = true
	}
	return len(newest) > 0
}

// tapSend writes a request, and returns it with a channel that lets the tap see its outcome.
func tapSend(rn *Network, req reqMsg) reqMsg {
	if tapFolder == "" || !strings.HasPrefix(req.svcMeth, "Raft.") {
		return req
	}
	body := tapDecode(req.args)
	tapWith(rn, func(t *tapLog) {
		e := t.ends[req.endname]
		if e == nil {
			return
		}
		t.count++
		call, caller, ours := &tapCall{id: t.count, end: e}, req.replyCh, make(chan replyMsg)
		t.calls[ours], req.replyCh = call, ours
		rpc := tapJSON(strings.TrimPrefix(req.svcMeth, "Raft."))
		call.unwritten = func() {
			// A crashed server's goroutines run on, and some testers deliver what they send.
			ghost := map[bool]string{true: `"ghost":true,`}[e.from.dead]
			t.line("send", `"id":%d,"from":%s,"to":%s,"rpc":%s,%s"body":%s`,
				call.id, tapJSON(e.from.name), tapJSON(e.to), rpc, ghost, t.text(body))
			call.unwritten = nil
		}
		if e.from != nil && !e.from.dead {
			call.unwritten()
		}
		go func() {
			reply := <-ours
			t.Lock()
			if call.unwritten == nil {
				t.line(map[bool]string{true: "return", false: "lost"}[reply.ok], `"id":%d`, call.id)
			}
			// A handler that has not begun yet still needs the call.
			time.AfterFunc(time.Minute, func() { t.Lock(); delete(t.calls, ours); t.Unlock() })
			t.Unlock()
			caller <- reply
		}()
	})
	return req
}

// tapHandle writes that a handler begins, and returns a channel that writes its reply before it passes it on.
func tapHandle(rn *Network, req reqMsg, rs *Server, replies chan replyMsg) chan replyMsg {
	ours := replies
	tapWith(rn, func(t *tapLog) {
		call := t.calls[req.replyCh]
		if call == nil || call.end.from == nil {
			return
		}
		if call.unwritten != nil {
			call.unwritten()
		}
		t.line("receive", `"id":%d`, call.id)
		life := t.lives[call.end.to]
		ours = make(chan replyMsg)
		go func() {
			reply := <-ours
			body := tapDecode(reply.reply)
			t.Lock()
			if reply.ok && life != nil && life.server == rs && !life.dead { // a crashed server's answer promises nothing
				t.line("reply", `"id":%d,"body":%s`, call.id, t.text(body))
			}
			t.Unlock()
			replies <- reply
		}()
	})
	return ours
}

// text writes a body. Leaders send the same entries again and again, so the items of a list
// of more than three are written once, and the list becomes {"$items":[first,last,first,last…]}.
func (t *tapLog) text(body interface{}) []byte {
	if fields, ok := body.(map[string]interface{}); ok {
		for name, value := range fields {
			if list, ok := value.([]interface{}); ok && len(list) > 3 {
				runs := []int{}
				for _, item := range list {
					text := tapJSON(item)
					n, known := t.items[string(text)]
					if !known {
						n = len(t.items)
						t.items[string(text)] = n
						t.line("item", `"n":%d,"value":%s`, n, text)
					}
					if len(runs) > 0 && runs[len(runs)-1] == n-1 {
						runs[len(runs)-1] = n
					} else {
						runs = append(runs, n, n)
					}
				}
				fields[name] = map[string][]int{"$items": runs}
			}
		}
	}
	return tapJSON(body)
}

// TapTest notes the test whose network this goroutine makes next.
func TapTest(test tapTest) {
	if tapFolder != "" {
		tapMutex.Lock()
		defer tapMutex.Unlock()
		tapTests[tapGoroutine()] = test
	}
}

// tapFind calls f with each open log, the newest first, until it returns true.
func tapFind(f func(t *tapLog) bool) {
	if tapFolder == "" {
		return
	}
	tapMutex.Lock()
	defer tapMutex.Unlock()
	for i, found := len(tapNetworks)-1, false; i >= 0 && !found; i-- {
		t := tapLogs[tapNetworks[i]]
		t.Lock()
		found = t.file != nil && f(t)
		t.Unlock()
	}
}

// TapChannel notes the apply channel of the server that this goroutine is starting. A server's number wouldn't do,
// because a crashed server may apply on after its successor has started.
func TapChannel(channel interface{}) {
	tapFind(func(t *tapLog) bool {
		goroutine := tapGoroutine()
		for _, e := range t.pending {
			if e.goroutine == goroutine {
				t.applies[channel] = e
			}
		}
		return t.applies[channel] != nil
	})
}

// TapApply writes the command in an ApplyMsg, if it has one.
func TapApply(channel, message interface{}) { tapApplied(channel, message, tapCommand) }

// TapSnapshot writes the snapshot in an ApplyMsg, once the tester has accepted it.
func TapSnapshot(channel, message interface{}) {
	tapApplied(channel, message, func(message interface{}) string {
		return fmt.Sprintf(`"index":%s,"snapshot":true`, tapJSON(tapField(message, "SnapshotIndex")))
	})
}

func tapApplied(channel, message interface{}, describe func(interface{}) string) {
	tapFind(func(t *tapLog) bool {
		e := t.applies[channel]
		if e != nil && e.from == nil {
			e.applied = append(e.applied, describe(message))
		} else if e != nil {
			t.apply(e.from, describe(message))
		}
		return e != nil
	})
}

var tapWrongIndex = regexp.MustCompile(`out of order, expected index \d+, got (-?\d+)`)

// TapReport writes what a server in a process of its own reports to the tester: an ApplyMsg, the commands of a snapshot
// by their indexes from 0, or an error.
func TapReport(test tapTest, server int, report interface{}) {
	tapFind(func(t *tapLog) bool {
		if t.test != test {
			return false
		}
		name, fields, isSnapshot := fmt.Sprint("server-0-", server), "", false
		switch report := report.(type) {
		case map[int]interface{}:
			fields, isSnapshot = fmt.Sprintf(`"index":%d,"snapshot":true`, len(report)-1), true
		case string: // such a command reaches the tester in no other way
			if m := tapWrongIndex.FindStringSubmatch(report); m != nil {
				fields = `"index":` + m[1]
			}
		default:
			fields = tapCommand(report)
		}
		// A process reports its snapshot before the tester adds it to the network. Earlier reports are the crashed one's.
		if life := t.lives[name]; life != nil && !life.dead {
			t.apply(life, fields)
		} else if isSnapshot {
			t.early[name] = []string{fields}
		} else if t.early[name] != nil {
			t.early[name] = append(t.early[name], fields)
		}
		return true
	})
}

func (t *tapLog) apply(life *tapLife, fields string) {
	if life != nil && !life.dead && fields != "" {
		t.line("apply", `"server":%s,%s`, tapJSON(life.name), fields)
	}
}

// tapField returns the first of these fields that an ApplyMsg has, or nil. They have changed over the years.
func tapField(message interface{}, names ...string) interface{} {
	if value := reflect.Indirect(reflect.ValueOf(message)); value.Kind() == reflect.Struct {
		for _, name := range names {
			if field := value.FieldByName(name); field.IsValid() {
				return field.Interface()
			}
		}
	}
	return nil
}

// tapCommand returns the index and the command of an ApplyMsg, or "". Through gob, a command looks as it does in an entry.
func tapCommand(message interface{}) string {
	if tapField(message, "CommandValid") == false || tapField(message, "UseSnapshot") == true {
		return ""
	}
	var data bytes.Buffer
	func() {
		defer func() { recover() }() // a command that gob refuses is null
		gob.NewEncoder(&data).Encode(tapField(message, "Command"))
	}()
	return fmt.Sprintf(`"index":%s,"command":%s`, tapJSON(tapField(message, "CommandIndex", "Index")), tapJSON(tapDecode(data.Bytes())))
}

// end writes the last line, unless there is one. The outcome is "" if it isn't known.
func (t *tapLog) end(outcome string) {
	t.Lock()
	defer t.Unlock()
	if outcome != "" {
		outcome = fmt.Sprintf(`"outcome":%q`, outcome)
	}
	t.line("end", "%s", outcome)
	t.file.Close()
	t.file = nil
}

func (t *tapLog) endTest() {
	if bytes.Contains(debug.Stack(), []byte("\npanic(")) { // the test is marked as failed only later
		t.end("panic")
	} else if t.test.Failed() {
		t.end("failed")
	} else {
		t.end("passed")
	}
}

// tapEndUnnamedTests ends the logs that no tester ends, if the goroutine that opened them has left its test.
func tapEndUnnamedTests() {
	var stacks bytes.Buffer
	for _, t := range tapLogs {
		if t.test != nil || t.file == nil {
			continue
		}
		if stacks.Len() == 0 {
			pprof.Lookup("goroutine").WriteTo(&stacks, 2)
		}
		if !regexp.MustCompile(`(?m)^goroutine ` + t.opener + ` (.+\n)+.*\.Test`).Match(stacks.Bytes()) {
			t.end("")
		}
	}
}

// A process that panics or is killed can't write its last line. So the tests run in a child of this process.
func init() {
	const mark = "RAFT_TAP_CHILD"
	if os.Getenv(mark) != "" {
		os.Unsetenv(mark)
		go func() { // the input ends if the parent is killed
			os.Stdin.Read(make([]byte, 1))
			os.Exit(1)
		}()
		return
	}
	arguments := strings.Join(os.Args, " ")
	program, err := os.Executable()
	if tapFolder == "" || err != nil || !regexp.MustCompile(`\.test(\.exe)?( |$)| -test\.`).MatchString(arguments) {
		return
	}
	child := exec.Command(program, os.Args[1:]...)
	child.Env, child.Stdout, child.Stderr = append(os.Environ(), mark+"=1"), os.Stdout, os.Stderr
	if _, err := child.StdinPipe(); err == nil {
		tapSupervise(child, arguments)
	}
}

// tapSupervise runs the tests, ends the logs that they leave open, and exits as they did. It returns if they can't be started.
func tapSupervise(child *exec.Cmd, arguments string) {
	began := time.Now()
	if child.Start() != nil {
		return
	}
	signals, exited, interrupted := make(chan os.Signal, 1), make(chan error), false
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM, syscall.SIGQUIT)
	go func() { exited <- child.Wait() }()
	for running := true; running; {
		select {
		case s := <-signals:
			interrupted = true
			child.Process.Signal(s)
		case <-exited:
			running = false
		}
	}
	exit, timeout := time.Now(), time.Duration(0)
	if m := regexp.MustCompile(`.* -test\.timeout[= ](\S+)`).FindStringSubmatch(arguments); m != nil {
		timeout, _ = time.ParseDuration(m[1])
	}
	status, outcome := child.ProcessState.Sys().(syscall.WaitStatus).ExitStatus(), ""
	switch {
	case interrupted:
	case status == 2 && (timeout <= 0 || exit.Sub(began) < timeout): // Go's timeout is a panic too
		outcome = "panic"
	case status > 0:
		outcome = "failed"
	}
	if folder, err := os.Open(tapFolder); err == nil {
		names, _ := folder.Readdirnames(0)
		for _, name := range names {
			if strings.Contains(name, fmt.Sprintf("-%d-", child.Process.Pid)) && strings.HasSuffix(name, ".jsonl") {
				tapEndFile(filepath.Join(tapFolder, name), began, exit, outcome)
			}
		}
	}
	if status < 0 { // a signal
		status = 1
	}
	os.Exit(status)
}

// tapEndFile ends a log that was begun after a given time and has no end.
func tapEndFile(path string, after, exit time.Time, outcome string) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_APPEND, 0)
	if err != nil {
		return
	}
	defer file.Close()
	var run struct {
		Began   int64
		Applies bool
	}
	t, lines, hasEnd := &tapLog{file: file}, bufio.NewReader(file), false
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			break
		}
		if t.lines++; t.lines == 1 {
			json.Unmarshal(line, &run)
		}
		hasEnd = len(line) < 100 && bytes.Contains(line, []byte(`,"event":"end"`))
	}
	if outcome == "failed" && !run.Applies { // without the tester's word, that may have been an earlier test
		outcome = ""
	}
	if began := time.Unix(0, run.Began*1000); !hasEnd && began.After(after) {
		t.began = began.Add(time.Since(exit)) // reading the logs is no part of the run
		t.end(outcome)
	}
}

// The network has only gob's bytes: since 2026 each server is a process of its own. Gob describes
// its own types, so the rest of this file reads it without knowing yours.

type tapType struct {
	key, elem int // of a map or a list
	names     []string
	fields    []int
}

type tapGob struct {
	data  []byte
	types map[int]*tapType
}

func tapDecode(data []byte) (body interface{}) {
	defer func() { recover() }()         // an unreadable body is null
	g := &tapGob{data, map[int]*tapType{ // the types with which gob describes types
		16: {names: []string{"list", "list", "struct", "map", "raw", "raw", "raw"}, fields: []int{17, 19, 20, 23, 24, 24, 24}},
		17: {names: []string{"", "elem", ""}, fields: []int{18, 2, 2}},
		18: {names: []string{"", ""}, fields: []int{6, 2}},
		19: {names: []string{"", "elem"}, fields: []int{18, 2}},
		20: {names: []string{"", "fields"}, fields: []int{18, 22}},
		21: {names: []string{"name", "id"}, fields: []int{6, 2}},
		22: {elem: 21},
		23: {names: []string{"", "key", "elem"}, fields: []int{18, 2, 2}},
		24: {names: []string{""}, fields: []int{18}},
	}}
	g.uint()
	return g.whole(g.typeID())
}

func (g *tapGob) take(n uint64) []byte {
	b := g.data[:n]
	g.data = g.data[n:]
	return b
}

func (g *tapGob) uint() uint64 {
	first := g.take(1)[0]
	if first < 128 {
		return uint64(first)
	}
	n := uint64(0)
	for _, b := range g.take(256 - uint64(first)) {
		n = n<<8 | uint64(b)
	}
	return n
}

func (g *tapGob) int() int {
	n := g.uint()
	return int(n>>1) ^ -int(n&1)
}

// typeID reads descriptions of types until a value begins.
func (g *tapGob) typeID() int {
	for {
		id := g.int()
		if id >= 0 {
			return id
		}
		for kind, value := range g.value(16).(map[string]interface{}) {
			if about, ok := value.(map[string]interface{}); ok && kind != "raw" {
				t := &tapType{}
				t.key, _ = about["key"].(int)
				t.elem, _ = about["elem"].(int)
				fields, _ := about["fields"].([]interface{})
				for _, f := range fields {
					t.names = append(t.names, f.(map[string]interface{})["name"].(string))
					t.fields = append(t.fields, f.(map[string]interface{})["id"].(int))
				}
				g.types[-id] = t
			}
		}
		g.uint()
	}
}

func (g *tapGob) whole(id int) interface{} {
	if t := g.types[id]; t == nil || t.elem != 0 {
		g.uint() // a value that is no struct is sent as field 0
	}
	return g.value(id)
}

func (g *tapGob) value(id int) interface{} {
	t := g.types[id]
	switch {
	case id == 1:
		return g.uint() != 0
	case id == 2:
		return g.int()
	case id == 3 || id == 4: // a float stays as its bits
		return g.uint()
	case id == 8:
		if len(g.take(g.uint())) == 0 {
			return nil
		}
		id = g.typeID()
		g.uint()
		return g.whole(id)
	case t == nil: // text and bytes; long ones become a hash
		b := g.take(g.uint())
		if id == 6 && len(b) <= 48 {
			return string(b)
		}
		h := fnv.New32a()
		h.Write(b)
		return fmt.Sprintf("#%08x", h.Sum32())
	case t.elem != 0:
		list, pairs := []interface{}{}, map[string]interface{}{}
		for n := g.uint(); n > 0; n-- {
			if t.key == 0 {
				list = append(list, g.value(t.elem))
			} else {
				key := fmt.Sprint(g.value(t.key))
				pairs[key] = g.value(t.elem)
			}
		}
		if t.key != 0 {
			return pairs
		}
		return list
	}
	fields := map[string]interface{}{}
	for i, name := range t.names { // gob leaves out zeros
		fields[name] = tapZeros[t.fields[i]]
	}
	for i := int(g.uint()) - 1; i >= 0; {
		fields[t.names[i]] = g.value(t.fields[i])
		step := int(g.uint())
		if step == 0 {
			break
		}
		i += step
	}
	return fields
}

var tapZeros = map[int]interface{}{1: false, 2: 0, 3: 0, 4: 0, 6: ""}
