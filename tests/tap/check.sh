#!/usr/bin/env bash
# Lints the Go tap and the Python writer of docs/your-own-raft.md, and judges what they write.
# Usage: check.sh RAFTARIUM [LOGS]. Needs go, ruff and mypy. LOGS is a folder of message logs with a verdicts.json.
set -euo pipefail
raftarium=$(realpath "$1")
logs=${2:+$(realpath "$2")}
root=$(realpath "$(dirname "$0")/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r "$root/tests/tap/." "$work"
cd "$work"

expect() { # the log, and a part of its verdict
    "$raftarium" judge "$1" >verdict.txt || true
    grep -qF "$2" verdict.txt || { cat verdict.txt; echo "Expected: $2"; exit 1; }
}

recorded() { # the tester, the test, its exit status, and the lines of its log after the first, without time and number
    local status=0
    RAFT_TAP=ends "./$1.test" -test.run "^$2\$" "-test.timeout=${timeout:-1m}" >/dev/null 2>&1 || status=$?
    diff <(echo "$status"; sed -E '1d; s/^\{"at":[0-9]+,"seq":[0-9]+,"event"://; s/"//g; s/\}$//' "ends/$2"-*) <(printf '%s\n' "${@:3}")
}

gofmt -d . | (! grep .)
"$raftarium" tap labrpc
gofmt -d labrpc | (! grep .)
go vet ./...
RAFT_TAP=logs go test .
expect logs "Server 1 confirmed entry 5 of term 1, but after a restart says that its log ends at index 0"
grep -q '"ghost":true' logs/TestForgetful-*.jsonl

go test -c ./raft
go test -c ./raft1
recorded raft TestPasses 0 start,server:0 apply,server:0,index:1,command:7 apply,server:0,index:9,snapshot:true crash,server:0 \
    start,server:0 apply,server:0,index:1,command:x apply,server:0,index:2,command:null end,outcome:passed
recorded raft TestFails 1 start,server:0 end,outcome:failed
recorded raft TestExits 1 start,server:0 end,outcome:failed
recorded raft TestPanics 2 start,server:0 end,outcome:panic
recorded raft TestHandlerPanics 2 start,server:0 end,outcome:panic
timeout=1s recorded raft TestHangs 2 start,server:0 end,outcome:failed
grep -qE '^\{"at":[0-9]{6,},"seq":3,"event":"end"' ends/TestHangs-*
recorded raft1 TestReports 0 start,server:server-0-0 apply,server:server-0-0,index:1,command:7 \
    apply,server:server-0-0,index:2,snapshot:true apply,server:server-0-0,index:5 end,outcome:passed
recorded raft1 TestRestarts 0 start,server:server-0-0 crash,server:server-0-0 start,server:server-0-0 \
    apply,server:server-0-0,index:2,snapshot:true apply,server:server-0-0,index:2 end,outcome:passed
expect ends/TestRestarts-* "applies index 2 after a snapshot up to index 2"
RAFT_TAP=unnamed ./raft1.test -test.run Unnamed
[ "$(cat unnamed/* | grep -c -e '"applies":false' -e '"event":"end"}')" = 4 ]

# shellcheck disable=SC2016 # the backquotes are Markdown
sed -n '/^```python$/,/^```$/{/^```/!p}' "$root/docs/your-own-raft.md" >writer.py
ruff check .
ruff format --check .
mypy --strict ./*.py
python3 writer.py
expect example "b voted for "

if [ -n "$logs" ]; then
    { "$raftarium" judge --json "$logs" || true; } | python3 verdicts.py "$logs/verdicts.json"
fi
