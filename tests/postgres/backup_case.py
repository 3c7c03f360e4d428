"""What the tests of docs/backup.md have in common."""
import shutil
import unittest
from collections import defaultdict
from contextlib import ExitStack

from psycopg2.extensions import make_dsn, parse_dsn

from fixtures import cluster, server_folder, value
from harness import (API_KEY, BINARY, MASTER_KEY, database, environment, poll,
                     postrider, serving, sql)
from procedures import commands, shell
from traffic import (TENANT, TYPES, Producer, Receiver, await_events, event_of,
                     over_http, over_sql, payload_of, producer_of, public_id,
                     type_of)

ROLES, LOAD, MIGRATE, DECLARE = commands("backup.md", "Restore")
CONFIG = """
node = {name = "a", threads = 1}
api.listen = "127.0.0.1:0"
admin.listen = "127.0.0.1:0"
guard.allow = ["127.0.0.1/32"]
http.timeout = "9s"
delivery.lease = "10s"
"""
SOURCE = f"""
[[source]]
name = "shop"
kind = "postgresql-outbox"
url_env = "SHOP_URL"
tenant = "{TENANT}"
columns = {{order = ["position"]}}
"""
OUTBOX = """create table outbox (
    position serial, id text primary key, type text, aggregateid text,
    payload text, published_at timestamptz)"""
STORED = "select key, event::text from postrider.event_key"


def as_administrator(url):
    return {"PGHOST": parse_dsn(url)["host"], "PGUSER": "postgres"}


