"""The calls whose results <release>/calls.jsonl holds.

A recorded call cannot change. To cover a new release, add subjects at the end.
"""
import json
import tempfile
from pathlib import Path
from typing import Any

from harness import migrated_database, node, receiver
from releases import Release
from transcript import Session

from . import (api, commands, features, functions, integrations, svix, unusual,
               webhooks)

# Each with the first release that has it.
SUBJECTS = (
    ("0.1.0", api.catalog), ("0.1.0", api.endpoints), ("0.1.0", api.queries),
    ("0.1.0", api.events), ("0.1.0", api.failures), ("0.1.0", api.nodes),
    ("0.1.0", svix.applications), ("0.1.0", svix.rates),
    ("0.1.0", svix.messages), ("0.1.0", commands.resources),
    ("0.1.0", commands.deliveries), ("0.1.0", commands.tools),
    ("0.1.0", functions.publishing), ("0.1.0", webhooks.signatures),
    ("0.1.0", unusual.requests), ("0.1.0", unusual.svix_fields),
    ("0.1.0", unusual.options),
    ("0.2.0", features.portal), ("0.2.0", features.sources),
    ("0.2.0", features.routing), ("0.2.0", svix.extras),
    ("0.2.0", commands.additions), ("0.2.0", functions.overloads),
    ("0.2.0", webhooks.formats), ("0.2.0", webhooks.profiles),
    ("0.2.0", webhooks.batches),
    ("0.3.0", integrations.settings), ("0.3.0", integrations.targeting),
    ("0.3.0", integrations.recovery), ("0.3.0", integrations.imports),
    ("0.3.0", integrations.providers), ("0.3.0", commands.inspection),
    ("0.3.0", functions.producers), ("0.3.0", webhooks.schemes),
    ("0.3.0", webhooks.templates), ("0.3.0", webhooks.successors),
    ("0.3.0", integrations.sequences))


def run(release: Release) -> dict[str, Any]:
    """Makes the calls that `release` knows, to POSTRIDER_BINARY."""
    results: dict[str, Any] = {}
    with (migrated_database() as db, tempfile.TemporaryDirectory() as folder,
          receiver({"/rejecting": 400}) as (origin, received),
          node(db) as (client, admin)):
        for since, subject in SUBJECTS:
            if release.includes(since):
                session = Session(subject.__name__, db, client, admin, origin,
                                  received, Path(folder))
                client.call("PUT", f"/v1/tenants/{session.tenant}", {})
                subject(session)
                results |= session.transcript()
    return results


def load(release: Release) -> dict[str, Any]:
    with open(release.folder / "calls.jsonl", encoding="utf-8") as lines:
        return dict(map(json.loads, lines))


def record(release: Release) -> None:
    (release.folder / "calls.jsonl").write_text("".join(
        json.dumps(call, separators=(",", ":")) + "\n"
        for call in run(release).items()))
