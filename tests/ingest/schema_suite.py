"""Runs a checkout of JSON-Schema-Test-Suite over HTTP and SQL.

Usage: schema_suite.py FOLDER. CONTRIBUTING.md gives the environment.
"""
import json
import sys
from collections import Counter
from pathlib import Path

from validators import validators


def outcomes(both, group):
    response = both.put(group["schema"])
    assert response.status in (200, 201, 422), response.body
    for test in group["tests"]:
        if response.status == 422:
            error = response.json()["errors"][0]
            keyword = error["pointer"].rstrip("/0123456789").split("/")[-1]
            yield f"refused: {keyword} {error['code']}"
        elif (both.error(test["data"]) is None) == test["valid"]:
            yield "right"
        else:
            print(f"wrong: {group['description']}: {test['description']}")
            yield "wrong"


def main(folder):
    wrong = 0
    with validators() as both:
        for draft in ("draft7", "draft2020-12"):
            counts = Counter(right=0, wrong=0)
            for file in sorted(Path(folder, "tests", draft).glob("*.json")):
                for group in json.loads(file.read_bytes()):
                    counts.update(outcomes(both, group))
            assert counts.total(), f"{folder} has no tests/{draft}"
            print(f"{draft}: {counts.total()} tests")
            for outcome, count in counts.items():
                print(f"{count:6} {count / counts.total():6.1%} {outcome}")
            wrong += counts["wrong"]
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
