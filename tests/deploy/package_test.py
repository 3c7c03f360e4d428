"""`cmake --install` and the Debian package, unpacked into temporary folders.

clean_machine.py installs them on a real system.
"""
import json
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import (API_KEY, BINARY, MASTER_KEY, database, environment,
                     postrider)

SOURCE = Path(__file__).resolve().parents[2]
BUILD = Path(BINARY).parents[1]
CONFIG = "etc/postrider/postrider.toml"


def run(*command, **options):
    done = subprocess.run(command, text=True, capture_output=True, **options)
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout


class FolderCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))


class Prefix(FolderCase):
    def install(self, prefix):
        run("cmake", "--install", BUILD, "--prefix", prefix, cwd=self.folder)
        return self.folder / prefix

    def test_unit_starts_the_installed_program_with_a_valid_config(self):
        prefix = self.install("my programs")
        unit = (prefix / "lib/systemd/system/postrider.service").read_text()
        program, config = re.search(
            '^ExecStart="(.*)" serve --config "(.*)"$', unit, re.M).groups()
        self.assertEqual((Path(program), Path(config)),
                         (prefix / "bin/postrider", prefix / CONFIG))
        with database() as db:
            values = {"database_url": db, "api_key": API_KEY.read_text(),
                      "secret_key": MASTER_KEY.read_text()}
            for name in re.findall("^LoadCredential=(.*):", unit, re.M):
                (self.folder / name).write_text(values[name])
                (self.folder / name).chmod(0o600)
            env = environment() | {"CREDENTIALS_DIRECTORY": str(self.folder)}
            run(program, "check-config", "--strict", config, env=env)
            self.assertIn("applied 0001", run(program, "migrate", "up",
                                              "--config", config, env=env))

    def test_installs_the_manual_and_completions(self):
        share = self.install("prefix") / "share"
        for path, command in {
                "man/man1/postrider.1": "man",
                "bash-completion/completions/postrider": "completion bash",
                "zsh/site-functions/_postrider": "completion zsh",
                "fish/vendor_completions.d/postrider.fish": "completion fish",
        }.items():
            self.assertEqual((share / path).read_text(),
                             postrider(*command.split()), path)

    def test_reinstalling_keeps_an_edited_config(self):
        config = self.install("prefix") / CONFIG
        config.write_text("# edited\n")
        self.install("prefix")
        self.assertEqual(config.read_text(), "# edited\n")


class Package(FolderCase):
    @classmethod
    def setUpClass(cls):
        output = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.package = run(SOURCE / "deploy/debian/build-deb", BUILD, output,
                          umask=0o077).strip()

    def dpkg(self, *arguments):
        run("dpkg", f"--root={self.folder}", "--log=/dev/null",
            "--force-depends,not-root,script-chrootless,bad-path", *arguments)

    def test_lintian_reports_no_error_or_warning(self):
        run("lintian", "--fail-on", "error,warning", self.package)

    def test_version_is_that_of_the_program(self):
        reported = json.loads(postrider("version", "--json"))
        version = run("dpkg-deb", "--field", self.package, "Version").strip()
        self.assertEqual(version.partition("+")[0], reported["version"])
        run("dpkg", "--compare-versions", version, "gt", "0.1.0+z")
        self.assertRegex(reported["commit"], "^[0-9a-f]{12}(-dirty)?$"
                         if (SOURCE / ".git").exists() else "^unknown$")

    def test_only_a_new_installation_selects_the_profile_resilient(self):
        config = self.folder / CONFIG
        self.dpkg("--install", self.package)
        self.assertIn('\ndefault_profile = "resilient"\n', config.read_text())
        self.dpkg("--purge", "postrider")

        # Releases up to 0.3.0 have the file as a conffile.
        old = self.folder / "old"
        for name, text in {
                CONFIG: "[api]\n", "DEBIAN/conffiles": f"/{CONFIG}\n",
                "DEBIAN/control": "Package: postrider\nVersion: 0.3.0\n"
                "Architecture: all\nMaintainer: none\nDescription: old\n",
        }.items():
            (old / name).parent.mkdir(parents=True, exist_ok=True)
            (old / name).write_text(text)
        run("dpkg-deb", "--build", old)
        self.dpkg("--install", f"{old}.deb")
        self.dpkg("--install", self.package)
        self.assertEqual(config.read_text(), "[api]\n")

    def test_upgrade_removal_and_purge_keep_keys_and_data(self):
        self.dpkg("--install", self.package)
        program = self.folder / "usr/bin/postrider"
        self.assertEqual(run(program, "version"), postrider("version"))
        kept = [self.folder / name for name in (
            "etc/postrider/secret_key", "etc/postrider/api_key",
            "etc/postrider/database_url", "var/lib/postrider/secret.key")]
        config = self.folder / CONFIG
        for file in [*kept, config]:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(file.name)

        for step, files in ((("--install", self.package), [*kept, config]),
                            (("--remove", "postrider"), [*kept, config]),
                            (("--purge", "postrider"), kept)):
            self.dpkg(*step)
            for file in files:
                self.assertEqual(file.read_text(), file.name, step)
        self.assertFalse(program.exists() or config.exists())


if __name__ == "__main__":
    unittest.main()
