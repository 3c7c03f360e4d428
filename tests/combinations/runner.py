"""Runs a script on real nodes and returns what could be observed."""
import re
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress

import psycopg2
from cluster import Cluster, unix_time
from facts import Facts
from forward_proxy import with_proxy
from harness import PollTimeout, database, poll, sql
from http_receiver import http_receiver
from missed_audit import audit_missed
from observations import Attempt, Delivery
from outages import database_for
from outboxes import TABLES, Outboxes
from payload_rules import REMOVED_WITHIN, overdue
from problem_rules import TIMELY
from problem_watch import ProblemWatch, await_reports, \
    keep_faults_until_reported
from rebalance import rebalancing
from recovery import recover
from servers import needs_nginx, needs_rabbitmq, used
from source_audit import audit_sources
from source_rules import rows_show_outcomes
from sqs_receiver import SqsReceiver
from tenant import Tenant

LOG_LIMIT = 50  # lines per second and component (operating.md)


def play(performer, steps, start):
    for step in steps:
        time.sleep(max(0, start + step["at"] - time.time()))
        began = time.time()
        performer.perform(step)
        # A slow step delays the rest, so that short gaps survive under load.
        start = max(start, began - step["at"], time.time() - step["at"] - 0.02)


def play_tenant(tenant, steps, start):
    with closing(tenant.producer):
        play(tenant, steps, start)
    keep_faults_until_reported(tenant)
    recover(tenant)


def play_all(script, cluster, tenants):
    start = time.time()
    with ThreadPoolExecutor(len(tenants)) as pool:
        plays = [pool.submit(play_tenant, tenant,
                             script["tenants"][tenant.name]["steps"], start)
                 for tenant in tenants]
        play(cluster, script["steps"], start)
    for played in plays:
        played.result()


def read_history(tenant):
    cluster, seen = tenant.cluster, tenant.seen
    scope = f"?tenant={tenant.name}"
    names = {public_id: name for name, public_id in tenant.ids.items()}
    deliveries = list(cluster.rows("/v1/deliveries" + scope))
    attempts = defaultdict(list)
    for row in sorted(cluster.rows("/v1/attempts" + scope),
                      key=lambda row: row["number"]):
        attempts[row["delivery"]].append(Attempt(
            unix_time(row["ended_at"]), row["outcome"], row["status_code"],
            row["sent"], row["final"], row.get("reason", ""),
            row.get("error", ""), row["response"]["body_excerpt"],
            row.get("node", "")))
    seen.deliveries = [
        Delivery(row["id"], row["event"], names[row["endpoint"]], row["state"],
                 row["attempts"], attempts[row["id"]]) for row in deliveries]
    seen.operations = list(cluster.rows("/v1/operations" + scope))
    for name in tenant.fields:
        page = cluster.get(f"/v1/endpoints/{tenant.ids[name]}/health/history")
        seen.transitions[name] = [(unix_time(row["at"]), row["to"])
                                  for row in page["data"]]


def read_sources(tenant):
    seen = tenant.seen
    for row in tenant.cluster.rows(f"/v1/events?tenant={tenant.name}"):
        key = row.get("correlation_id")  # see SourceProducer.post_as
        if key not in seen.sourced:
            key = re.split("[: ]", row["key"] or "")[-1]
        if event := seen.sourced.get(key):
            seen.event_ids.setdefault(key, []).append(row["id"])
            event.id = row["id"]
            seen.events[event.id] = event
    facts = Facts(seen)

    def is_written_back():
        seen.rows = tenant.sources.outboxes.rows(tenant.name)
        return not any(rows_show_outcomes(facts))

    with suppress(PollTimeout):  # the checker reports the rows
        poll(is_written_back)


def await_problems(tenant):
    """Until the last losses are reported, and what is over has cleared."""
    facts = Facts(tenant.seen)
    await_reports(tenant.seen, lambda: not any(
        any(rule(facts)) for rule in TIMELY))
    tenant.seen.reports = list(tenant.seen.reports)  # ends the watch for it


def read_incidents(tenant):
    """An incident outlasts the script, by notifications.recovered_after."""
    tenant.seen.incidents = {uid for uid, in sql(tenant.cluster.db, """
        select e.uid from postrider.incident i
        join postrider.endpoint e on e.id = i.endpoint
        where e.tenant = %s and i.stage <> 'pending'""", tenant.name)}


def read_payloads(tenant):
    seen = tenant.seen
    seen.payloads_read_at = time.time()
    seen.stored_payloads = []
    for row in tenant.cluster.rows(f"/v1/events?tenant={tenant.name}"):
        if at := row.get("payload_expired_at"):
            seen.expired_payloads[row["id"]] = unix_time(at)
        elif "payload_erased_at" not in row:
            seen.stored_payloads.append(row["id"])


