"""The client tests of Svix's Python SDK, which its PyPI package leaves out."""
import os
from pathlib import Path

from svix_sdk import TOOLS, expect_passed, isolate, run_against_node, skip

SOURCE = os.environ.get("POSTRIDER_SVIX_SOURCE")

if not SOURCE:
    skip("set POSTRIDER_SVIX_SOURCE to a checkout of svix/svix-webhooks")
isolate()
output = run_against_node(
    [TOOLS / "python/bin/python", "-B", "-m", "pytest", "--verbose",
     "--tb=short", "-p", "no:cacheprovider", "tests/test_client.py",
     "tests/test_kitchen_sink.py", "tests/test_openapi.py"],
    Path(SOURCE, "python"))
expect_passed(output.count(" PASSED"), 15, output)
