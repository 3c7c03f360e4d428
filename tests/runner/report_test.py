"""The summary of tests/run, from the results of a real CTest."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

REPORT = Path(__file__).with_name("report.py")
START = "[==========] Running\n"
PASS = "[ RUN      ] A.Passes\n[       OK ] A.Passes (0 ms)\n"
FAIL = "[ RUN      ] A.Fails\n[  FAILED  ] A.Fails (0 ms)\n"
SKIP = ("[ RUN      ] A.Skips\na.cpp:1: Skipped\nneeds root\n"
        "[  SKIPPED ] A.Skips (0 ms)\n")


def report(output, code, program="sh", failed_checks=""):
    """The summary of one test that prints `output` and exits with `code`."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "output").write_text(output)
        Path(folder, "failed").write_text(failed_checks)
        Path(folder, "CTestTestfile.cmake").write_text(
            f'add_test(whole {program} -c "cat output && exit {code}")\n'
            "set_tests_properties(whole PROPERTIES SKIP_RETURN_CODE 77)\n")
        subprocess.run(["ctest", "-Q", "--output-junit", "result.xml"],
                       cwd=folder, capture_output=True)
        done = subprocess.run([sys.executable, REPORT, folder],
                              capture_output=True, text=True)
    return done.returncode, *done.stdout.splitlines()


class Report(unittest.TestCase):
    def test_names_a_skip_inside_a_program(self):
        self.assertEqual(report(START + PASS + SKIP, 0),
                         (0, "skipped: A.Skips: needs root",
                          "1 passed, 0 failed, 1 skipped"))

    def test_names_a_failure_once(self):
        self.assertEqual(
            report(START + FAIL + PASS + "[  FAILED  ] A.Fails\n", 1),
            (1, "FAILED: A.Fails", "1 passed, 1 failed, 0 skipped"))

    def test_fails_on_a_leak_after_the_last_test(self):
        self.assertEqual(report(START + PASS, 23),
                         (1, "FAILED: whole", "1 passed, 1 failed, 0 skipped"))

    def test_fails_on_a_missing_program(self):
        self.assertEqual(report("", 0, "./missing"),
                         (1, "FAILED: whole", "0 passed, 1 failed, 0 skipped"))

    def test_fails_when_everything_is_skipped(self):
        self.assertEqual(report("no valgrind", 77),
                         (1, "skipped: whole: no valgrind",
                          "0 passed, 0 failed, 1 skipped"))

    def test_fails_on_a_check_outside_ctest(self):
        self.assertEqual(report(START + PASS, 0, failed_checks="Lint\n"),
                         (1, "FAILED: Lint", "1 passed, 1 failed, 0 skipped"))

    def test_counts_the_cases_of_a_script(self):
        self.assertEqual(report("# pass 7\n# fail 0\n", 0),
                         (0, "7 passed, 0 failed, 0 skipped"))


if __name__ == "__main__":
    unittest.main()
