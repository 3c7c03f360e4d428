"""Input that is valid but rare, which stricter validation tends to break."""
from transcript import Session


def requests(s: Session) -> None:
    path = f"/v1/endpoints/{s.endpoint('a')}"
    for fields in ({"description": " a "}, {"description": None},
                   {"types": ["b", "a", "b"]}, {"retry": "1h30m"},
                   {"retry": "1s,2s"}, {"retry_statuses": "500-"},
                   {"headers": {"Accept": "a/b", "ce-id": "1", "X-A": ""}},
                   {"url": f"{s.origin}/a/../b%2f?c=d e"},
                   {"url": f"{s.origin.upper()}/a#b"}, {"max_in_flight": 1.0},
                   {"timeout_seconds": 1.5}):
        s.http("PATCH", path, fields, keep=" ".join(fields))
    for headers in ({"If-Match": "*"}, {"Accept": "*/*;q=0.1"},
                    {"Content-Type": "Application/JSON; charset=UTF-8"},
                    {"Content-Type": "application/json; charset=iso-8859-1"},
                    {"Content-Encoding": "identity"}):
        s.http("PATCH", path, {"rate": 1}, headers, keep="rate")
    for query in ("limit=01", "limit=1&", "limit=1&limit=1", "type=",
                  "since=2200-01-01T00:00:00%2B01:00",
                  "since=2200-01-01t00:00:00.123456z"):
        s.http("GET", f"/v1/events?tenant={s.tenant}&{query}")
    event = {"tenant": s.tenant, "type": "nobody", "payload": None}
    for fields in ({}, {"payload": {"specversion": "1.0"}},
                   {"ordering_key": " a "}, {"traceparent": "wrong"},
                   {"occurred_at": "2001-02-03T23:59:60Z"},
                   {"headers": {"ce-specversion": "0.3"}},
                   {"content_type": "text/plain"}, {"id": None, "kind": None}):
        s.http("POST", "/v1/events", event | fields, keep="deliveries")
    for headers in {"ce-specversion": "1.0"}, {"traceparent": "wrong"}:
        s.http("POST", "/v1/events", event, headers, keep="deliveries")
    s.http("POST", f"/v1/events/batch?tenant={s.tenant}&type=a", [event])


def svix_fields(s: Session) -> None:
    app = f"/api/v1/app/{s.tenant}"
    s.http("PUT", app, {"name": "A", "uid": None, "metadata": {}}, keep="uid")
    s.http("PUT", app, {"name": "A", "uid": "other"}, keep="uid")
    hook = f"{app}/endpoint/{s.endpoint('a', uid='a')}"
    for fields in ({"uid": None}, {"uid": "b"}, {"channels": []},
                   {"metadata": None}, {"rateLimit": None}, {"version": 7},
                   {"disabled": None}, {"headers": None}):
        s.http("PATCH", hook, fields, keep=" ".join(fields))
    message = {"eventType": "nobody", "payload": {}}
    for fields in ({"payloadRetentionPeriod": 5}, {"channels": [], "tags": []},
                   {"payload": [1]}, {"eventId": None, "application": None},
                   {"transformationsParams": {}}):
        s.http("POST", f"{app}/msg", message | fields, keep="payload")
    for query in ("event_types=a&event_types=b", "event_types=a,b",
                  "event_types=a&with_content=false&limit=250"):
        s.http("GET", f"{app}/msg?{query}")


def options(s: Session) -> None:
    own = f"--tenant {s.tenant}"
    for arguments in ("--type ''", "--since ''", "--limit 0", "--all --limit 1",
                      "--since 90m --until 1s", "--since 9999d",
                      "--json --plain", "--color never -q"):
        s.cli(f"events list {own} {arguments}")
    for arguments in ("--description '' --rate 1", "--description=-x",
                      "--description -x", "--max-in-flight 010", "--rate 0",
                      "--retry '' --rate 1", "--request-timeout 1500ms",
                      f"--url http://127.0.0.1:{s.api.port} --rate 2"):
        s.cli(f"endpoints update {s.endpoint('a')} {arguments} --json",
              keep="description rate max_in_flight retry timeout_seconds")
    for arguments in ("--data -1", "--data 1 --id ''", "",
                      "--data 1 --ordering-key ''",
                      "--data '{' --content-type text/plain"):
        s.cli(f"send nobody {own} {arguments} --json")
    s.cli(f"dead-letters purge {own} --type '' --dry-run")
    s.cli(f"dead-letters list {own} --type ''")
