"""Where the disk goes, as the API, the metrics and the commands tell it."""
import json
import math
import subprocess
import unittest
from contextlib import closing
from datetime import datetime, timedelta, timezone
from typing import Any

import harness
from fixtures import cluster, install, installed, metric, transaction, value
from harness import node, poll, sql

# Events at equal intervals, of which every other has a key, each with an
# attempt.
TRAFFIC = """
select postrider.make_partition(parent, (%(since)s at time zone 'UTC')::date)
from unnest(array['event', 'attempt']) as parent;
create temp table traffic on commit drop as
select n, at, postrider.uuid_at(at) as id,
       case when n %% 2 = 0 then md5(at::text) end as key
from generate_series(0, %(count)s - 1) as n,
     lateral (select %(since)s + n * %(length)s / %(count)s) as t(at);
insert into postrider.event (id, tenant, kind, type, key, content_type,
                             deliveries, payload)
select id, 'acme', 'event', 'a', key, 'text/plain', 1,
       repeat('x', %(size)s)::bytea from traffic;
insert into postrider.event_key
select 'acme', key, id, sha256(''), at from traffic where key is not null;
insert into postrider.attempt (at, delivery, endpoint, event, duration_ms,
  partition, number, sent, final, outcome, started_at)
select at, extract(epoch from at)::int8 * 1000 + n, 1, id, 0, 1, 0, true, true,
       'succeeded', at from traffic"""
FIRST_EVENT = """(select id from postrider.event
                  where id >= postrider.uuid_at(%s) order by id limit 1)"""
LETTER = f"""
insert into postrider.attempt (delivery, endpoint, event, duration_ms,
  partition, number, sent, final, outcome, reason, started_at)
values (%s, 1, {FIRST_EVENT}, 0, 1, 0, true, true, %s, %s, now())"""
HELD = f"""
insert into postrider.delivery (partition, endpoint, event, stream, size, state,
                                due_at, deadline)
values (1, 1, {FIRST_EVENT}, 0, 1, 'held', 'infinity', 'infinity')"""
SIZE = """select sum(pg_total_relation_size(oid))::int8 from pg_class
          where relnamespace = 'postrider'::regnamespace and relkind = 'r'
            and relname ~ %s"""
DEFAULTS = ("retention.events=30d", "retention.attempts=90d",
            "retention.dead_letters=30d")
DAY = timedelta(days=1)


def midnight(age: int) -> datetime:
    return datetime.now(timezone.utc).replace(
        hour=0, minute=0, second=0, microsecond=0) - age * DAY


def table(parent: str, age: int) -> str:
    return f"{parent}_{midnight(age):%Y%m%d}"


def kinds(disk: Any) -> dict[str, Any]:
    return {one["kind"]: one for one in disk["kinds"]}


def reasons(disk: Any) -> dict[str, Any]:
    return {one["reason"]: one for one in disk["expired"]}


def doctor(db: str, **retention: str) -> dict[str, Any]:
    settings = {f"POSTRIDER_RETENTION__{name.upper()}": setting
                for name, setting in retention.items()}
    done = subprocess.run(
        [harness.BINARY, "doctor", "--json"], capture_output=True,
        env=harness.environment(db) | settings, timeout=harness.TIMEOUT)
    return {one["name"]: one for one in json.loads(done.stdout)["checks"]}


