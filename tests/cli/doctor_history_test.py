"""`doctor` warns for a day after a failover or restore with possible loss."""
import json
import subprocess
import unittest

from harness import BINARY, environment, migrated_database, postrider, sql


class DoctorHistory(unittest.TestCase):
    def check(self):
        output = subprocess.run(
            [BINARY, "doctor", "--json"], env=environment(self.db),
            capture_output=True).stdout
        [found] = [one for one in json.loads(output)["checks"]
                   if "history" in one.values()]
        return found

    def test_only_a_recent_loss_is_reported(self):
        self.db = self.enterContext(migrated_database())
        self.assertEqual(self.check()["result"], "ok")
        declared = json.loads(postrider("history", "declare-restore", "--json",
                                        db=self.db))
        self.assertEqual(self.check()["result"], "warn")
        self.assertIn(f"events after {declared['missing_from']} may be missing",
                      self.check()["found"])
        sql(self.db, "update postrider.history "
                     "set noticed_at = noticed_at - interval '25 h'")
        self.assertEqual(self.check()["result"], "ok")


if __name__ == "__main__":
    unittest.main()
