"""The calls recorded from each release still have the same results."""
import json
import re
import unittest

import calls
from corrections import CORRECTIONS
from differences import differences
from procedures import DOCS
from releases import LATEST, RELEASES


class Replay(unittest.TestCase):
    def test_every_difference_is_a_correction(self):
        current = calls.run(LATEST)
        unused = set(CORRECTIONS)
        unexplained = []
        for version, release in RELEASES.items():
            recorded = calls.load(release)
            self.assertTrue(recorded)
            for call, result in recorded.items():
                for path, then, now in differences(
                        result, current.get(call, "<not called>")):
                    matching = {one for one in CORRECTIONS
                                if one.covers(version, call, path, then, now)}
                    unused -= matching
                    if not matching:
                        unexplained.append(
                            f"{call}\n  at {path}\n  {version}: "
                            f"{json.dumps(then)}\n  now:   {json.dumps(now)}")
        if unexplained:
            self.fail("restore these results, or see corrections.py:\n"
                      + "\n".join(unexplained))
        self.assertEqual(unused, set(), "these corrections cover nothing")

    def test_every_correction_is_in_the_manual(self):
        page = (DOCS / "upgrading.md").read_text("utf-8")
        for correction in CORRECTIONS:
            with self.subTest(correction.text):
                notes = re.search(
                    rf"(?ms)^## From {re.escape(correction.release)} .*?"
                    r"(?=^## |\Z)", page)
                self.assertIn(correction.text, " ".join(notes[0].split()))


class Differences(unittest.TestCase):
    def test_only_additions_pass(self):
        for released, current, paths in (
                ({"a": {"b": 1}}, {"a": {"b": 1, "c": 2}, "d": 3}, []),
                ({"a": {"b": None}}, {"a": {}}, ["/a/b"]),
                ({"a": [{"b": 1}]}, {"a": [{"b": "1"}]}, ["/a/0/b"]),
                ({"a": 1}, {"a": True}, ["/a"]),
                ({"a": [1]}, {"a": [1, 2]}, ["/a"]),
                ({"headers": {}}, {"headers": {"A": "<absent>"}},
                 ["/headers/A"]),
                ({"stdout": ["a  1", "b"]}, {"stdout": ["a  1  2", "c", "b"]},
                 []),
                ({"stdout": ["a  1"]}, {"stdout": ["a  12"]}, ["/stdout"]),
                ({"stdout": ["a", "b"]}, {"stdout": ["b", "a"]}, ["/stdout"])):
            with self.subTest(current):
                self.assertEqual([path for path, _, _ in differences(
                    released, current)], paths)


if __name__ == "__main__":
    unittest.main()
