"""Runs the unmodified tests of a Svix SDK against a node.

They name real hosts, so they and the node get a network with loopback only.
"""
import os
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path

from harness import API_KEY, migrated_database, node

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / "build/tools/interop"
UNSHARE = ["unshare", "--net", "--mount"]
RESOLVER = {
    # The Python tests expect the server to be in a container.
    "/etc/hosts": "127.0.0.1 localhost host.docker.internal\n",
    "/etc/resolv.conf": "nameserver 127.0.0.1\n",
    "/etc/nsswitch.conf": "hosts: files\n",
}


def skip(reason):
    print(reason)
    sys.exit(77)


def use_pypi_environment():
    """Restarts the script on the Python that has requirements.txt.

    Returns the folder of its packages.
    """
    venv = TOOLS / "python"
    if Path(sys.prefix) != venv:
        if not (venv / "installed").exists():
            skip("needs the Python packages that tests/run --interop installs")
        python = venv / "bin/python"
        os.execv(python, [python, *sys.orig_argv[1:]])
    return Path(sysconfig.get_path("purelib"))


def isolate():
    """Restarts the script in new namespaces, and returns inside them."""
    if not os.environ.pop("INTEROP_ISOLATED", ""):
        if subprocess.run([*UNSHARE, "true"], capture_output=True).returncode:
            skip("needs root and network namespaces")
        os.execvpe(UNSHARE[0], [*UNSHARE, *sys.orig_argv],
                   os.environ | {"INTEROP_ISOLATED": "1"})
    subprocess.check_call(["ip", "link", "set", "lo", "up"])
    links = subprocess.check_output(["ip", "-brief", "link", "show", "up"])
    assert len(links.splitlines()) == 1, links
    for path, content in RESOLVER.items():
        with tempfile.NamedTemporaryFile("w") as file:
            print(content, file=file, flush=True)
            subprocess.check_call(["mount", "--bind", file.name, path])


def run_against_node(command, folder=None):
    """Returns the output of a command that must succeed."""
    with migrated_database() as db, node(db) as (api, _):
        done = subprocess.run(
            command, cwd=folder, text=True, timeout=300,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            env={"PATH": os.environ["PATH"],
                 "SVIX_TOKEN": API_KEY.read_text().strip(),
                 "SVIX_SERVER_URL": f"http://127.0.0.1:{api.port}"})
    assert done.returncode == 0, done.stdout
    return done.stdout


def expect_passed(passed, expected, output):
    """The SDKs' tests skip themselves if they find no server."""
    assert passed >= expected, f"only {passed} of {expected} passed\n{output}"
    print(f"Ran {passed} tests\n{output}")
