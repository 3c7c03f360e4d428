"""The summary of tests/run, from the results of a real CTest."""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

REPORT = Path(__file__).with_name("report.py")
SLOWEST = Path(__file__).with_name("slowest.py")
START = "[==========] Running\n"
PASS = "[ RUN      ] A.Passes\n[       OK ] A.Passes (0 ms)\n"
FAIL = "[ RUN      ] A.Fails\n[  FAILED  ] A.Fails (0 ms)\n"
SKIP = ("[ RUN      ] A.Skips\na.cpp:1: Skipped\nneeds root\n"
        "[  SKIPPED ] A.Skips (0 ms)\n")
BUSY = r"import time\nwhile time.process_time() < 0.8: pass"
IDLE = r"import time\ntime.sleep(1)"
SCRIPT = """
import unittest
class Servers(unittest.TestCase):
    def test_a(self): pass
    def test_b(self): self.skipTest("no b")
    def test_c(self):
        "Has a description."
        self.skipTest("c isn't there")
unittest.main()
"""


def script_output(*options):
    return subprocess.run([sys.executable, "-c", SCRIPT, *options],
                          capture_output=True, text=True).stderr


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

    def test_names_the_skipped_cases_of_a_verbose_script(self):
        self.assertEqual(report(script_output("-v"), 0),
                         (0, "skipped: whole.test_b: no b",
                          "skipped: whole.test_c: c isn't there",
                          "1 passed, 0 failed, 2 skipped"))

    def test_counts_the_skipped_cases_of_any_script(self):
        self.assertEqual(report(script_output(), 0)[-1],
                         "1 passed, 0 failed, 2 skipped")


class AfterARun(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_here(self, *command):
        return subprocess.run(command, cwd=self.folder, capture_output=True,
                              text=True).stdout

    def test_the_filter_selects_exactly_the_failed_tests(self):
        codes = {"A.B": 1, "AxB": 0, "A.BC": 0, "P/A.B/(1, [2]+)": 1, "S": 77}
        (self.folder / "CTestTestfile.cmake").write_text("".join(
            f'add_test("{name}" sh -c "exit {code}")\n'
            f'set_tests_properties("{name}" PROPERTIES SKIP_RETURN_CODE 77)\n'
            for name, code in codes.items()))
        self.run_here("ctest", "--output-junit", "result.xml")
        self.run_here(sys.executable, REPORT, ".")
        selected = self.run_here("ctest", "-N", "-R", (
            self.folder / "failed-filter").read_text())
        self.assertEqual(re.findall(r"Test +#\d+: (.*)", selected),
                         ["A.B", "P/A.B/(1, [2]+)"])

    def test_missing_postgresql_18_is_a_skip(self):
        self.run_here("bash", "-ec", '. "$0/stages.sh"; . "$0/interop.sh"; '
                      "begin_run; database_tests_on_postgresql_18",
                      REPORT.parent)
        self.assertRegex(
            self.run_here(sys.executable, REPORT, "build/results"),
            r"skipped: database tests on PostgreSQL 18: .*\n.* 1 skipped")

    def test_the_twenty_slowest_tests_of_all_stages_are_listed(self):
        for first in 0, 1:
            (self.folder / f"{first}.xml").write_text(
                "<testsuite>" + "".join(
                    f'<testcase name="t{number}" time="{number}.1"/>'
                    for number in range(first, 30, 2)) + "</testsuite>")
        listed = self.run_here(sys.executable, SLOWEST, ".").splitlines()
        self.assertEqual([line.split()[:6:5] for line in listed], [
            [f"{number}.1", f"t{number}"] for number in range(29, 9, -1)])

    def test_cpu_time_is_given_for_each_test_and_suite(self):
        build = self.folder / "build/release"
        build.mkdir(parents=True)
        (build / "CTestTestfile.cmake").write_text("".join(
            f'add_test({name} "{REPORT.with_name("with-cpu-time")}" '
            f'"{sys.executable}" -c "{code}")\n'
            f"set_tests_properties({name} PROPERTIES LABELS {name})\n"
            for name, code in (("busy", BUSY), ("idle", IDLE))))
        self.run_here("bash", "-ec", '. "$0/stages.sh"; . "$0/postgres.sh"; '
                      "begin_run; run_tests one release busy 1; "
                      "run_tests one release busy 1; "
                      "run_tests two release idle 1", REPORT.parent)
        tests = {name: float(seconds) for seconds, name in re.findall(
            r"(\S+) s CPU +(\w+)",
            self.run_here(sys.executable, SLOWEST, "build/results"))}
        self.assertGreaterEqual(tests["busy"], 0.7)
        self.assertLess(tests["idle"], 0.7)
        self.assertRegex(
            self.run_here(sys.executable, REPORT, "build/results", "a", "b"),
            r" 2 s  of CPU time for one \(2 passed\)\n"
            r" +0 s  of CPU time for two \(1 passed\)\n"
            r"suites left out: a, b\n3 passed, 0 failed, 0 skipped\n$")


if __name__ == "__main__":
    unittest.main()
