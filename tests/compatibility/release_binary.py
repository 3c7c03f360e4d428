"""The binaries that build-release makes, and their configuration files."""
import json
import os
import re
import subprocess
import sys
import unittest

from harness import API_KEY, TIMEOUT, environment
from releases import HERE, LATEST, RELEASES


def binary_of(release):
    return str(HERE.parents[1] / f"build/tools/postrider-{release.version}")


def run_for_releases(case, since=""):
    """Runs a TestCase with its `release` set to the latest, and exits.

    With POSTRIDER_LONG it builds every release from `since` on, and runs the
    case for each.
    """
    releases = [LATEST]
    if os.environ.get("POSTRIDER_LONG"):
        releases = [one for one in RELEASES.values() if one.version >= since]
        for release in releases:
            if status := subprocess.call([HERE / "build-release",
                                          release.version]):
                sys.exit(status)
    elif not os.access(binary_of(LATEST), os.X_OK):
        print("skipped: tests/compatibility/build-release has not been run")
        sys.exit(77)
    suite = unittest.TestSuite(
        unittest.defaultTestLoader.loadTestsFromTestCase(type(
            f"{case.__name__}From{release.version}", (case,),
            {"release": release, "old": binary_of(release)}))
        for release in releases)
    result = unittest.TextTestRunner(verbosity=2).run(suite)
    sys.exit(0 if result.wasSuccessful() else 1)


def run(binary, *arguments):
    return subprocess.check_output([binary, *arguments], env=environment(),
                                   encoding="utf-8", timeout=TIMEOUT)


def write_config(binary, path, **changes):
    """The binary's example file, which sets every key, with some changed."""
    text = run(binary, "config", "example")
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
