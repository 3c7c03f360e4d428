"""The presets and row options, from a table to a receiver."""
import json
import uuid
from contextlib import closing
from datetime import datetime, timedelta, timezone

from harness import poll, receiver, sql
from runtime_case import table

TYPE = "X-Postrider-Event-Type"
JSON = "application/json"
PAST, FUTURE = "2020-01-01 09:00:00", "2099-01-01 00:00:00"
IDS = [str(uuid.UUID(int=number)) for number in range(3)]


class Layouts:
    """Mixed into a SharedNodeCase that has a `server` and its `sql`."""

    def add(self, table, **values):
        names = ", ".join(f'"{name}"' for name in values)
        self.sql(f"insert into {table} ({names}) values %s",
                 tuple(values.values()))

    def create(self, preset, table):
        self.sql(f"drop table if exists {table}")
        self.sql(self.tables[preset])

    def column(self, query):
        return [value for value, in self.sql(query)]

    def declare(self, **keys):
        return self.source(**{"kind": self.kind, "url": self.server.url,
                              "columns": None} | keys)

    def relay(self, **keys):
        return self.load(self.endpoint("*") + self.declare(**keys))

    def expect(self, headers, *requests):
        """Each request is its body and the values of `headers`."""
        self.eventually(lambda: [
            (one.body, *map(one.headers.get, headers))
            for one in self.received], list(requests))
        self.received.clear()


