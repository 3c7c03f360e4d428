"""bench/disk delivers its events and reports their size."""
import subprocess
import tempfile
import unittest
from pathlib import Path

DISK = Path(__file__).resolve().parents[2] / "bench/disk"


def disk(*arguments):
    return subprocess.run([DISK, *arguments], capture_output=True, text=True,
                          timeout=150)


class Disk(unittest.TestCase):
    def test_only_large_payloads_take_less_than_their_size(self):
        run = disk("--events", "300")
        self.assertEqual(run.returncode, 0, run.stderr)
        rows = [line.split() for line in run.stdout.splitlines()[1:]]
        stored = {int(row[0]): int(row[3]) for row in rows}
        self.assertEqual(list(stored), [1024, 8192])
        self.assertGreater(stored[1024], 1024)
        self.assertLess(stored[8192], 0.7 * 8192)

    def test_names_a_file_that_is_not_json_lines(self):
        with tempfile.NamedTemporaryFile("w") as file:
            file.write('{"a": 1}\nnot JSON\n')
            file.flush()
            run = disk("--payloads", file.name)
        self.assertEqual(run.returncode, 1)
        self.assertIn(f"cannot read JSON lines from {file.name}", run.stderr)


if __name__ == "__main__":
    unittest.main()
