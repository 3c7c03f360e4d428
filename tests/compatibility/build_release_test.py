"""build-release compiles a release once for all checkouts of a user."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from releases import HERE

# Stand-ins for the build tools. The "compiler" copies the release's program.
TOOLS = {
    "cmake": "true",
    "ninja": 'echo >>"$HOME/builds"; mkdir -p "$2/app"\n'
             'cp "$2/../../program" "$2/app/postrider"',
    "strip": 'cp "$3" "$2"'}


def write_script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


class BuildRelease(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.variables = {"HOME": str(self.home),
                          "PATH": f"{self.home}/bin:{os.environ['PATH']}"}
        for name, text in TOOLS.items():
            write_script(self.home / "bin" / name, text)
        (self.home / "builds").touch()
        write_script(self.home / "clone/program", "echo 1.0.0")
        self.commit = subprocess.check_output(
            "git init -q && git add program && git -c user.name=Test "
            "-c user.email=test@example.com commit -qm Release && "
            "git rev-parse HEAD", shell=True, cwd=self.home / "clone",
            env=self.variables, text=True).strip()

    def run_in(self, checkout):
        folder = self.home / checkout / "tests/compatibility"
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "releases.txt").write_text(f"1.0.0 {self.commit} 1 release\n")
        return subprocess.run(
            ["bash", shutil.copy(HERE / "build-release", folder)],
            env=self.variables, capture_output=True)

    def assert_provides(self, checkout, builds):
        result = self.run_in(checkout)
        self.assertEqual(result.returncode, 0, result)
        self.assertEqual(subprocess.check_output(self.binary(checkout)),
                         b"1.0.0\n")
        self.assertEqual((self.home / "builds").read_text(), "\n" * builds)

    def binary(self, checkout):
        return self.home / checkout / "build/tools/postrider-1.0.0"

    def test_a_checkout_without_the_commit_needs_the_cache(self):
        self.variables["XDG_CACHE_HOME"] = str(self.home / "xdg")
        self.assertEqual(self.run_in("export").returncode, 77)
        self.assert_provides("clone", builds=1)
        self.assert_provides("export", builds=1)
        self.assertTrue(
            (self.home / "xdg/postrider-releases" / self.commit).exists())

    def test_a_binary_that_does_not_start_is_replaced(self):
        self.assert_provides("clone", builds=1)
        write_script(self.binary("clone"), "exit 127")
        self.assert_provides("clone", builds=1)
        cached = self.home / ".cache/postrider-releases" / self.commit
        for path in cached, self.binary("clone"):
            write_script(path, "exit 127")
        self.assert_provides("clone", builds=2)


if __name__ == "__main__":
    unittest.main()
