"""clients/typescript, packed and installed outside the checkout."""
import shutil
import subprocess
import tarfile
import unittest

import conformance
from library_case import ROOT

LIBRARY = ROOT / "clients/typescript"


class TypeScript(conformance.Suite):
    adapters = ["pg", "drizzle", "knex", "kysely"]
    non_transactions = [*adapters, "ended drizzle", "ended knex", "nothing",
                        "ended kysely", "pool after begin", "queued rollback"]

    @classmethod
    def install(cls, folder):
        source, app = folder / "source", folder / "app"
        shutil.copytree(LIBRARY, source,
                        ignore=shutil.ignore_patterns("node_modules", "dist"))
        (source / "node_modules").symlink_to(LIBRARY / "node_modules")
        app.mkdir()
        (app / "package.json").write_text("{}")
        # Its dependency is packed too, so that the test needs no registry.
        with tarfile.open(app / "dependency.tgz", "w:gz") as archive:
            archive.add(LIBRARY / "node_modules/standardwebhooks", "package")
        subprocess.run("npm pack --loglevel=error ../source && "
                       "npm install --offline --no-audit --no-fund ./*.tgz",
                       shell=True, cwd=app, check=True, timeout=240)
        (folder / "node_modules").symlink_to(
            ROOT / "tests/clients/node_modules")
        for script in ROOT.glob("tests/libraries/typescript_*.mjs"):
            shutil.copy(script, app)
        return ["node", app / "typescript_driver.mjs"]

    def test_javascript_values_and_commonjs(self):
        self.run_script("node", "app/typescript_values.mjs")
        self.assertEqual(self.stored(), [
            '[ "é" ]'.encode(), b'{"b":"1970-01-01T00:00:00.000Z","c":-1}'])


if __name__ == "__main__":
    unittest.main()
