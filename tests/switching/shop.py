"""A stand-in for Shopware's outbox, with the columns that a switch uses."""
import hmac
import json
import time
import urllib.request
import uuid
from contextlib import closing

SECRET = "UjNhbEFwcFNlY3JldA" * 4
TABLES = """
    create table app (
      id binary(16) primary key, name varchar(255), app_secret varchar(255));
    create table webhook (
      id binary(16) primary key, name varchar(255), event_name varchar(500),
      url varchar(500), app_id binary(16), active tinyint default 1);
    create table webhook_event_log (
      id binary(16) primary key, event_name varchar(255) not null,
      delivery_status varchar(255) not null, serialized_webhook_message blob,
      sequence bigint unsigned, response_status_code int);
    create table webhook_delivery (
      id bigint unsigned auto_increment primary key,
      webhook_event_log_id binary(16) unique references webhook_event_log (id),
      delivery_status varchar(20) not null default 'queued',
      execution_count int not null default 0, next_retry_at datetime(3),
      last_attempt_at datetime(3), created_at datetime(3) default now(3)
    ) auto_increment = 48291"""
MESSAGE = r"Shopware\Core\Framework\Webhook\Message\WebhookEventMessage"


def serialize(value):
    """PHP's serialize() of text and arrays."""
    if isinstance(value, str):
        return f's:{len(value.encode())}:"{value}";'
    items = "".join(serialize(key) + serialize(item)
                    for key, item in value.items())
    return f"a:{len(value)}:{{{items}}}"


def serialize_message(properties):
    private = {f"\0{MESSAGE}\0{name}": properties[name] for name in properties}
    return f'O:{len(MESSAGE)}:"{MESSAGE}"' + serialize(private)[1:]


def payload_of(key, event):
    return {"data": {"event": event, "payload": {"city": "Köln"}},
            "source": {"url": "https://shop.example", "shopId": "shop-1",
                       "appVersion": "1.0.0", "eventId": key}}


class Shop:
    def __init__(self, mysql, app_url):
        self.mysql, self.app_url = mysql, app_url
        self.webhooks = {}
        self.queued = {}  # the sequence number and event name of each event id
        mysql.sql("create database shopware")
        for statement in TABLES.split(";"):
            self.sql(statement)
        self.sql("insert into app values ('erp', 'Erp', %s)", SECRET)

    def sql(self, statement, *values):
        return self.mysql.sql(statement, *values, database="shopware")

    def subscribe(self, event):
        self.webhooks[event] = uuid.uuid4().hex
        self.sql("insert into webhook values (unhex(%s), %s, %s, %s, 'erp', 1)",
                 self.webhooks[event], event, event, f"{self.app_url}/{event}")

    def dispatch(self, event, key):
        message = serialize_message({
            "webhookEventId": key, "payload": payload_of(key, event),
            "webhookId": self.webhooks[event], "shopwareVersion": "6.7.0.0",
            "url": f"{self.app_url}/{event}", "secret": SECRET,
            "languageId": "2f" * 16, "userLocale": "de-DE",
            "webhookHeaders": {}})
        with closing(self.mysql.connect("shopware")) as connection:
            connection.begin()
            cursor = connection.cursor()
            cursor.execute("insert into webhook_event_log values (unhex(%s), "
                           "%s, 'queued', %s, null, null)",
                           [key, event, message])
            cursor.execute("insert into webhook_delivery (webhook_event_log_id)"
                           " values (unhex(%s))", [key])
            self.queued[key] = (cursor.lastrowid, event)
            cursor.execute("update webhook_event_log set sequence = %s "
                           "where id = unhex(%s)", [cursor.lastrowid, key])
            connection.commit()

    def consume(self):
        """Shopware's own worker, which here sends only what will succeed."""
        for sequence, key in self.sql("""
                select id, lower(hex(webhook_event_log_id))
                from webhook_delivery
                where delivery_status in ('queued', 'pending_retry')
                  and (next_retry_at is null or next_retry_at <= now())
                order by id"""):
            event = self.queued[key][1]
            payload = payload_of(key, event) | {"timestamp": int(time.time())}
            payload["source"]["sequence"] = sequence
            body = json.dumps(payload).encode()
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                urllib.request.Request(f"{self.app_url}/{event}", body, {
                    "shopware-shop-signature":
                        hmac.digest(SECRET.encode(), body, "sha256").hex(),
                    "sw-version": "6.7.0.0", "sw-user-language": "de-DE",
                    "X-Shopware-Event-Id": key,
                    "X-Shopware-Sequence": sequence})).close()
            self.sql("update webhook_event_log set delivery_status = 'success' "
                     "where id = unhex(%s)", key)
            self.sql("delete from webhook_delivery where id = %s", sequence)

    def logged(self, key):
        return self.sql("select delivery_status, response_status_code "
                        "from webhook_event_log where id = unhex(%s)", key)[0]
