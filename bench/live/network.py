"""Confines the run to a network namespace that has only loopback.

Outpost and Convoy cannot be told to listen on loopback alone.
"""
import os
import subprocess
import sys

from .processes import Failure, find_file

MARKER = "POSTRIDER_COMPARE_ISOLATED"


def enter_namespace() -> None:
    """Executes this program again, unless that has already happened."""
    loopback_up = [find_file("ip", "iproute2"), "link", "set", "lo", "up"]
    if os.environ.get(MARKER) == str(os.getpid()):
        subprocess.run(loopback_up, check=True)
        return
    unshare = [find_file("unshare", "util-linux"), "--net"]
    if os.geteuid() != 0:
        unshare += ["--map-current-user", "--keep-caps"]
    if subprocess.run(unshare + loopback_up).returncode != 0:
        raise Failure("cannot create a network namespace; run as root, or "
                      "allow unprivileged user namespaces")
    os.environ[MARKER] = str(os.getpid())
    os.execv(unshare[0], unshare + sys.orig_argv)
