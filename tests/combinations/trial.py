"""Runs, checks and shrinks one script, and keeps the files of a failure."""
import pickle
import shutil
import tempfile
import time
import traceback
from collections import defaultdict
from pathlib import Path

from checker import check
from report import evidence, script_text
from runner import run
from shrinker import shrink


def findings_in(observations, rule):
    """Groups violations by rule and tenant; `rule` selects one, if given."""
    found = defaultdict(list)
    for seen in observations:
        for violation in check(seen):
            if rule in (None, violation.rule):
                found[violation.rule, seen.tenant].append((seen, violation))
    return found


def describe(findings):
    shown = set()
    for (rule, tenant), cases in findings.items():
        seen, first = cases[0]
        yield f"  {rule} in {tenant} ({len(cases)}): {first.message}"
        if (text := evidence(seen, first)) not in shown:
            shown.add(text)
            yield text


def smallest_script(script, rule, tenant, options):
    def failing_tenants(candidate):
        with tempfile.TemporaryDirectory() as folder:
            try:
                observations = run(candidate, options.broker, Path(folder))
            except Exception:  # what has been shrunk so far is still of use
                traceback.print_exc()
                return set()
        return {name for _, name in findings_in(observations, rule)}

    return shrink(script, tenant, failing_tenants, options.shrink_runs)


def try_script(name, script, options):
    """Prints the result, and returns whether the script passed."""
    folder = Path(tempfile.mkdtemp(prefix=f"{name}-", dir=options.output))
    (folder / "script.json").write_text(script_text(script))
    began = time.time()
    try:
        observations = run(script, options.broker, folder)
    except Exception:
        print(f"{name}: ERROR; see {folder}\n{traceback.format_exc()}",
              flush=True)
        return False
    findings = findings_in(observations, options.rule)
    totals = ", ".join(
        f"{sum(len(getattr(seen, part)) for seen in observations)} {label}"
        for part, label in (("versions", "endpoints"),
                            ("sourced", "events from sources"),
                            ("deliveries", "deliveries"),
                            ("requests", "requests"),
                            ("expired_payloads", "expired payloads"),
                            ("logins", "uses of a grant")))
    recovered = sum(len(request.items) for seen in observations
                    for request in seen.audit.requests)
    waiting = sum(len(refused) for seen in observations if seen.waiting
                  for refused in seen.waiting[1].values())
    totals += (f", {recovered} missed and recovered, {waiting} counted while "
               f"waiting, {time.time() - began:.0f} s")
    if not findings:
        print(f"{name}: ok ({totals})", flush=True)
        shutil.rmtree(folder)
        return True
    rules = " ".join(sorted({rule for rule, _ in findings}))
    text = "\n".join([f"{name}: FAILED {rules} ({totals}); see {folder}",
                      *describe(findings)])
    print(text, flush=True)
    (folder / "report.txt").write_text(text)
    (folder / "observations.pickle").write_bytes(pickle.dumps(observations))
    if options.shrink_runs:
        rule, tenant = next(iter(findings))
        text = script_text(smallest_script(script, rule, tenant, options))
        (folder / "smallest.json").write_text(text)
        print(f"{name}: smallest script for {rule}, {folder}/smallest.json:\n"
              + text, flush=True)
    return False
