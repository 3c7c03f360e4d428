"""The release build's compiler and flags do not miscompile error handling.

The package and the image are made from that same build.
"""
import json
import shlex
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMMANDS = ROOT / "build/release/compile_commands.json"
# Without -fno-tree-dse, GCC 12 removes the store of the initial pause. That
# needs a class type, a lambda, and a catch block that can be inlined.
CANARY = """
struct milliseconds {
  long count;
};

volatile bool is_refused = true;

[[gnu::noinline]] milliseconds step() {
  if (is_refused)
    throw 1;
  return milliseconds{1};
}

template <class Call>
void run_and_catch(Call call) {
  try {
    call();
  } catch (int) {
  }
}

[[gnu::noinline]] milliseconds pause_after_step() {
  milliseconds pause{60'013};
  run_and_catch([&] { pause = step(); });
  return pause;
}

int main() { return pause_after_step().count == 60'013 ? 0 : 1; }
"""


def product_compilers() -> set[tuple[str, ...]]:
    """The product's compiler, with each set of code generation flags."""
    found = set()
    for entry in json.loads(COMMANDS.read_text()):
        compiler, *flags = shlex.split(entry["command"])
        if not flags[flags.index("-o") + 1].startswith("tests/"):
            found.add((compiler, *(flag for flag in flags if flag.startswith(
                ("-O", "-f", "-m", "-std=")))))
    return found


class ReleaseCompiler(unittest.TestCase):
    def test_a_value_survives_an_assignment_that_throws(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        compilers = product_compilers()
        self.assertTrue(any("-O2" in command for command in compilers))
        for command in compilers:
            with self.subTest(command):
                subprocess.run(
                    [*command, "-xc++", "-", "-o", folder / "canary"],
                    input=CANARY, text=True, check=True)
                self.assertEqual(subprocess.call(folder / "canary"), 0)


if __name__ == "__main__":
    unittest.main()
