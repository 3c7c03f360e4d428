"""The binaries that build-release makes, and their configuration files."""
import json
import os
import re
import subprocess
import sys
import unittest

from harness import API_KEY, TIMEOUT, environment
from releases import HERE, LATEST, RELEASES, ROOT


def binary_of(release):
    return str(ROOT / f"build/tools/postrider-{release.version}")


def run_for_releases(*cases):
    """Runs TestCases with their `release` and its binary `old`, and exits.

    A case applies to the releases from its `first` to its `last`, by default
    to all. Only the latest release is run, unless POSTRIDER_LONG is set; then
    every one is built and run.
    """
    long = bool(os.environ.get("POSTRIDER_LONG"))
    if not long and not os.access(binary_of(LATEST), os.X_OK):
        print("skipped: tests/compatibility/build-release has not been run")
        sys.exit(77)
    suite = unittest.TestSuite()
    for case in cases:
        last = RELEASES[getattr(case, "last", LATEST.version)]
        releases = [one for one in RELEASES.values()
                    if last.includes(one.version)
                    and one.includes(getattr(case, "first", one.version))]
        for release in releases if long else [last]:
            if long and (status := subprocess.call(
                    [HERE / "build-release", release.version])):
                sys.exit(status)
            variant = type(f"{case.__name__}From{release.version}", (case,),
                           {"release": release, "old": binary_of(release)})
            if not long and release != LATEST:
                unittest.skip(f"needs release {release.version}, "
                              "which only --long builds")(variant)
            suite.addTests(
                unittest.defaultTestLoader.loadTestsFromTestCase(variant))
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
