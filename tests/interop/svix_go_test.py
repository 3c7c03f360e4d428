"""The tests of Svix's Go module that need a server."""
from svix_sdk import TOOLS, expect_passed, isolate, run_against_node, skip

PROGRAM = TOOLS / "svix-go.test"

if not PROGRAM.exists():
    skip("needs Go 1.27 or newer")
isolate()
output = run_against_node(
    [PROGRAM, "-test.v", "-test.run", "KitchenSink|AgainstServer"])
expect_passed(output.count("--- PASS"), 3, output)
