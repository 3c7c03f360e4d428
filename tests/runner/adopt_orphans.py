"""Runs a command and adopts its orphans: adopt_orphans.py COMMAND...

The kernel adds a process's CPU time to that of whichever process waits for it.
Without this, the time of daemons and of most of Chromium would go to init.
"""

import ctypes
import os
import signal
import sys

PR_SET_CHILD_SUBREAPER = 36


def main(command: list[str]) -> int:
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    child = os.posix_spawnp(command[0], command, os.environ,
                            setsigdef=[signal.SIGPIPE, signal.SIGXFSZ])
    while True:
        pid, status = os.wait()
        if pid == child:
            code = os.waitstatus_to_exitcode(status)
            return code if code >= 0 else 128 - code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
