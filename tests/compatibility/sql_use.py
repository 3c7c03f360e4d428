"""Which SQL functions and views a release's users and nodes depend on."""
import re
import subprocess

from name_files import Names
from releases import ROOT, Release


def used_by(release: Release, sql_objects: Names) -> Names:
    """Keeps what its manual or its C++ statements name. The rest may change."""
    used = set(subprocess.check_output(
        ["git", "grep", "-hoE", r"\bpostrider\.\w+", release.commit, "--",
         "docs/*.md", "*.cpp", "*.hpp", ":!tests"],
        cwd=ROOT, text=True).split())
    return [(scope, name) for scope, name in sql_objects
            if "postrider." + re.match(r"(?:view )?(\w+)", scope)[1] in used]