class BackupCase(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(server_folder())
        self.config = self.folder / "postrider.toml"
        self.receiver = self.enterContext(Receiver())

    def create_endpoints(self, api):
        api.call("PUT", f"/v1/tenants/{TENANT}", {})
        for type in TYPES:
            for kind in "healthy", "flaky", "paused":
                self.receiver.subscribe(api, kind, type)
        self.receiver.behaviour["flaky"] = lambda request: (
            500 if request.key == "http-0" else 204)
        self.operate(api, "pause")

    def operate(self, api, action):
        for endpoint in self.receiver.ids("paused"):
            api.call("POST", f"/v1/endpoints/{endpoint}/{action}", {})

    def assert_nothing_is_reused(self, failure, new_keys):
        """A receiver must not mistake a new event for an old one."""
        requests = self.receiver.requests
        meanings = defaultdict(set)
        for one in requests:
            meanings[one.headers["webhook-id"]].add((one.endpoint, one.key))
            meanings[one.headers["X-Postrider-Event-Id"]].add(one.key)
        self.assertEqual([one for one in meanings.values() if len(one) > 1], [])
        self.assertGreater(
            min(one.number("Sequence") for one in requests[failure:]
                if one.key in new_keys),
            max(one.number("Sequence") for one in requests[:failure]))


class ServerBackupCase(BackupCase):
    def node(self, db):
        return serving([BINARY, "serve", "--config", self.config],
                       environment(db) | {"SHOP_URL": self.shop})

    def write_outbox(self, key):
        added = sql(self.shop, """
            insert into outbox (id, type, aggregateid, payload)
            values (%s, %s, 'outbox', %s) on conflict do nothing returning 1""",
                    key, type_of(key), payload_of(key).decode())
        return "", not added

    def fail_after(self, back_up):
        """Runs a node under load, takes a backup, goes on, and loses all."""
        shutil.copy(MASTER_KEY, self.folder / "secret.key")
        self.config.write_text(
            f'{CONFIG}api.key_file = "{API_KEY}"\n'
            f'storage.secret_key_file = "{self.folder}/secret.key"\n{SOURCE}')
        self.shop = self.enterContext(database())
        sql(self.shop, OUTBOX)
        with cluster() as server, ExitStack() as load:
            admin = as_administrator(server)
            shell(ROLES, self.folder, **admin)
            db = make_dsn(server, dbname="app", user="postrider")
            postrider("migrate", "up", db=db)
            sql(db, "insert into postrider.tenant (id) values (%s)", TENANT)
            api, _ = self.enterContext(self.node(db))
            self.create_endpoints(api)
            self.key = api.call("POST", "/v1/api-keys", {
                "name": "shop", "scopes": ["ingest"]})["key"]
            self.scheduled = api.call("POST", "/v1/events", event_of(
                "scheduled-0") | {"deliver_at": value(
                    db, "select to_json(now() + '1 day')")})["id"]
            orders = load.enter_context(over_sql(make_dsn(db, user="orders")))
            self.producers = [
                load.enter_context(Producer(*one)) for one in (
                    ("http", over_http(lambda: api, self.key)), ("sql", orders),
                    ("outbox", self.write_outbox))]
            await_events(self.producers, 20)
            self.assertTrue(poll(lambda: sql(
                db, "select from postrider.delivery where state = 'retrying'")))
            self.before = [key for producer in self.producers[:2]
                           for key in list(producer.accepted)]
            self.backup_time = value(self.shop, "select now()::text")
            back_up(admin)
            await_events(self.producers, 20)
            load.close()
            self.assertTrue(poll(lambda: not sql(
                self.shop, "select from outbox where published_at is null")))
            api.kill()

    def check_restored(self, server):
        """The steps after the data is back, and their result."""
        db = make_dsn(server, dbname="app", user="postrider")
        self.assertEqual(
            value(db, "select count(owner) from postrider.partition"), 256)
        shell(MIGRATE + DECLARE, self.folder, POSTRIDER_CONFIG=str(self.config),
              POSTRIDER_STORAGE__URL=db, SHOP_URL=self.shop,
              BACKUP_TIME=self.backup_time)
        shell(*commands("failover.md", "Outbox sources"), self.folder,
              MISSING_FROM=self.backup_time, SOURCE_URL=self.shop)

        restored = self.stored(db)
        self.assertLessEqual({*self.before, "scheduled-0"}, restored.keys())
        self.assertLessEqual({("held",), ("retrying",), ("scheduled",)}, set(
            sql(db, "select state from postrider.delivery_status")))
        sql(db, "update postrider.scheduled_delivery set due_at = now()")

        self.receiver.behaviour = {}
        failure = len(self.receiver.requests)
        http, by_sql, outbox = (one.accepted for one in self.producers)
        with (self.node(db) as (api, _),
              over_sql(make_dsn(db, user="orders")) as orders):
            for accepted, publish in ((http, over_http(lambda: api, self.key)),
                                      (by_sql, orders)):
                self.assertFalse(accepted.keys() <= restored.keys())
                # Publishing everything again recreates only the lost events.
                for key, before in accepted.items():
                    event, duplicate = publish(key)
                    self.assertEqual((duplicate, event == before),
                                     (key in restored,) * 2, key)
                key = f"{producer_of(key)}-{len(accepted)}"
                accepted[key], _ = publish(key)
            self.operate(api, "resume")
            keys = {*http, *by_sql, *outbox, "scheduled-0"}
            self.receiver.await_all(keys)
            self.assertTrue(poll(lambda: self.stored(db).keys() == keys))
            self.assertTrue(poll(
                lambda: not sql(db, "select from postrider.delivery")))
            # The dump has no casts, which this call needs.
            sql(make_dsn(db, user="orders"), """
                select from postrider.publish('acme', 'a.b', '{}', key => 7)""")
        self.receiver.check_contents(self.stored(db), failure)
        self.receiver.check_order(failure)
        self.assert_nothing_is_reused(failure, keys - restored.keys())
        # A delivery in the backup has one webhook-id, before and after.
        ids = {(one.endpoint, one.key, one.headers["webhook-id"])
               for one in self.receiver.requests if one.key in restored}
        self.assertEqual(len(ids), 3 * len(restored))

    def stored(self, db):
        return {key.removeprefix("outbox:shop:"): public_id(event)
                for key, event in sql(db, STORED)}
