"""store/functions/ matches the migrations; released migrations are frozen."""
import hashlib
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import migrated_database, sql
from releases import RELEASES

STORE = Path(__file__).resolve().parents[2] / "store"


def definitions(db):
    """Maps each function name to the definitions of its overloads."""
    # pg_get_functiondef does not support aggregates.
    return dict(sql(db, """
        select proname, array_agg(
          case prokind when 'a' then a::text else pg_get_functiondef(p.oid) end
          order by p.oid)
        from pg_proc as p left join pg_aggregate as a on aggfnoid = p.oid
        where pronamespace = 'postrider'::regnamespace group by proname"""))


class Functions(unittest.TestCase):
    maxDiff = None

    def test_files_match_the_migrated_database(self):
        db = self.enterContext(migrated_database())
        migrated = definitions(db)
        files = {path.stem: path.read_text("utf-8")
                 for path in STORE.glob("functions/*.sql")}
        self.assertFalse(migrated.keys() - files, "functions without a file")
        self.assertFalse(files.keys() - migrated, "files without a function")
        for name, text in files.items():
            self.assertEqual(
                re.findall(r"(?m)^create or replace \w+ postrider\.(\w+)",
                           text),
                [name] * len(migrated[name]),
                f"{name}.sql must define each overload and nothing else")
        sql(db, "\n".join(files.values()))
        for name, loaded in definitions(db).items():
            with self.subTest(name):
                self.assertEqual("".join(migrated[name]), "".join(loaded),
                                 "run store/new-migration and rebuild")

    def test_released_migrations_are_unchanged(self):
        lists = "".join((release.folder / "migrations.sha256").read_text()
                        for release in RELEASES.values())
        for line in lists.splitlines():
            checksum, name = line.split()
            content = (STORE / "migrations" / name).read_bytes()
            self.assertEqual(hashlib.sha256(content).hexdigest(), checksum,
                             f"{name} is released; add a new migration instead")

    def test_new_migration_script(self):
        store = Path(self.enterContext(tempfile.TemporaryDirectory()))
        script = shutil.copy(STORE / "new-migration", store)
        for name in "functions/a", "functions/b", "migrations/0089_last":
            path = store / f"{name}.sql"
            path.parent.mkdir(exist_ok=True)
            path.write_text(f"{name}\n")
        for arguments, status in (("next", 2), ("Bad-1 a", 2),
                                  ("next a missing", 2), ("next b a", 0)):
            result = subprocess.run(["bash", script, *arguments.split()],
                                    capture_output=True)
            self.assertEqual(result.returncode, status, result)
        self.assertEqual(len(list(store.glob("migrations/*"))), 2)
        self.assertRegex((store / "migrations/0090_next.sql").read_text(),
                         r"^functions/b\n\nfunctions/a\n\nrevoke execute ")


if __name__ == "__main__":
    unittest.main()