class Disk(unittest.TestCase):
    def setUp(self) -> None:
        self.db = self.enterContext(installed())

    def traffic(self, since: datetime, count: int, size: int = 900,
                length: timedelta = DAY) -> None:
        sql(self.db, """select postrider.make_partition(
            parent, postrider.utc_day() - 1)
            from unnest(array['event', 'attempt']) as parent""")
        with closing(transaction(self.db, "select")) as link:
            link.cursor().execute(TRAFFIC, {
                "since": since, "count": count, "size": size, "length": length})
            link.commit()

    def analyze(self) -> None:
        sql(self.db, "analyze postrider.event, postrider.event_key")

    def size(self, pattern: str) -> int:
        return int(value(self.db, SIZE, pattern))

    def assert_near(self, found: float, expected: float) -> None:
        self.assertAlmostEqual(found / expected, 1, delta=0.05)

    def test_forecast_follows_days_that_shrink_and_todays_traffic(self) -> None:
        # The traffic has doubled, and days shrink when three days old.
        for age in range(1, 8):
            self.traffic(midnight(age), 2400, 1500 if age <= 2 else 500)
        self.traffic(midnight(8), 1200, 500)
        self.traffic(midnight(9), 3, 1500)
        self.analyze()
        with node(self.db, "retention.events=20d", "retention.attempts=10d",
                  "retention.dead_letters=40d",
                  "retention.keys=30d") as (api, admin):
            disk = api.call("GET", "/v1/disk")
            found = kinds(disk)
            whole, bare = (self.size(table("event", age)) for age in (1, 3))
            self.assertEqual(disk["forecast_basis"], "days")
            self.assertEqual(found["events"]["bytes"], self.size(r"^event_\d"))
            self.assertEqual(found["attempts"]["bytes"],
                             self.size(r"^(attempt|success)_\d"))
            self.assertEqual(found["keys"]["bytes"], self.size("^event_key$"))
            self.assertEqual(found["queue"]["bytes"], self.size("delivery$"))
            self.assert_near(disk["total"]["bytes"], self.size(""))
            self.assert_near(found["events"]["growth_bytes_per_day"], bare)
            self.assert_near(found["events"]["level_off_bytes"],
                             3 * whole + 18 * bare)
            attempts = self.size(table("(attempt|success)", 1))
            self.assert_near(found["attempts"]["level_off_bytes"],
                             41 * attempts)
            self.assert_near(found["keys"]["level_off_bytes"],
                             found["keys"]["bytes"] * 30 / 7.5)
            self.assertEqual(disk["expired"], [])
            for name, field in (("bytes", "bytes"),
                                ("daily_growth_bytes", "growth_bytes_per_day"),
                                ("level_off_bytes", "level_off_bytes")):
                series = f'postrider_disk_{name}{{kind="events"}}'
                self.assert_near(poll(lambda: metric(admin, series)),
                                 found["events"][field])
            shown = harness.postrider(
                "disk", "--url", f"http://127.0.0.1:{api.port}",
                "--token-file", str(harness.API_KEY))
            level = found["events"]["level_off_bytes"] / 2**20
            self.assertRegex(shown, rf"\nevents .* {level:.1f} MiB\n")
            self.assertRegex(shown, r"\ndrop_days +\S+ +false\n")
            for fields in ({"scopes": ["read"]},
                           {"scopes": ["read", "manage"], "tenant": "acme"}):
                key = api.call("POST", "/v1/api-keys", {"name": "a", **fields})
                self.assertEqual(
                    api.request("GET", "/v1/disk", key=key["key"]).status, 403)
        self.assertRegex(doctor(self.db)["growth"]["found"],
                         r"^[\d.]+ MiB a day; levels off at [\d.]+ MiB$")
        self.assertRegex(doctor(self.db, events="0s")["growth"]["found"],
                         "MiB a day; never levels off")

    def test_a_young_database_says_what_it_cannot_know(self) -> None:
        now = datetime.now(timezone.utc)
        self.traffic(now - timedelta(minutes=10), 1500,
                     length=timedelta(minutes=9))
        self.analyze()
        self.assertIn("unknown", doctor(self.db)["growth"]["found"])
        with node(self.db, *DEFAULTS, "retention.keys=0s") as (api, admin):
            disk = api.call("GET", "/v1/disk")
            self.assertEqual(disk["forecast_basis"], "none")
            self.assertIsNone(disk["total"]["growth_bytes_per_day"])
            self.assertIsNone(disk["total"]["level_off_bytes"])
            self.assertEqual(
                [one["kind"] for one in disk["kinds"] if not one["levels_off"]],
                ["keys"])
            self.assertFalse(disk["total"]["levels_off"])
            level = 'postrider_disk_level_off_bytes{kind="%s"}'
            self.assertEqual(poll(lambda: metric(admin, level % "keys")),
                             math.inf)
            self.assertTrue(math.isnan(metric(admin, level % "events")))
        self.traffic(now - timedelta(hours=3), 1500, length=timedelta(hours=2))
        self.analyze()
        growth = doctor(self.db)["growth"]["found"]
        self.assertIn("a rough estimate", growth)
        # An eighth of a day has 3,000 events of 1.1 kB, attempts and keys.
        self.assertAlmostEqual(float(growth.split()[0]), 33, delta=4)

    def test_expired_days_are_grouped_by_what_keeps_them(self) -> None:
        for age in range(40, 45):
            self.traffic(midnight(age), 4)
        sql(self.db, HELD, midnight(40))
        sql(self.db, LETTER, 1, midnight(41), "failed", None)
        sql(self.db, LETTER, 2, midnight(42), "failed", None)
        sql(self.db, LETTER, 3, midnight(43), "cancelled", "evicted")
        sql(self.db, f"""alter table postrider.event
                         detach partition postrider.{table('event', 44)}""")
        self.assertRegex(doctor(self.db)["old data"]["found"],
                         r"4 expired day\(s\) of events for the next run")
        self.assertIn("for retention.hold_ddl",
                      doctor(self.db, hold_ddl="on")["old data"]["found"])
        with node(self.db, *DEFAULTS, "retention.every=1s") as (api, admin):
            poll(lambda: value(self.db, """select count(*) = 4
                from postrider.kept_day where reason <> 'blocked'"""))
            found = reasons(api.call("GET", "/v1/disk"))
            self.assertEqual(
                {name: (one["days"], one["reduced_days"], one["oldest_day"])
                 for name, one in found.items()},
                {"pending": (1, 1, f"{midnight(40):%F}"),
                 "dead_letters": (2, 2, f"{midnight(42):%F}"),
                 "cancelled": (1, 1, f"{midnight(43):%F}")})
            self.assertIn("(evicted)", found["cancelled"]["cause"])
            series = 'postrider_disk_expired_bytes{reason="pending"}'
            self.assertEqual(poll(lambda: metric(admin, series)),
                             self.size(table("event", 40)))
            with closing(transaction(self.db, "select from postrider.event")):
                sql(self.db, "delete from postrider.delivery")
                self.assertRegex(
                    poll(lambda: "blocked" in value(
                        self.db, "select array_agg(reason) "
                        "from postrider.kept_day")
                        and doctor(self.db)["old data"]["found"]),
                    r"snapshot of pid \d+ \(application report")
            poll(lambda: value(
                self.db, "select count(*) = 3 from postrider.kept_day"))

    def test_tasks_that_need_ddl_are_not_behind_while_it_is_held(self) -> None:
        sql(self.db, """insert into postrider.maintenance_task
            select task, 1, now() - interval '5 h', 'epoch', now()
            from unnest(array['drop_days', 'compact_days']) as task""")
        self.assertEqual(doctor(self.db)["maintenance"]["result"], "warn")
        self.assertEqual(
            doctor(self.db, hold_ddl="on")["maintenance"]["result"], "ok")

    def test_tables_named_like_citus_shards_count_as_their_table(self) -> None:
        for name in ("delivery", table("success", 0)):
            sql(self.db, f"""create table postrider.{name}_102008 as
                             select generate_series(1, 50000)""")
        self.assertIn(
            f"attempts {self.size('^(attempt|success)_2') / 2**20:.1f} MiB, "
            f"keys 24.0 KiB, queue {self.size('delivery') / 2**20:.1f} MiB",
            doctor(self.db)["disk"]["found"])

    def test_a_locked_table_is_estimated_and_much_old_data_warns(self) -> None:
        self.traffic(midnight(40), 4)
        day = f"postrider.{table('event', 40)}"
        self.assertEqual(
            doctor(self.db, hold_ddl="on")["old data"]["result"], "ok")
        sql(self.db, "update pg_class set relpages = 262144 "
            "where oid = %s::regclass", day)
        with closing(transaction(
                self.db, "lock postrider.event, postrider.event_key")):
            self.assertEqual(doctor(self.db)["old data"]["result"], "ok")
            found = doctor(self.db, hold_ddl="on")
        self.assertIn("events 2.0 GiB", found["disk"]["found"])
        self.assertEqual(found["old data"]["result"], "warn")
        self.assertEqual(found["old data"]["hint"], "turn the setting off")


class Holders(unittest.TestCase):
    def test_an_old_snapshot_and_an_inactive_slot_are_named(self) -> None:
        db = install(self.enterContext(cluster()))
        self.enterContext(closing(transaction(db, "select 1")))
        self.assertIn("nothing is kept", doctor(db)["old data"]["found"])
        sql(db, "select pg_create_physical_replication_slot('standby', true)")
        sql(db, """do $$ begin for n in 0..100000 loop
                     perform pg_current_xact_id(); commit;
                   end loop; end $$""")
        self.assertRegex(
            doctor(db)["old data"]["found"],
            r"^pid \d+ \(application report.* holds back vacuum; replication "
            r"slot standby \(inactive\) retains [\d.]+ MiB of WAL$")


if __name__ == "__main__":
    unittest.main()
