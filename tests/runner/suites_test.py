"""Which suites tests/run chooses, and that every test is in one."""

import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TABLE = """
[cluster]
option   --citus
scripts  cluster/*

[lint]

[default]
labels   unit
scripts  api/* sources/*

[browser]
scripts  pages/*
paths    dashboard/*

[systems]
scripts  sources/*rabbitmq
paths    sources/*
paths    deploy/*

[interop]

[sanitize]
paths    *.cpp
"""
FILES = ("tests/api/search_test.py", "tests/sources/rows_test.py",
         "tests/sources/queue_rabbitmq_test.py", "tests/pages/portal.test.js",
         "tests/cluster/move_test.py", "tests/core/url_test.cpp",
         "dashboard/src/app.ts", "sources/relay.cpp", "deploy/run", "README.md")
CHOOSE = """set -euo pipefail
. tests/runner/options.sh
read_options "$@"
echo "$mode|${suites[*]}|${left_out[*]}|$filter"
"""
RUN = """set -euo pipefail
for part in options stages suite_steps; do . tests/runner/$part.sh; done
install_packages() { :; }; start_postgres() { :; }; prepare_last_suites() { :; }
build_suites() { SECONDS=$((60 * MINUTES)); }
run_part() { echo "ran $1"; SECONDS=$((SECONDS + 600)); }
read_options "$@"
begin_run
run_suites
"""


