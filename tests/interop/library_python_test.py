"""clients/python, built as a wheel and installed outside the checkout."""
import shutil
import subprocess
import sys
import unittest

from svix_sdk import ROOT, TOOLS, skip

sys.path.append(str(ROOT / "tests/libraries"))
import conformance  # noqa: E402
import sql_cases  # noqa: E402

PYTHON = TOOLS / "library-python/bin/python"
SQLALCHEMY_1 = next(TOOLS.glob("sqlalchemy1/lib/*/site-packages"), None)
SQLALCHEMY = ["connection", "session", "scoped session", "async connection",
              "async session", "async scoped session"]
SQLALCHEMY_MISUSE = ["engine", "async engine", "autocommit", "async autocommit",
                     "missing await"]


def install(folder):
    def pip(*arguments):
        subprocess.run([PYTHON, "-m", "pip", *arguments, "--quiet", "--no-deps",
                        "--no-index"], cwd=folder, check=True, timeout=240)

    shutil.copytree(ROOT / "clients/python", folder / "source",
                    ignore=shutil.ignore_patterns("build", "*.egg-info"))
    pip("wheel", "--no-build-isolation", "./source")
    pip("install", "--target", folder, *folder.glob("*.whl"))
    for script in ROOT.glob("tests/libraries/python_*.py"):
        shutil.copy(script, folder)
    return [PYTHON, "python_driver.py"]


class Python(conformance.Suite):
    adapters = ["psycopg2", "psycopg", "async psycopg", "asyncpg",
                "asyncpg pooled", "django", *SQLALCHEMY]
    non_transactions = [*adapters, *SQLALCHEMY_MISUSE, "psycopg2 pool",
                        "asyncpg pool"]
    install = staticmethod(install)

    def test_python_values(self):
        self.run_script(PYTHON, "python_values.py")
        self.assertEqual(self.stored(), [
            b"1", '[ "é" ]'.encode(),
            b'["2030-01-02T00:00:00+00:00","2030-01-02","10.50",'
            b'"00000000-0000-0000-0000-000000000001"]'])

    def test_the_wheel_is_marked_as_typed(self):
        self.assertTrue((self.folder / "postrider/py.typed").exists())


class SqlAlchemy1(sql_cases.SqlCases):
    adapters = SQLALCHEMY
    non_transactions = SQLALCHEMY + SQLALCHEMY_MISUSE

    @classmethod
    def install(cls, folder):
        (folder / "sqlalchemy").symlink_to(
            (SQLALCHEMY_1 / "sqlalchemy").resolve(strict=True))
        return install(folder)


if __name__ == "__main__":
    if not (PYTHON.exists() and SQLALCHEMY_1):
        skip("needs the Python packages that tests/run --interop installs")
    unittest.main()
