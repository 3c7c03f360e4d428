"""The test in Svix's npm packages 1.x and 2.x that needs a server."""
import re
import subprocess
import tempfile

from svix_sdk import ROOT, expect_passed, isolate, run_against_node

isolate()
output = ""
for package in "svix", "svix2":
    sources = ROOT / "tests/clients/node_modules" / package / "src"
    with tempfile.NamedTemporaryFile(suffix=".cjs") as bundle:
        subprocess.check_call(
            [ROOT / "dashboard/node_modules/.bin/esbuild", "--bundle",
             "--platform=node", "--log-level=error",
             sources / "KitchenSink.test.ts"], stdout=bundle)
        output += run_against_node(["node", "--test-reporter=tap", bundle.name])
expect_passed(len(re.findall(r"(?m)^ +ok \d+ - [^#\n]+$", output)), 2, output)
