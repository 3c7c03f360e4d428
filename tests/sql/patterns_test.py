"""The subscription patterns that match an event type."""
import random
import unittest

from harness import migrated_database, sql


class Patterns(unittest.TestCase):
    def test_each_name_and_each_prefix_up_to_a_separator(self):
        dice = random.Random(1)
        types = [" ".join("".join(dice.choices("ab_./:", k=dice.randint(1, 9)))
                          for _ in range(dice.randint(1, 2)))
                 for _ in range(300)]
        with migrated_database() as db:
            rows = sql(db, "select postrider.patterns_of(unnest(%s))", types)
        for names, (patterns,) in zip(types, rows, strict=True):
            prefixes = [name[:end] + "*" for name in names.split()
                        for end, last in enumerate(name, 1) if last in "./:"]
            self.assertCountEqual(patterns, ["*", *names.split(), *prefixes])


if __name__ == "__main__":
    unittest.main()
