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

"$raftarium" tap labrpc
gofmt -d . | (! grep .)
go vet ./...
RAFT_TAP=logs go test .
expect logs "Server 1 confirmed entry 5 of term 1, but after a restart says that its log ends at index 0"
grep -q '"ghost":true' logs/TestForgetful-*.jsonl

# shellcheck disable=SC2016 # the backquotes are Markdown
sed -n '/^```python$/,/^```$/{/^```/!p}' "$root/docs/your-own-raft.md" >writer.py
ruff check .
ruff format --check .
mypy --strict ./*.py
python3 writer.py
expect example.jsonl "b voted for a and then for c in term 1."

if [ -n "$logs" ]; then
    { "$raftarium" judge --json "$logs" || true; } | python3 verdicts.py "$logs/verdicts.json"
fi
