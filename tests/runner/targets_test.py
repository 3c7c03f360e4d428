"""What tests/run --filter builds, for a build folder without any program."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TARGETS = Path(__file__).with_name("targets.py")
SOURCES = {
    "retry": "TEST(Retry, Waits) {}\nTEST_F(Order,\n       Holds) {}\n",
    "store": "TEST(Retry, IsStored) {}\nTEST_P(Rows, AreRead) {}\n"
             "INSTANTIATE_TEST_SUITE_P(\n    Each, Rows, Values(1));\n"}
CTEST = """
add_test(e2e_test_NOT_BUILT e2e_test_NOT_BUILT)
add_test(api.search sh)
set_tests_properties(api.search PROPERTIES LABELS script)
add_test(core_test/0 missing/core_test)
set_tests_properties(core_test/0 PROPERTIES LABELS unit-program)
"""


class Targets(unittest.TestCase):
    def setUp(self):
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in SOURCES.items():
            (self.build / name).write_text(text)
        (self.build / "CTestTestfile.cmake").write_text(CTEST)
        (self.build / "test-programs.txt").write_text(
            f"e2e_test\te2e\t{self.build}/retry\ne2e_test\thttp2\n"
            f"store_test\tpg\t{self.build}/store\ncore_test\tunit\n")

    def select(self, labels, pattern):
        return subprocess.run(
            [sys.executable, TARGETS, self.build, labels, pattern],
            capture_output=True, text=True)

    def test_only_what_the_matching_tests_need(self):
        for labels, pattern, targets in (
                ("e2e|pg", r"Retry\.", "e2e_test store_test"),
                ("pg", r"Retry\.", "store_test"),
                ("e2e|pg", r"^Order\.Holds$", "e2e_test"),
                ("e2e|pg", r"^http2\.Retry", "e2e_test"),
                ("e2e|pg", r"^Each/Rows\.", "store_test"),
                ("script|pg", "search", "script_tests"),
                ("unit-program", "^core_test/0$", "core_test"),
                ("e2e|pg", "NOT_BUILT", "")):
            with self.subTest(pattern=pattern):
                done = self.select(labels, pattern)
                self.assertEqual((done.returncode, done.stdout),
                                 (0, targets + "\n"), done.stderr)

    def test_an_invalid_expression_is_refused(self):
        done = self.select("e2e", "(")
        self.assertEqual(done.returncode, 1)
        self.assertIn("invalid regular expression", done.stderr)


if __name__ == "__main__":
    unittest.main()
