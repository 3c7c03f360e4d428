"""A stand-in for Shopware's outbox, with the columns that a switch uses."""
import hmac
import json
import subprocess
import time
import urllib.request
import uuid
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from mariadb import MariaDB

HERE = Path(__file__).resolve().parent
SECRET = "UjNhbEFwcFNlY3JldA" * 4
APP = "ab" * 16
TABLES = """
    create table app (
      id binary(16) primary key, name varchar(255), app_secret varchar(255));
    create table webhook (
      id binary(16) primary key, name varchar(255), event_name varchar(500),
      url varchar(500), app_id binary(16), active tinyint default 1);
    create table webhook_event_log (
      id binary(16) primary key, event_name varchar(255) not null,
      delivery_status varchar(255) not null,
      serialized_webhook_message longblob,
      sequence bigint unsigned, response_status_code int);
    create table webhook_delivery (
      id bigint unsigned auto_increment primary key,
      webhook_event_log_id binary(16) unique references webhook_event_log (id),
      delivery_status varchar(20) not null default 'queued',
      execution_count int not null default 0, next_retry_at datetime(3),
      last_attempt_at datetime(3), created_at datetime(3) default now(3)
    ) auto_increment = 48291"""


@dataclass
class Webhook:
    id: str
    url: str
    app: str | None


@dataclass
class Row:
    sequence: int
    url: str
    payload: Any


class Shop:
    def __init__(self, mysql: MariaDB, app_url: str) -> None:
        self.mysql, self.app_url = mysql, app_url
        self.webhooks: dict[str, Webhook] = {}  # by event name
        self.queued: dict[str, Row] = {}  # by event id
        mysql.sql("create database shopware")
        for statement in TABLES.split(";"):
            self.sql(statement)
        self.sql("insert into app values (unhex(%s), 'Erp', %s)", APP, SECRET)

    def sql(self, statement: str, *values: Any) -> list[Any]:
        return self.mysql.sql(statement, *values, database="shopware")

    def subscribe(self, event: str, url: str = "",
                  app: str | None = APP) -> Webhook:
        key = uuid.uuid4().hex
        webhook = Webhook(key, url or f"{self.app_url}/{key}", app)
        self.sql("insert into webhook values (unhex(%s), %s, %s, %s, "
                 "unhex(%s), 1)", key, event, event, webhook.url, app)
        self.webhooks[event] = webhook
        return webhook

    def dispatch(self, event: str, key: str, sample: str = "order",
                 **fields: Any) -> None:
        """Takes a sample of shop_message.php, and fields of the message."""
        webhook = self.webhooks[event]
        message, payload = subprocess.check_output(
            ["php", HERE / "shop_message.php"], text=True, input=json.dumps({
                "sample": sample, "event": event, "fields": {
                    "webhookEventId": key, "appId": webhook.app,
                    "webhookId": webhook.id, "shopwareVersion": "6.7.0.0",
                    "url": webhook.url, "secret": webhook.app and SECRET,
                    "languageId": "2f" * 16, "userLocale": "de-DE",
                    "webhookHeaders": {}, **fields}})).splitlines()
        with closing(self.mysql.connect("shopware")) as connection:
            connection.begin()
            cursor = connection.cursor()
            cursor.execute("insert into webhook_event_log values (unhex(%s), "
                           "%s, 'queued', unhex(%s), null, null)",
                           [key, event, message])
            cursor.execute("insert into webhook_delivery (webhook_event_log_id)"
                           " values (unhex(%s))", [key])
            self.queued[key] = Row(cursor.lastrowid, webhook.url,
                                   json.loads(payload))
            cursor.execute("update webhook_event_log set sequence = %s "
                           "where id = unhex(%s)", [cursor.lastrowid, key])
            connection.commit()

    def payload_of(self, key: str) -> Any:
        """What the app must get, apart from the timestamp."""
        row = self.queued[key]
        return row.payload | {
            "source": row.payload["source"] | {"sequence": row.sequence}}

    def consume(self) -> None:
        """Shopware's own worker, which here sends only what will succeed."""
        for sequence, key in self.sql("""
                select id, lower(hex(webhook_event_log_id))
                from webhook_delivery
                where delivery_status in ('queued', 'pending_retry')
                  and (next_retry_at is null or next_retry_at <= now())
                order by id"""):
            body = json.dumps(self.payload_of(key)
                              | {"timestamp": int(time.time())}).encode()
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                urllib.request.Request(self.queued[key].url, body, {
                    "shopware-shop-signature":
                        hmac.digest(SECRET.encode(), body, "sha256").hex(),
                    "sw-version": "6.7.0.0", "sw-user-language": "de-DE",
                    "X-Shopware-Event-Id": key,
                    "X-Shopware-Sequence": sequence})).close()
            self.sql("update webhook_event_log set delivery_status = 'success' "
                     "where id = unhex(%s)", key)
            self.sql("delete from webhook_delivery where id = %s", sequence)

    def logged(self, key: str) -> tuple[str, int | None]:
        return self.sql("select delivery_status, response_status_code "
                        "from webhook_event_log where id = unhex(%s)", key)[0]
