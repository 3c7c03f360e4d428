"""A database, and the values that each driver must publish unchanged."""
import json
import subprocess
import unittest
import uuid
from pathlib import Path

import psycopg
import psycopg2.extras

from harness import TIMEOUT, migrated_database

CLIENTS = Path(__file__).resolve().parents[1] / "clients"
TEXTS = [r'{"p":"C:\\temp"}', r'{"p":"a\nb"}', r'"\\x7b7d"', r'"\\101"',
         ' {"b" : 1.0,\n"a":"it\'s é😀\\u0000"} ', "null", "[1, [2]]"]
BYTES = [text.encode() for text in TEXTS]
BINARY = bytes(range(256))
UUID = uuid.UUID("6f1f2a3e-0b7c-4d5e-8f90-a1b2c3d4e5f6")
HEADERS = [{"name": "a", "value": "b"}]


class PublishCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(migrated_database())
        cls.owner = cls.enterClassContext(
            psycopg.connect(cls.db, autocommit=True))
        cls.owner.execute(f"""
            insert into postrider.tenant values ('t'), ('42'), ('{UUID}');
            create domain document as jsonb""")
        psycopg2.extras.register_uuid()

    def stored(self, events, column="payload"):
        return [self.owner.execute(
            f"select {column} from postrider.event where id = %s",
            [event]).fetchone()[0] for event in events]

    def check_client(self, *command):
        """The script prints the events that it published, by case."""
        server = self.owner.info
        output = subprocess.check_output(command, input=json.dumps({
            "host": server.host, "port": server.port, "user": server.user,
            "password": server.password, "database": server.dbname,
            "texts": TEXTS, "binary": BINARY.hex()}).encode(), timeout=TIMEOUT)
        events = json.loads(output)
        self.assertEqual(self.stored(events["texts"]), BYTES * 5)
        self.assertEqual(self.stored(events["binary"]), [BINARY] * 2)
        self.assertEqual(self.stored(events["objects"]), BYTES[:1] * 2)
        self.assertEqual(
            self.stored(events["objects"],
                        "json_build_array(tenant, ordering_key, headers)"),
            [["42", "17", HEADERS]] * 2)
        self.assertEqual(events["empty"], [])
