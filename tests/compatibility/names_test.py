"""Every public name of a release still exists. New names are allowed."""
import unittest

import name_files
import names
from harness import poll
from releases import RELEASES


class Names(unittest.TestCase):
    def test_no_released_name_is_gone(self):
        with names.installation() as current:
            for kind in names.KINDS:
                with self.subTest(kind):
                    released = name_files.load(kind, RELEASES.values())
                    self.assertTrue(released)
                    collect = getattr(current, kind)
                    if kind == "metrics":  # Some need a background sample.
                        poll(lambda: released <= set(collect()),
                             lambda: sorted(released - set(collect())))
                    name_files.assert_none_gone(released, collect())


if __name__ == "__main__":
    unittest.main()
