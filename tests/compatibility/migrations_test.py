"""Released migrations are frozen; unreleased ones are rewritten."""
import hashlib
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from releases import RELEASES

STORE = Path(__file__).resolve().parents[2] / "store"
REVOKE = "revoke execute on all functions in schema postrider from public;\n"


def function(name, body):
    return f"create or replace function postrider.{name}() as $$ {body} $$;\n\n"


class Migrations(unittest.TestCase):
    def test_released_migrations_are_unchanged(self):
        lists = "".join((release.folder / "migrations.sha256").read_text()
                        for release in RELEASES.values())
        for line in lists.splitlines():
            checksum, name = line.split()
            content = (STORE / "migrations" / name).read_bytes()
            self.assertEqual(hashlib.sha256(content).hexdigest(), checksum,
                             f"{name} is released; add a new migration instead")


class NewMigration(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("tests/compatibility/releases.txt", "0.1.0 commit 88 dir\n")
        self.write("store/migrations/0088_released.sql", function("a", "old"))
        self.write("store/migrations/0089_open.sql",
                   function("b", "old") + "create table t ();\n"
                   + function("b", "older") + REVOKE)
        self.write("store/schema/compat/old.sql", function("b", "compat;"))
        self.write("store/schema/citus/functions.sql", function("a", "citus"))
        self.write("store/schema/events/all.sql", "-- About a.\n" + "".join(
            function(name, "new;") for name in ("a", "ab", "b", "c")))
        self.script = shutil.copy(STORE / "new-migration", self.root / "store")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def run_script(self, arguments):
        return subprocess.run([self.script, *arguments.split()],
                              capture_output=True).returncode

    def migrations(self):
        return {path.stem: path.read_text()
                for path in self.root.glob("store/migrations/*")}

    def test_bad_arguments_change_nothing(self):
        before = self.migrations()
        for arguments in "next", "Bad-1 a", "next b missing":
            self.assertEqual(self.run_script(arguments), 2, arguments)
        self.assertEqual(self.migrations(), before)

    def test_the_named_migration_is_rewritten_or_created(self):
        for arguments in "open b", "next c a", "next a":
            self.assertEqual(self.run_script(arguments), 0, arguments)
        self.assertEqual(self.migrations(), {
            "0088_released": function("a", "old"),
            "0089_open": function("b", "new;") + function("b", "compat;")
            + "create table t ();\n" + REVOKE,
            "0090_next": function("c", "new;") + function("a", "new;")
            + REVOKE})

    def test_a_function_may_move_only_to_a_later_migration(self):
        before = self.migrations()["0089_open"]
        self.assertEqual(self.run_script("next b"), 0)
        self.assertEqual(self.run_script("open b"), 2)
        self.assertEqual(self.migrations()["0089_open"], before)


if __name__ == "__main__":
    unittest.main()