def await_removals(tenant, due_by):
    """Waits for the payloads that are due; later ones would take minutes."""
    facts = Facts(tenant.seen)
    read_payloads(tenant)
    while (any(overdue(facts, due_by))
           and tenant.seen.payloads_read_at <= due_by + REMOVED_WITHIN):
        time.sleep(1)
        read_payloads(tenant)


def splits_of(tenant):
    """A split is logged, unless its component has reached the log's limit."""
    logged = tenant.cluster.logged('"level":"info".*"component":"partition"')
    times = sorted(at for at, _ in logged)
    unlogged = [last + 1 for first, last in zip(times, times[LOG_LIMIT - 1:])
                if last - first < 1.1]
    return [(name, at) for name, public_id in tenant.ids.items()
            for at in unlogged + [
                at for at, entry in logged if entry.get("endpoint") == public_id
                and entry["msg"].startswith("splitting a batch")]]


def sources_of(script, outboxes, queue):
    """Only those that the script uses."""
    sources = list(map(outboxes.source, TABLES))
    if queue:
        sources.append(queue.source)
    return [source for source in sources if source["name"] in used(script)]


@contextmanager
def rabbitmq_peers(script, port, requests):
    """Yields a consumer and a source's queue, if the script needs RabbitMQ."""
    if not needs_rabbitmq(script):
        yield None, None
        return
    # These import pika, which other scripts do not need.
    from broker_receiver import BrokerReceiver
    from source_queue import SourceQueue
    with closing(BrokerReceiver(port, requests)) as broker, \
            closing(SourceQueue(port)) as queue:
        yield broker, queue


@contextmanager
def old_snapshot(db, wanted):
    """Holds a snapshot, so that nodes read the queue from its floor."""
    with closing(psycopg2.connect(db)) as session:
        if wanted:
            # There is no floor below this id.
            sql(db, "select setval('postrider.delivery_id', 10000)")
            session.set_session(isolation_level="repeatable read")
            session.cursor().execute("select")
        yield


def set_up(script, cluster, *peers):
    for role in script["nodes"]:
        cluster.join(role)
    tenants = []
    for name, part in script["tenants"].items():
        tenant = Tenant(name, cluster, *peers)
        if "ingest_rate" in part:
            call, response = cluster.request(
                0, "PATCH", f"/v1/tenants/{name}",
                {"ingest_rate": part["ingest_rate"]})
            assert call.status == 200, response.body
        for endpoint, fields in part["endpoints"].items():
            tenant.create(endpoint, fields)
        tenants.append(tenant)
    for tenant, part in zip(tenants, script["tenants"].values()):
        if old := part.get("old_events"):
            tenant.producer.publish_old(old["days"], old["count"])
    return tenants


def run(script, broker_port, folder):
    """Returns each tenant's observations, and leaves node logs in `folder`."""
    requests = []
    grants = {name: part.get("grant", "file")
              for name, part in script["tenants"].items()}
    with database_for(script) as own, \
            old_snapshot(own.url, script.get("old_snapshot")), \
            http_receiver(requests, needs_nginx(script)) as receiver, \
            rabbitmq_peers(script, broker_port, requests) as (broker, queue), \
            database("template0") as app_db, \
            closing(Outboxes(app_db)) as outboxes, \
            closing(SqsReceiver(grants, receiver.modes, requests,
                                folder)) as sqs, \
            with_proxy(script["config"]) as (config, proxy), \
            closing(Cluster(own, config, {
                "source": sources_of(script, outboxes, queue),
                "grant": list(map(sqs.grant, grants))}, folder,
                proxy)) as cluster:
        tenants = set_up(script, cluster, receiver, broker, sqs, outboxes,
                         queue)
        with closing(ProblemWatch(cluster, tenants)):
            with rebalancing(own.url, script.get("rebalance_at")):
                play_all(script, cluster, tenants)
            for tenant in tenants:
                read_history(tenant)
                read_sources(tenant)
            for tenant in tenants:
                await_problems(tenant)
        ended = time.time()
        for tenant in tenants:
            tenant.seen.calls += cluster.calls
            await_removals(tenant, ended)
            read_incidents(tenant)
        audit_missed(tenants, requests)
        tenants[0].seen.source_counts = audit_sources(
            cluster, outboxes, TABLES.keys() & used(script))
    requests.sort(key=lambda request: request.arrived)
    recovered = {request for tenant in tenants
                 for request in tenant.seen.audit.requests}
    crashes = cluster.outages.possible_repeats()
    for tenant in tenants:
        seen = tenant.seen
        seen.requests = [request for request in requests
                         if request.endpoint in tenant.ids
                         and request not in recovered]
        seen.logins = [one for one in sqs.logins if one.tenant == tenant.name]
        seen.crashes = crashes
        seen.splits = splits_of(tenant)
    return [tenant.seen for tenant in tenants]
