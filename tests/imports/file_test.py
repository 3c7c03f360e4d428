"""`postrider import endpoints`."""

import csv
import io
import json
import os
import random
import unittest
from contextlib import closing

import psycopg2

import harness
from import_case import ImportCase, secret

URL = "http://127.0.0.1:8099"
CLEAN = f"""tenant,id,url,types,secret,description,enabled,rate,http2,headers
7,1,{URL}/a,"a.b,c.*",{secret(1)},"Café; ""one"", C:\\new
two",true,2.5,false,"{{""X-A"": ""1""}}"
7,2,{URL}/b,*,{secret(2)},,false,,,
"""


def table(rows, **dialect):
    out = io.StringIO()
    csv.writer(out, **dialect).writerows(rows)
    return out.getvalue()


def numbered(count, tenants):
    return "tenant,id,url,types\n" + "".join(
        f"t{n % tenants},{n if n % 2 else ''},{URL}/{n},*\n"
        for n in range(count)
    )


class FileImport(ImportCase):
    settings = ("limits.tenant_endpoints=105",)

    def load(self, data, *words, **options):
        data = data.encode() if isinstance(data, str) else data
        return self.run_import("endpoints", "-", *words, data=data, **options)

    def test_exports_mean_the_same_as_the_clean_file(self):
        self.assertEqual(
            self.dry_then_real(lambda *w: self.load(CLEAN, *w)), {"created": 2}
        )
        one, two = self.endpoints("7")
        self.assertEqual(
            [
                one[name]
                for name in (
                    "uid",
                    "types",
                    "description",
                    "rate",
                    "http2",
                    "headers",
                )
            ],
            [
                "1",
                ["a.b", "c.*"],
                'Café; "one", C:\\new\ntwo',
                2.5,
                False,
                {"X-A": "1"},
            ],
        )
        self.assertEqual(two["health"]["state"], "disabled")
        self.assertEqual(self.secret_of(7, 1), secret(1))
        rows = list(csv.reader(io.StringIO(CLEAN)))
        loud = [f" {name.upper()} " for name in rows[0]]
        for data in (
            CLEAN.encode("utf-8-sig"),
            CLEAN.encode("cp1252"),
            CLEAN.rstrip(),
            CLEAN.replace("\n", "\r\n"),
            CLEAN.replace("\n", "\r"),
            table(rows, delimiter="\t").encode("utf-16"),
            table(rows, delimiter=";").replace("2.5", "2,5"),
            "sep=^\n" + table(rows, delimiter="^"),
            table(
                [["Our webhooks"], [], loud, rows[1], [""] * 10, loud, rows[2]]
            ),
            table([row + ["", ""] for row in rows], quoting=csv.QUOTE_ALL),
            CLEAN.replace("7,1,", '7.0,="1",').replace(",,,", ",NULL,\\N,"),
            CLEAN.replace('{""X-A"": ""1""}', "X-A: 1") + "(2 rows)\n",
            "\n\n".join(json.dumps(dict(zip(loud, row))) for row in rows[1:]),
        ):
            with self.subTest(data):
                self.assertEqual(self.load(data), {"unchanged": 2})

        with closing(psycopg2.connect(self.db, client_encoding="UTF8")) as link:
            cursor = link.cursor()
            cursor.execute("""create table hook (
                tenant_id int, id bigint, url text, event_types text[],
                secret text, description text, active bool, rate numeric(6, 2),
                http2 bool, headers jsonb,
                created_at timestamptz default now())""")
            for row in rows[1:]:
                row[3] = row[3].split(",")
                cursor.execute(
                    "insert into hook values %s",
                    [tuple(v or None for v in row)],
                )
            for statement, *words in (
                ["hook to stdout (format csv, header)"],
                ["hook to stdout (header)", "--backslash-escapes"],
                [
                    "(select to_json(hook) from hook) to stdout",
                    "--backslash-escapes",
                ],
            ):
                cursor.copy_expert("copy " + statement, out := io.BytesIO())
                self.assertEqual(
                    self.load(out.getvalue(), *words), {"unchanged": 2}
                )

    def test_any_text_survives_any_dialect(self):
        seed = int(os.environ.get("POSTRIDER_SEED", random.randrange(2**31)))
        print(f"POSTRIDER_SEED={seed}")
        pick = random.Random(seed)
        pieces = [*',;|\t\n"\\ #{é😀', '""', "NULL", "\\N", "url"]
        for tenant, delimiter in enumerate(",;|\t" * 2):
            texts = [
                "".join(
                    [
                        pick.choice('",;x'),
                        *pick.choices(pieces, k=pick.randrange(12)),
                        pick.choice('",\\x'),
                    ]
                )
                for _ in range(25)
            ]
            rows = [["tenant", "id", "url", "description"]]
            rows += [[tenant, n, URL, text] for n, text in enumerate(texts)]
            order = pick.sample(range(4), 4)
            data = table(
                [[row[i] for i in order] for row in rows],
                delimiter=delimiter,
                lineterminator=pick.choice(["\n", "\r\n"]),
                quoting=pick.choice([csv.QUOTE_ALL, csv.QUOTE_MINIMAL]),
            )
            self.load(
                data.encode(pick.choice(["utf-8", "utf-16", "utf-32"])),
                "--types=*",
            )
            self.assertEqual(
                [one["description"] for one in self.endpoints(tenant)], texts
            )

    def test_every_field_of_an_endpoint_is_a_column(self):
        self.api.call("PUT", "/v1/tenants/a", {})
        made = self.api.call(
            "POST",
            "/v1/endpoints",
            {
                "tenant": "a",
                "url": URL,
                "types": ["b", "a"],
                "retry": "5s 1m",
                "uid": "u",
                "filter": {"payload": {"n": [1]}},
                "timeout_seconds": 2.5,
                "method": "PUT",
                "template": {"body": {"text": "${type}"}},
                "headers": {"X-A": "1"},
            },
        )
        document = self.api.call("GET", "/openapi.json")
        body = document["paths"]["/v1/endpoints"]["post"]["requestBody"]
        name = body["content"]["application/json"]["schema"]["$ref"].split("/")[
            -1
        ]
        fields = document["components"]["schemas"][name][
            "properties"
        ].keys() - {"tenant"}
        row = {name: made.get(name) for name in fields}
        data = table(
            [
                row,
                [
                    v if isinstance(v, str) else json.dumps(v)
                    for v in row.values()
                ],
            ]
        )
        self.assertEqual(self.load(data, "--tenant=b"), {"created": 1})
        copy = self.endpoints("b")[0] | {"secret": self.secret_of("b", "u")}
        self.assertEqual({name: copy.get(name) for name in fields}, row)
        self.assertEqual(
            self.load(json.dumps(row), "--tenant=a"), {"unchanged": 1}
        )

    def test_bad_rows_are_named_and_the_rest_is_imported(self):
        harness.sql(
            self.db,
            "alter table postrider.endpoint add check (uid <> 'banned')",
        )
        rows = [
            (f"a,1,{URL},*,,,", None),
            (f"a,1,{URL}/other,*,,,", "already used in line 2"),
            ("b,2,http://127.0.0.2/hunter2,*,,,", "SSRF"),
            (f"b,3,{URL},,,,", "types: is missing"),
            (f"b,4,{URL},*,hunter2,,", "secret: "),
            (f"b,5,{URL},*,,{{hunter2,", "auth: is not JSON"),
            (f"b,1.23457E+11,{URL},*,,,", "lost digits"),
            (f"b,12,{URL},*,1.23457E+11,,", "lost digits"),
            (f"b,13,{URL},*,#NAME?,,", "error value"),
            (f"b,14,{URL},*,\\x616263,,", "bytea"),
            (f"a,15,{URL},*,,,0000-00-00 00:00:00", None),
            (f"b,6,{URL},*", "has 4 cells"),
            (f"b,7,{URL},a,b,,,hunter2", "has 8 cells"),
            (f'b,8,{URL},*,"hunter2"x,,', "closing quotation mark"),
            (f"b,9,{URL},*,,,2020-01-01", "marked as deleted"),
            (f"b,banned,{URL}/hunter2,*,,,", "SQLSTATE 23514"),
            (f"b,10,{URL},*,{'x' * 600_000},,", "512 KiB"),
            (f"a,,{URL}/2,*,,,", None),
            (f"a,,{URL}/2,x,,,", "give each row an id"),
            (f'b,11,{URL},*,"hunter2,,', "never closed"),
        ]
        data = "\n".join(
            [
                "tenant,id,url,types,secret,auth,deleted_at",
                *(r for r, _ in rows),
            ]
        )
        self.assertEqual(
            self.dry_then_real(lambda *w: self.load(data, *w, code=7)),
            {"created": 3, "rejected": 17},
        )
        self.assert_problems(
            *(
                (f"line {n}", cause)
                for n, (_, cause) in enumerate(rows, 2)
                if cause
            )
        )
        self.assertNotIn("hunter2", self.text)
        self.assertEqual(self.api.request("GET", "/v1/tenants/b").status, 404)
        self.load('{"url": hunter2\n[]\n', code=6)
        self.assert_problems(
            ("line 1", "not JSON"), ("line 2", "not a JSON object")
        )
        for data, cause in (
            ("", "is empty"),
            ("a,hunter2\n", "no header"),
            ("[{}]", "jq -c"),
            ('{"data":[\n{}]}', "jq -c"),
            (b"PK\3\4", "workbook"),
            (CLEAN.encode("utf-16")[:9], "UTF-16"),
        ):
            self.load(data, code=2)
            self.assertIn(cause, self.text)
            self.assertNotIn("hunter2", self.text)

    def test_columns_can_be_renamed_ignored_and_split(self):
        data = (
            "Shop,Address,auth.type,auth.token,headers.X-Shop,"
            "state,descripton\n"
            f"a,{URL},bearer,hunter2,7,paused,x\n"
        )
        words = (
            "--column",
            "shop=tenant",
            "--column",
            "Address=url",
            "--types",
            "a,b",
        )
        self.assertEqual(self.load(data, *words, code=7), {"created": 1})
        self.assert_problems(("line 2", "did you mean description"))
        self.assertEqual(self.summary["generated_secrets"], 1)
        (one,) = self.endpoints("a")
        self.assertEqual(
            (one["auth"]["type"], one["headers"], one["health"]["paused"]),
            ("bearer", {"X-Shop": "7"}, True),
        )
        self.assertEqual(
            self.load(data, *words, "--ignore-column=descripton"),
            {"unchanged": 1},
        )
        self.load(f"tenant,url,types\nb,{URL},*\nB.,{URL},*")
        self.assertIn("line 3: B. and b are separate tenants", self.text)
        self.load(data, "--column=a=b", code=2)
        key = self.api.call(
            "POST", "/v1/api-keys", {"tenant": "a", "scopes": ["manage"]}
        )
        self.assertEqual(
            self.api.request(
                "POST", "/v1/imports", {"items": []}, key["key"]
            ).status,
            403,
        )

    def test_a_dry_run_adds_up_limits_across_requests(self):
        self.load(numbered(2, 1))
        data = "tenant,id,url,types,order_group\n" + "".join(
            f"t0,x{n},{URL},*,{'g' if n < 101 else ''}\n" for n in range(105)
        )
        self.dry_then_real(lambda *w: self.load(data, *w, code=7))
        self.assert_problems(
            ("line 102", "already has 100"), ("line 106", "quota of 105")
        )
        self.api.call(
            "DELETE", f"/v1/endpoints/{self.endpoints('t0')[0]['id']}"
        )
        self.assertEqual(
            self.load(data, code=7),
            {"unchanged": 103, "created": 1, "rejected": 1},
        )

    def test_only_update_overwrites(self):
        self.load(CLEAN)
        one, two = self.endpoints("7")
        self.api.call(
            "PATCH", f"/v1/endpoints/{one['id']}", {"batch": {"max_events": 3}}
        )
        self.api.call("DELETE", f"/v1/endpoints/{two['id']}")
        data = (
            CLEAN.replace("/a,", "/new,")
            .replace(secret(1), secret(3))
            .replace("true,2.5", "f,")
        )
        before = self.stored()
        self.assertEqual(self.load(data, code=7), {"differs": 2})
        self.assert_problems(
            ("lines 2-3", "url, rate, secret, state"), ("line 4", "deleted")
        )
        self.assertEqual(self.stored(), before)
        self.assertEqual(
            self.dry_then_real(lambda *w: self.load(data, "--update", *w)),
            {"updated": 1, "created": 1},
        )
        now = self.api.call("GET", f"/v1/endpoints/{one['id']}")
        self.assertEqual(
            (now["url"], now["rate"], now["batch"]["max_events"]),
            (URL + "/new", None, 3),
        )
        self.assertEqual(self.secret_of(7, 1), secret(3))
        self.assertEqual(self.load(data), {"unchanged": 2})
        self.load(
            f"tenant,id,url,types,format\n7,1,{URL},*,cloudevents-binary",
            "--update",
            code=6,
        )
        self.assert_problems(("line 2", "batch"))
        self.api.call("DELETE", "/api/v1/app/7")
        self.assertEqual(self.load(data), {"created": 2})

    def test_stores_and_sends_what_the_api_would(self):
        origin, received = self.enterContext(harness.receiver({}))
        rows = [
            {
                "url": f"{origin}/{n}",
                "types": ["a", "a"],
                "uid": str(n),
                **fields,
            }
            for n, fields in enumerate(
                [
                    {},
                    {"profile": "svix", "headers": {"X-Api-Key": "hunter2"}},
                    {
                        "auth": {"type": "bearer", "token": "hunter2"},
                        "signature": "v1 v1a",
                    },
                    {"filter": {"payload": {"n": [1]}}, "retry": "5s 1m"},
                    {"order_group": "g"},
                ]
            )
        ]
        self.api.call("PUT", "/v1/tenants/a", {})
        for row in rows:
            self.api.call("POST", "/v1/endpoints", row | {"tenant": "a"})
        for part in rows[:-1], rows[-1:]:
            self.load("\n".join(map(json.dumps, part)), "--tenant=b")
        for query in (
            """
                select to_jsonb(e) - array['id', 'public_id', 'tenant',
                    'version', 'partition', 'created_at', 'updated_at',
                    'group_id'], group_id < 0,
                  array(select kind from postrider.endpoint_secret
                        where endpoint = e.id order by id)
                from postrider.endpoint e""",
            "select action, after from postrider.audit_log",
        ):
            self.assertEqual(
                *(
                    harness.sql(
                        self.db, query + " where tenant = %s order by id", name
                    )
                    for name in "ab"
                )
            )
        self.start_worker()
        self.api.call(
            "POST",
            "/v1/events",
            {"tenant": "b", "type": "a", "payload": {"n": 1}},
        )
        harness.poll(lambda: len(received) == len(rows))
        sent = {one.path: one.headers for one in received}
        self.assertEqual(
            (sent["/1"]["X-Api-Key"], sent["/2"]["Authorization"]),
            ("hunter2", "Bearer hunter2"),
        )
        twice = [
            {"endpoint": {"tenant": "c", "url": origin, "types": ["a"]}}
        ] * 2
        results = self.api.call("POST", "/v1/imports", {"items": twice})[
            "results"
        ]
        self.assertEqual(
            [one["outcome"] for one in results], ["created", "unchanged"]
        )

    def test_the_default_profile_applies_only_to_new_endpoints(self):
        data = "tenant,id,url,types,profile,signature\n"
        data += f"a,1,{URL},*,,\na,2,{URL},*,shop,\n"
        self.load(data)
        with harness.node(
            self.db, "node.name=second", "api.default_profile=svix"
        ) as (api, _):
            counts = self.load(
                data.replace("shop", "") + f"a,3,{URL},*,,", "--update", api=api
            )
        self.assertEqual(counts, {"unchanged": 2, "created": 1})
        self.assertEqual(
            [one["profile"] for one in self.endpoints("a")],
            [None, "shop", "svix"],
        )

    def test_ids_can_be_added_later(self):
        url = URL.replace("//", "//user:hunter2@")
        self.load(f"tenant,url,types\na,{url},x\n")
        data = f"tenant,id,url,types\na,1,{url},x\na,2,{url},y\n"
        self.assertEqual(
            self.load(data, "--update"), {"updated": 1, "created": 1}
        )
        self.assertEqual(self.load(data), {"unchanged": 2})
        self.assertNotIn("hunter2", str(self.stored()))
        self.load(data.replace(url, URL + "/moved"), "--update")
        self.assertFalse(self.endpoints("a")[0].get("auth"))

    def test_a_kill_and_two_imports_at_once_leave_no_duplicates(self):
        data = numbered(300, 7).encode()
        killed = self.start("endpoints", "-")
        killed.stdin.write(data[: len(data) // 2])
        killed.stdin.flush()
        harness.poll(lambda: self.endpoints("t0"))
        killed.kill()
        with harness.node(self.db, "node.name=second") as (second, _):
            both = [
                self.start("endpoints", "-", api=api)
                for api in (self.api, second)
            ]
            for process in both:
                process.stdin.write(data)
                process.stdin.close()
            self.assertEqual(
                [process.wait(harness.TIMEOUT) for process in both], [0, 0]
            )
        self.assertEqual(
            harness.sql(
                self.db,
                "select count(*), count(distinct url) from postrider.endpoint",
            ),
            [(300, 300)],
        )


if __name__ == "__main__":
    unittest.main()
