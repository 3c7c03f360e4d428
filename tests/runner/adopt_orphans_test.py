"""A suite's CPU time includes that of processes whose parent has exited."""
import resource
import subprocess
import sys
import unittest
from pathlib import Path

ADOPT = [sys.executable, Path(__file__).with_name("adopt_orphans.py")]
BUSY = "import time\nwhile time.process_time() < 0.5: pass"


def cpu_time_of_children():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class AdoptOrphans(unittest.TestCase):
    def test_an_orphan_is_counted(self):
        before = cpu_time_of_children()
        subprocess.run([*ADOPT, "sh", "-c", """
            orphan=$("$0" -c "$1" >/dev/null & echo $!)
            while kill -0 "$orphan" 2>/dev/null; do sleep 0.1; done""",
                        sys.executable, BUSY], check=True, timeout=100)
        self.assertGreater(cpu_time_of_children() - before, 0.45)

    def test_the_exit_code_is_that_of_the_command(self):
        for script, code in ("(true &); exit 8", 8), ("kill -PIPE $$", 141):
            result = subprocess.run([*ADOPT, "sh", "-c", script])
            self.assertEqual(result.returncode, code)


if __name__ == "__main__":
    unittest.main()
