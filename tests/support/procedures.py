"""Runs the commands of the manual, so that its procedures stay correct."""
import re
import subprocess
import tempfile
import textwrap
from pathlib import Path

from harness import BINARY, TIMEOUT, environment
from postgres_server import PROGRAMS

DOCS = Path(__file__).resolve().parents[2] / "docs"


def commands(page: str, heading: str, language: str = "sh") -> list[str]:
    """The code blocks between a heading and the next one."""
    sections = re.split(r"(?m)^##+ (.*)\n", (DOCS / page).read_text("utf-8"))
    text = sections[sections.index(heading) + 1]
    return [textwrap.dedent(block) for block in
            re.findall(rf"(?ms)^ *```{language}\n(.*?)^ *```", text)]


def shell(script: str, folder: Path, **variables: str) -> str:
    """Returns the output of a script in which every command must succeed."""
    variables = environment() | variables
    with tempfile.TemporaryDirectory() as programs:
        Path(programs, "postrider").symlink_to(Path(BINARY).resolve())
        variables["PATH"] = f"{programs}:{PROGRAMS}:{variables['PATH']}"
        result = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", script], cwd=folder,
            env=variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            encoding="utf-8", timeout=TIMEOUT)
    assert result.returncode == 0, f"{script}\n{result.stdout}"
    return result.stdout
