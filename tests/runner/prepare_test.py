"""What deploy/prepare and deploy/build say and install on other systems.

The scripts run from a copy, with a PATH of stand-ins for apt and CMake.
"""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
TOOLS = ("awk", "bash", "dirname", "env", "grep", "mkdir", "mktemp", "rm",
         "sed", "tail")
APT_CACHE = """
shift
for name; do
  case " $UNAVAILABLE " in
    *" $name "*) printf '%s:\\n  Candidate: (none)\\n' "$name" ;;
    *) printf '%s:\\n  Candidate: 1.0\\n' "$name" ;;
  esac
done"""


class Prepare(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("bin", "deploy"):
            (self.root / folder).mkdir()
        for name in ("build", "prepare", "packages.txt"):
            shutil.copy(DEPLOY / name, self.root / "deploy")
        for name in TOOLS:
            (self.root / "bin" / name).symlink_to(shutil.which(name))

    def stand_in(self, name, script):
        program = self.root / "bin" / name
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def with_apt(self, install='echo "$@" >installed'):
        self.stand_in("id", "echo 0")
        self.stand_in("dpkg-query", "echo 'ii  cmake'")
        self.stand_in("apt-cache", APT_CACHE)
        self.stand_in("apt-get", f'[ "$1" != install ] || {install}')

    def installed(self):
        return (self.root / "installed").read_text().split()

    def run_script(self, name, *arguments, **environment):
        return subprocess.run(
            [self.root / "deploy" / name, *arguments], text=True,
            env={"PATH": os.fspath(self.root / "bin"), **environment},
            stdin=subprocess.DEVNULL, capture_output=True, timeout=120)

    def test_without_apt_the_requirements_are_listed_by_generic_names(self):
        done = self.run_script("build")
        self.assertEqual(done.returncode, 1)
        for text in ("this system has no apt", "  Boost 1.81 or newer\n",
                     "  CMake 3.25 or newer\n", "  ccache (optional)\n",
                     "  mold (optional)\n", "SKIP_PACKAGES=1"):
            self.assertIn(text, done.stderr)
        self.assertNotIn("-dev", done.stderr)

    def test_whoever_has_installed_them_goes_on_building(self):
        self.stand_in("cmake", 'echo "cmake $*"')
        done = self.run_script("build", SKIP_PACKAGES="1")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("cmake --build", done.stdout)

    def test_a_failed_configuration_shows_its_cause_and_the_requirements(self):
        self.stand_in("cmake", "echo 'Could NOT find CAF'; exit 1")
        done = self.run_script("build", SKIP_PACKAGES="1")
        self.assertEqual(done.returncode, 1)
        self.assertIn("Could NOT find CAF", done.stderr)
        self.assertIn("(CAF) 0.17.6", done.stderr)

    def test_what_apt_lacks_is_listed_and_the_rest_installed(self):
        self.with_apt()
        done = self.run_script("prepare", "build", UNAVAILABLE="libcaf-dev")
        self.assertEqual(done.returncode, 1)
        self.assertIn("apt has no libcaf-dev", done.stderr)
        self.assertIn("(CAF) 0.17.6", done.stderr)
        self.assertNotIn("libpqxx", done.stderr)
        self.assertIn("libpqxx-dev", self.installed())
        self.assertNotIn("libcaf-dev", self.installed())
        self.assertNotIn("cmake", self.installed())

    def test_optional_tools_may_be_unavailable(self):
        self.with_apt()
        done = self.run_script("prepare", "build", UNAVAILABLE="ccache mold")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("mold", self.installed())

    def test_a_failed_installation_lists_what_is_missing(self):
        self.with_apt(install="{ echo 'E: held packages'; exit 100; }")
        done = self.run_script("prepare", "build")
        self.assertEqual(done.returncode, 1)
        self.assertIn("E: held packages", done.stderr)
        self.assertIn("  Boost 1.81 or newer\n", done.stderr)

    def test_the_unit_tests_need_no_browser_or_broker(self):
        self.with_apt()
        self.assertEqual(self.run_script("prepare", "unit").returncode, 0)
        self.assertIn("libgtest-dev", self.installed())
        for name in ("chromium", "erlang-base", "mariadb-server-core"):
            self.assertNotIn(name, self.installed())

    def test_the_default_suite_needs_no_other_compiler_or_runtime(self):
        self.with_apt()
        self.assertEqual(self.run_script("prepare", "default").returncode, 0)
        self.assertIn("libgtest-dev", self.installed())
        self.assertNotRegex(" ".join(self.installed()),
                            "clang|chromium|erlang|mariadb|nodejs|php")

    def test_a_suite_installs_its_own_packages(self):
        self.with_apt()
        self.assertEqual(self.run_script("prepare", "browser").returncode, 0)
        self.assertIn("chromium", self.installed())
        self.assertNotIn("erlang-base", self.installed())

    def test_an_unknown_section_is_refused(self):
        done = self.run_script("prepare", "biuld")
        self.assertEqual(done.returncode, 2)
        self.assertIn("Usage: deploy/prepare", done.stderr)


if __name__ == "__main__":
    unittest.main()
