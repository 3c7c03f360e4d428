"""The routes under /api/v1."""
from transcript import Session

from .api import SECRET

SINCE = {"since": "2001-01-01T00:00:00Z"}


def applications(s: Session) -> None:
    app = "/api/v1/app/svix"
    s.http("GET", "/api/v1/health")
    for query in "", "", "?get_if_exists=true":
        s.http("POST", f"/api/v1/app{query}", {"name": "Svix", "uid": "svix"})
    s.http("POST", "/api/v1/app", {"uid": "a b"})
    s.http("PUT", app, {"name": "Renamed", "rateLimit": 5})
    s.http("GET", "/api/v1/app?limit=1")
    hook = f"{app}/endpoint/hook"
    fields = {"url": f"{s.origin}/a", "uid": "hook"}
    s.http("POST", f"{app}/endpoint", fields | {
        "description": "Hook", "filterTypes": ["a.b", "a.a"], "version": 1,
        "secret": SECRET, "headers": {"X-Region": "eu"}})
    s.http("POST", f"{app}/endpoint", fields)
    s.http("PATCH", hook, {"disabled": True, "description": None})
    s.http("PUT", hook, fields)
    s.http("PATCH", hook, {"filterTypes": []})
    s.http("GET", f"{app}/endpoint")
    s.http("GET", f"{hook}/secret")
    s.http("POST", f"{hook}/secret/rotate", {})
    s.http("DELETE", hook)
    s.http("GET", hook)
    s.http("DELETE", app)
    s.http("GET", app)


def rates(s: Session) -> None:
    app = f"/api/v1/app/{s.tenant}"
    for path, fields in ((app, {"name": "Rates"}),
                         (f"{app}/endpoint/{s.endpoint('a')}",
                          {"url": s.origin})):
        both = {"rateLimit": 5, "throttleRate": 9}
        for rate in both, both, {"rateLimit": 3}, {}:
            s.http("PUT", path, fields | rate, keep="rateLimit throttleRate")


def messages(s: Session) -> None:
    app = f"/api/v1/app/{s.tenant}"
    endpoint = s.endpoint("rejecting")
    message = {"eventType": "rejecting", "eventId": "one", "payload": {"a": 1}}
    s.http("POST", f"{app}/msg", message)
    s.http("POST", f"{app}/msg?with_content=false", message)
    s.http("POST", f"{app}/msg", message | {"payload": {}})
    s.http("POST", f"{app}/msg", message | {"tags": ["a"]})
    s.settle()
    s.http("GET", f"{app}/msg?event_types=rejecting")
    s.http("GET", f"{app}/msg/one")
    s.http("GET", f"{app}/attempt/msg/one")
    s.http("GET", f"{app}/attempt/endpoint/{endpoint}?status=2")
    s.http("GET", f"{app}/endpoint/{endpoint}/stats", varies=True)
    s.http("POST", f"{app}/msg/one/endpoint/{endpoint}/resend")
    s.settle()
    task = s.http("POST", f"{app}/endpoint/{endpoint}/recover", SINCE,
                  keep="id task")
    s.settle()
    s.http("GET", f"/api/v1/background-task/{task['id']}")


def extras(s: Session) -> None:
    app = f"/api/v1/app/{s.tenant}"
    hook = f"{app}/endpoint/hook"
    s.http("PATCH", app, {"metadata": {"a": "b"}})
    fetched = s.http("PUT", hook, {"url": f"{s.origin}/a", "channels": ["eu"],
                                   "eventTypes": ["a.b"], "throttleRate": 50})
    s.http("PUT", hook, fetched | {"rateLimit": 9})
    s.http("PUT", f"{hook}/headers", {"headers": {"X-Api-Key": "a", "B": "b"}})
    s.http("PATCH", f"{hook}/headers", {"headers": {"B": "c"}})
    s.http("GET", f"{hook}/headers")
    event_type = "/api/v1/event-type/a.b"
    s.http("POST", "/api/v1/event-type", {
        "name": "a.b", "description": "A", "schemas": {"1": {}}})
    s.http("PATCH", event_type, {"deprecated": True})
    s.http("GET", "/api/v1/event-type?with_content=true")
    s.http("POST", f"{hook}/send-example", {"eventType": "a.b"})
    s.http("DELETE", event_type)
    s.http("GET", event_type)
    message = {"eventType": "a.b", "channels": ["eu"]}
    s.http("POST", f"{app}/msg/precheck/active", message)
    s.http("POST", f"{app}/msg", message | {"eventId": "one", "payload": {}})
    s.settle()
    s.http("GET", f"{hook}/msg")
    s.http("GET", f"{app}/msg/one/endpoint")
    attempt = s.api.call("GET", f"{app}/attempt/msg/one")["data"][0]["id"]
    s.http("GET", f"{app}/msg/one/attempt/{attempt}")
    for action in "replay-missing", "bulk-replay":
        s.http("POST", f"{hook}/{action}", SINCE, keep="id task")
        s.settle()
    s.http("DELETE", f"{app}/msg/one/content")
    s.http("GET", f"{app}/msg/one")
    link = s.http("POST", f"/api/v1/auth/app-portal-access/{s.tenant}", {})
    s.http("POST", "/api/v1/auth/logout", key=link["token"])
    s.http("POST", f"/api/v1/auth/app/{s.tenant}/expire-all", {})
    s.http("GET", "/api/v1/stream")