class Checkout(unittest.TestCase):
    """A small checkout with the real scripts."""

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in FILES:
            self.write(name)
        self.write("tests/suites.txt", TABLE)
        self.write(".gitignore", "/build/\n")
        self.write("build/programs",
                   f"core_test\tunit\t{self.root}/tests/core/url_test.cpp\n")
        (self.root / "tests/runner").mkdir()
        for name in ("suites", "options.sh"):
            shutil.copy(ROOT / "tests/runner" / name,
                        self.root / "tests/runner")

    def write(self, name, text="text\n"):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def call(self, *command):
        return subprocess.run(command, cwd=self.root, text=True,
                              capture_output=True)

    def choose(self, *options):
        done = self.call("bash", "-c", CHOOSE, "tests/run", *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.rstrip("\n").split("|")

    def suites(self, *options):
        return self.choose(*options)[1]

    def refusal(self, *options):
        done = self.call("bash", "-c", CHOOSE, "tests/run", *options)
        self.assertEqual(done.returncode, 2, done.stdout)
        return done.stderr


class Membership(Checkout):
    def problems(self):
        done = self.call("tests/runner/suites", "check", "build/programs")
        self.assertEqual(done.returncode, 1 if done.stdout else 0, done.stderr)
        return done.stdout

    def test_a_script_is_in_the_default_suite_only_if_no_other_takes_it(self):
        self.assertEqual(
            self.call("tests/runner/suites", "scripts").stdout.splitlines(),
            ["default tests/api/search_test.py",
             "cluster tests/cluster/move_test.py",
             "browser tests/pages/portal.test.js",
             "systems tests/sources/queue_rabbitmq_test.py",
             "default tests/sources/rows_test.py"])
        self.assertEqual(self.problems(), "")

    def test_a_test_in_no_suite_is_named(self):
        for name in ("tests/new/one_test.py", "tests/new/one.test.js",
                     "tests/api/deeper/one_test.py", "tests/one_test.py",
                     "tests/api/test_one.py", "tests/api/one.test.mjs",
                     "tests/core/one_test.cpp"):
            with self.subTest(name):
                self.write(name)
                self.assertIn(f"{name} is in no suite", self.problems())
                (self.root / name).unlink()

    def test_a_program_whose_label_is_in_no_suite_is_named(self):
        with (self.root / "build/programs").open("a") as programs:
            programs.write("other_test\tother\n")
        self.assertIn("other_test is in no suite", self.problems())

    def test_the_tests_of_npm_packages_are_not_ours(self):
        self.write("tests/pages/node_modules/package/index.test.js")
        self.assertEqual(self.problems(), "")

    def test_a_pattern_that_matches_nothing_is_named(self):
        (self.root / "deploy/run").unlink()
        (self.root / "tests/pages/portal.test.js").unlink()
        self.assertEqual(self.problems().splitlines(),
                         ["tests/suites.txt: no script test is pages/*",
                          "tests/suites.txt: no file is deploy/*"])


class Options(Checkout):
    def test_without_options_the_other_suites_are_left_out(self):
        self.assertEqual(self.choose(), [
            "", "default", "lint browser systems interop sanitize", ""])

    def test_suites_are_added_once_and_in_their_order(self):
        for options in (["--suite", "systems", "--suite", "browser"],
                        ["--suite", "systems,browser,systems"],
                        ["--suite=Systems, browser"]):
            with self.subTest(options):
                self.assertEqual(self.suites(*options),
                                 "default browser systems")

    def test_all_and_without(self):
        self.assertEqual(self.suites("--all"),
                         "lint default browser systems interop sanitize")
        self.assertEqual(self.suites("--without", "default,lint", "--all"),
                         "browser systems interop sanitize")

    def test_lint_and_interop_have_their_own_options(self):
        self.assertEqual(self.suites("--lint", "--with-interop"),
                         "lint default interop")

    def test_modes_and_filters_cover_the_suites_unless_some_are_named(self):
        wide = "default browser systems sanitize"
        for options, mode, suites in (
                (["--long"], "", wide), (["--plain"], "--plain", wide),
                (["--sanitize"], "--sanitize", wide),
                (["--filter", "portal"], "--plain", wide),
                (["--filter", "interop"], "--plain",
                 "default browser systems interop sanitize"),
                (["--long", "--suite", "browser"], "", "default browser"),
                (["--filter", "Url", "--suite", "sanitize"], "",
                 "default sanitize")):
            with self.subTest(options):
                self.assertEqual(self.choose(*options)[:2], [mode, suites])

    def test_failed_takes_the_suites_of_the_last_run(self):
        self.write("build/last-failures", "\n^api.search$\ndefault systems\n")
        mode, suites, _, pattern = self.choose("--failed")
        self.assertEqual((mode, suites, pattern),
                         ("", "default systems", "^api.search$"))

    def test_mistakes_are_refused_with_their_cause(self):
        for options, text in (
                (["--suite", "browsers"], "browsers is not one of the suites:"
                 " lint default browser"),
                (["--suite"], "--suite needs the name of a suite"),
                (["--suite", "--all"], "--suite needs the name of a suite"),
                (["--suite", "cluster"], "cluster runs only with --citus"),
                (["--without", "default"], "leaves no suite"),
                (["--changed"], "--changed needs a git revision"),
                (["--changed", "HEAD"], "HEAD is not a commit"),
                (["--all", "--quick"], "--all cannot be combined with --quick"),
                (["--last-start", "1h"], "needs a number of minutes"),
                (["--failed"], "needs an earlier run")):
            with self.subTest(options):
                self.assertIn(text, self.refusal(*options))


class LastStart(Checkout):
    def run_after(self, minutes, *options):
        """The suites that run, for ten minutes each, and those skipped."""
        for name in "stages.sh", "suite_steps.sh":
            shutil.copy(ROOT / "tests/runner" / name,
                        self.root / "tests/runner")
        done = self.call("bash", "-c", RUN.replace("MINUTES", str(minutes)),
                         "tests/run", "--all", "--without", "lint", *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return (set(re.findall(r"(?m)^ran (\w+)", done.stdout)),
                re.findall(r"(?m)^suite (\w+):", done.stdout))

    def test_only_a_late_run_skips_suites_and_names_them(self):
        names = ["default", "browser", "systems", "interop", "sanitize"]
        self.assertEqual(self.run_after(90), (set(names), []))
        for built_after, count in (5, 5), (25, 4), (45, 2), (90, 1):
            self.assertEqual(self.run_after(built_after, "--last-start=60"),
                             (set(names[:count]), names[count:]))


class Changed(Checkout):
    def setUp(self):
        super().setUp()
        self.git("init")
        self.commit()

    def git(self, *arguments):
        done = self.call("git", "-c", "user.name=Test", "-c",
                         "user.email=test@example.com", "-c",
                         "commit.gpgsign=false", *arguments)
        self.assertEqual(done.returncode, 0, done.stderr)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message", "change")

    def test_each_path_adds_the_suites_that_list_it(self):
        for name, suites in (
                ("README.md", "default"),
                ("dashboard/src/app.ts", "default browser"),
                ("dashboard/src/new pagé.ts", "default browser"),
                ("sources/relay.cpp", "default systems sanitize"),
                ("tests/sources/queue_rabbitmq_test.py", "default systems"),
                ("tests/cluster/move_test.py", "default"),
                ("build/generated.cpp", "default")):
            with self.subTest(name):
                self.write(name, "changed\n")
                self.assertEqual(self.suites("--changed", "HEAD"), suites)
                self.git("clean", "--force")
                self.git("checkout", ".")

    def test_a_committed_move_counts_for_both_places(self):
        self.git("mv", "deploy/run", "dashboard/run")
        self.commit()
        self.assertEqual(self.suites("--changed", "HEAD"), "default")
        self.assertEqual(self.suites("--changed", "HEAD~1"),
                         "default browser systems")

    def test_an_unknown_revision_is_refused(self):
        for revision in ("nowhere", "README.md", "--all"):
            with self.subTest(revision):
                self.assertIn(f"{revision} is not a commit",
                              self.refusal("--changed", revision))


class Project(unittest.TestCase):
    def test_each_suite_has_help_and_packages(self):
        usage = subprocess.check_output([ROOT / "tests/run", "--help"],
                                        text=True)
        names = subprocess.check_output(
            ["bash", "-c", ". tests/runner/options.sh; ordinary_suites"],
            cwd=ROOT, text=True).split()
        self.assertIn("browser", names)
        for name in names:
            with self.subTest(name):
                self.assertRegex(usage, rf"(?m)^ +{name}  |`{name}`")
                self.assertIn("GoogleTest", subprocess.check_output(
                    [ROOT / "deploy/prepare", "--list", name], text=True))


if __name__ == "__main__":
    unittest.main()
