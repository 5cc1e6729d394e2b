"""Compares the output of `raftarium judge --json` with a file of known verdicts.

A fault may be found earlier than it is known, and a log that was read in part may be read whole.
"""

import json
import sys
from pathlib import Path
from typing import Any


def agrees(found: dict[str, Any], known: dict[str, Any]) -> bool:
    if known["verdict"] != "broken":
        return found["verdict"] in (known["verdict"], "clean")
    return bool(found.get("rule") == known["rule"] and found["line"] <= known["line"])


verdicts = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
runs = {Path(run["file"]).name: run for run in map(json.loads, sys.stdin)}
wrong = [name for name, known in verdicts.items() if not agrees(runs[name], known)]
print(f"{len(verdicts) - len(wrong)} of {len(verdicts)} logs get the expected verdict")
sys.exit(f"Other verdicts: {wrong}" if wrong else 0)
