"""The binary that build-release makes, and its configuration files."""
import json
import os
import re
import subprocess
import sys
from pathlib import Path

from harness import API_KEY, TIMEOUT, environment

OLD = os.environ.get("POSTRIDER_RELEASE_BINARY") or str(
    Path(__file__).resolve().parents[2] / "build/tools/postrider-5817f6c")


def skip_without_release():
    if not os.access(OLD, os.X_OK):
        print("skipped: tests/compatibility/build-release has not been run")
        sys.exit(77)


def old_postrider(*arguments):
    return subprocess.check_output([OLD, *arguments], env=environment(),
                                   encoding="utf-8", timeout=TIMEOUT)


def write_config(path, **changes):
    """The release's example file, which sets every key, with some changed."""
    text = old_postrider("config", "example")
    for section, keys in changes.items():
        for key, value in keys.items():
            text, found = re.subn(
                rf"(?ms)(^\[{section}\]$.*?)^(?:# )?{key} = [^\n]*",
                lambda match: f"{match[1]}{key} = {json.dumps(value)}", text, 1)
            assert found, key
    path.write_text(text)


def settings(name):
    return {"node": {"name": name, "threads": 1},
            "api": {"listen": "127.0.0.1:0", "key_file": str(API_KEY)},
            "admin": {"listen": "127.0.0.1:0"},
            "guard": {"allow": ["127.0.0.1/32"]},
            "http": {"connect_timeout": "15s"}}