class LayoutCases(Layouts):
    def check_watermill(self, **keys):
        table = '"watermill_orders.paid"'
        self.create("watermill", table)
        self.add(table, uuid="a", payload="1", metadata='{"host": "web1"}')
        self.relay(preset="watermill", table=table, mode="delete", **keys)
        headers = [TYPE, "Content-Type", "X-Message-Id", "X-Original-host"]
        self.expect(headers, (b"1", "orders.paid", JSON, "a", "web1"))
        self.add(table, uuid="b")
        self.add(table, uuid="c", metadata="{}", payload=json.dumps({
            "destination_topic": "stock", "uuid": "inner", "payload": "AP8=",
            "metadata": {"host": "web2"}}))
        self.expect(
            headers, (b"null", "orders.paid", JSON, "b", None),
            (b"\0\xff", "stock", "application/octet-stream", "inner", "web2"))
        self.eventually(lambda: self.sql(f"select 1 from {table}"), [])

    def test_watermill(self):
        self.check_watermill()

    def test_cap_in_local_time(self):
        self.create("cap", self.cap)
        now = datetime.now(timezone(timedelta(hours=-8))).replace(tzinfo=None)
        for id, (status, expiry) in enumerate((
                ("Succeeded", PAST), ("Failed", PAST),
                ("Delayed", now + timedelta(hours=1)), ("Scheduled", None),
                ("Delayed", PAST))):
            self.add(self.cap, Id=id, Version="v1", Name="order.paid",
                     Retries=0, Added=PAST, ExpiresAt=expiry, StatusName=status,
                     Content=json.dumps({"Value": [id], "Headers": {
                         "cap-callback-name": None, "cap-msg-id": str(id)}}))
        self.relay(preset="cap", timezone="UTC-8")
        self.expect([TYPE, "cap-msg-id"], (b"[3]", "order.paid", "3"),
                    (b"[4]", "order.paid", "4"))
        self.eventually(
            lambda: self.column(
                f'select "StatusName" from {self.cap} order by "Id"'),
            ["Succeeded", "Failed", "Delayed", "Succeeded", "Succeeded"])
        mark, = self.column(
            f'select "ExpiresAt" from {self.cap} where "Id" = 3')
        self.assertAlmostEqual(mark, now, delta=timedelta(minutes=30))
        self.assertEqual(
            sql(self.db, "select distinct occurred_at from postrider.event "
                "where tenant = %s", self.tenant),
            [(datetime(2020, 1, 1, 17, tzinfo=timezone.utc),)])

    def test_masstransit(self):
        self.create("masstransit", '"OutboxMessage"')
        types = "urn:message:Acme.Orders:Paid;urn:message:Acme:IEvent"
        media = "application/vnd.masstransit+json"
        for id, more in zip(IDS, (
                {"InboxMessageId": IDS[0]}, {"EnqueueTime": FUTURE}, {})):
            self.add('"OutboxMessage"', MessageId=id, SentTime=PAST, Body="{}",
                     ContentType=media, MessageType=types, **more)
        self.relay(preset="masstransit")
        self.expect([TYPE, "X-Message-Name", "Content-Type", "X-Message-Id"],
                    (b"{}", "Acme.Orders.Paid", types, media, IDS[2]))
        self.eventually(lambda: self.column(
            'select "MessageId" from "OutboxMessage" order by 1'), IDS[:2])

    def test_spring_modulith_with_and_without_a_status(self):
        def publish(number, listener):
            self.add(self.spring, id=IDS[number], listener_id=listener,
                     event_type="com.acme.Order$Paid", publication_date=PAST,
                     serialized_event=str(number))

        self.create("spring-modulith", self.spring)
        publish(0, "Mail.on(Paid)")
        publish(1, "Hooks.on(Paid)")
        keys = {"preset": "spring-modulith",
                "where": {"listener_id": "Hooks.on(Paid)"}}
        self.relay(**keys)
        self.expect([TYPE], (b"1", "com.acme.Order_Paid"))
        self.eventually(
            lambda: self.sql("select status, completion_date is null "
                             f"from {self.spring} order by id"),
            [(None, True), ("COMPLETED", False)])
        self.stop_sources()
        self.sql(f"alter table {self.spring} drop column status")
        publish(2, "Hooks.on(Paid)")
        self.relay(**keys)
        self.expect([], (b"2",))
        self.eventually(lambda: self.column(
            f"select id from {self.spring} where completion_date is null"),
            IDS[:1])

    def test_two_sources_share_a_table_with_a_flag(self):
        self.sql("create table jobs (id serial primary key, queue text, "
                 f"payload {self.binary}, sent {self.flag} default false)")
        odd = "it's \\ {}"
        for queue, payload in (("other", b"1"), (odd, b"\0\xff"), (odd, None)):
            self.add("jobs", queue=queue, payload=payload)
        keys = {"table": "jobs", "pending_status": False,
                "published_status": True, "type": "job",
                "columns": {"status": "sent", "type": "", "ordering_key": ""}}
        media = "application/x-protobuf"
        self.load(
            self.endpoint("*")
            + self.declare(where={"queue": odd}, content_type=media,
                           allow_null_payload=True, **keys)
            + self.declare(name="two", where={"queue": ["a", "b"]},
                           type_from="json:/meta/0", **keys))
        self.expect([TYPE, "Content-Type"], (b"\0\xff", "job", media),
                    (b"", "job", media))
        self.add("jobs", queue="a", payload=b'{"meta": ["a.b"]}')
        self.add("jobs", queue="b", payload=b"{}")
        self.expect([TYPE], (b'{"meta": ["a.b"]}', "a.b"), (b"{}", "job"))
        self.eventually(
            lambda: self.column("select id from jobs where not sent"), [1])

    def write_back(self, **keys):
        """Its endpoint fails while `statuses` has the endpoint's path."""
        self.statuses = {"/": 500}
        origin, self.received = self.enterContext(receiver(self.statuses))
        return self.load(
            table("endpoint", tenant=self.tenant, uid="hook", url=origin + "/",
                  types=["*"], retry="50ms")
            + self.declare(mark_when="delivered", **keys))

    def wait_for_failed_rows(self, count):
        self.eventually(lambda: sql(
            self.db, "select count(*) from postrider.source_row "
            "where failed and source = %s", self.id_of("shop")), [(count,)])

    def retry_dead_letters(self, node, count):
        self.statuses.clear()
        done = node.cli("dead-letters", "retry", "--tenant", self.tenant,
                        "--yes", "--expect", str(count))
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_write_back_to_a_status_when_due(self):
        self.create("cap", self.cap)
        for id, (status, due) in enumerate((
                ("Scheduled", None), ("Delayed", FUTURE), ("Failed", None))):
            self.add(self.cap, Id=id, Name="order.paid", Version="v1",
                     Retries=0, Added=PAST, ExpiresAt=due, StatusName=status,
                     Content=json.dumps({"Value": id, "Headers": {}}))
        node = self.write_back(preset="cap", timezone="UTC")

        def rows():
            return self.sql('select "StatusName", "Retries" '
                            f'from {self.cap} order by "Id"')

        self.wait_for_failed_rows(1)
        self.assertEqual(rows(),
                         [("Scheduled", 2), ("Delayed", 0), ("Failed", 0)])
        self.retry_dead_letters(node, 1)
        self.eventually(rows, [("Succeeded", 2), ("Delayed", 0), ("Failed", 0)])
        self.sql(f'update {self.cap} set "ExpiresAt" = %s where "Id" = 1', PAST)
        self.eventually(rows,
                        [("Succeeded", 2), ("Succeeded", 0), ("Failed", 0)])
        self.expect([], (b"0",), (b"0",), (b"0",), (b"1",))

    def check_write_back(self, pending, **keys):
        """The one row stays `pending` until its dead letter is delivered."""
        node = self.write_back(**keys)
        self.wait_for_failed_rows(1)
        self.assertEqual(len(self.sql(pending)), 1)
        self.retry_dead_letters(node, 1)
        self.eventually(lambda: self.sql(pending), [])
        self.expect([], *[(b"7",)] * 3)

    def test_write_back_to_watermill(self):
        name = '"watermill_orders.paid"'
        self.create("watermill", name)
        self.add(name, uuid="a", payload="7", metadata="{}")
        self.check_write_back(f"select 1 from {name}", preset="watermill",
                              table=name, mode="delete")

    def test_write_back_to_masstransit(self):
        name = '"OutboxMessage"'
        self.create("masstransit", name)
        self.add(name, MessageId=IDS[0], SentTime=PAST, Body="7",
                 ContentType=JSON, MessageType="urn:message:Acme:Paid")
        self.check_write_back(f"select 1 from {name}", preset="masstransit")

    def test_write_back_to_spring_modulith(self):
        self.create("spring-modulith", self.spring)
        self.add(self.spring, id=IDS[0], listener_id="Hooks", event_type="Paid",
                 publication_date=PAST, serialized_event="7")
        self.check_write_back(
            f"select 1 from {self.spring} where completion_date is null",
            preset="spring-modulith", where={"listener_id": "Hooks"})

    def test_write_back_deletes_no_row_that_took_over_an_id(self):
        def add(id, queue="hooks", time=PAST, body="1"):
            self.add("messages", id=id, queue_name=queue, body=body,
                     headers='{"type": "Paid"}', created_at=time,
                     available_at=PAST)

        self.sql(f"""create table messages (
            id bigint primary key, body text, headers text, queue_name text,
            created_at {self.time}, available_at {self.time},
            delivered_at {self.time})""")
        add(1, queue="mail")
        for id in 2, 3, 4:
            add(id)
        node = self.write_back(preset="symfony-messenger", table="messages",
                               where={"queue_name": "hooks"}, timezone="UTC")
        self.wait_for_failed_rows(3)
        left = "select id from messages order by id"
        self.assertEqual(self.column(left), [1, 2, 3, 4])
        self.sql("update messages set created_at = %s where id = 3", FUTURE)
        self.sql("delete from messages where id = 4")
        add(4, time=FUTURE, body="2")
        self.retry_dead_letters(node, 3)
        self.eventually(lambda: self.column(left), [1, 4])
        self.assertIn("another type or payload",
                      poll(lambda: node.failures(self.id_of("shop")))["4"])

    def test_rows_before_a_locked_one_are_published(self):
        self.sql("create table locked (id int primary key, type text, "
                 "payload text, aggregateid text)")
        for id in 1, 2, 3:
            self.add("locked", id=id, type="a", payload=str(id))
        with closing(self.server.connect()) as other:
            execute = other.cursor().execute
            execute("begin")
            execute("select 1 from locked where id = 2 for update")
            self.relay(table="locked", mode="delete", columns={"order": "id"})
            self.expect([], (b"1",))
        self.expect([], (b"2",), (b"3",))

    def test_names_what_the_database_cannot_do(self):
        cases = {"zone": ({"timezone": "Asia/Tokio"}, "Asia/Tokio"),
                 "name": ({"where": {"queu": "a"}}, 'no column "queu" (where)'),
                 "number": ({"where": {"id": "a"}}, 'cannot hold "a"'),
                 "long": ({"mode": "mark", "columns": {"status": "type"},
                           "pending_status": "éééé",
                           "published_status": "final"}, 'cannot hold "final"'),
                 "due": ({"columns": {"due_at": "id"}}, "must be a timestamp")}
        for name in cases:
            self.sql(f"create table t_{name} (id int primary key, "
                     "type varchar(4), payload text, aggregateid text)")
        node = self.load("".join(
            self.declare(name=name, table=f"t_{name}",
                         **{"mode": "delete"} | keys)
            for name, (keys, _) in cases.items()))
        for name, (_, expected) in cases.items():
            self.assertIn(expected,
                          poll(lambda: node.status(name).get("last_error")))

    def test_warns_of_an_unknown_order_and_time_zone(self):
        self.sql("drop table if exists outbox")
        self.sql("create table outbox (id char(36) primary key, type text, "
                 "payload text, aggregateid text, due date)")
        self.relay(mode="delete", columns={"due_at": "due"})
        for warning in "no serial column", "set timezone":
            self.await_log(warning)
