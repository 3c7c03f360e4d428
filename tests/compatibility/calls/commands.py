"""The command line, with its output and exit codes."""
import tomllib

from harness import postrider
from transcript import Session

from .api import SECRET


def resources(s: Session) -> None:
    s.cli("tenants create cli --name Shop --rate 5 --daily-bytes 1MiB")
    s.cli("tenants create cli --name Again --json")
    s.cli("tenants update cli --max-in-flight 3 --plain")
    s.cli("tenants list --limit 1")
    s.cli("tenants get missing")
    s.cli("tenants get missing --json")
    s.cli("tenants get")
    key = s.cli("keys create --name a --scopes read,ingest --tenant cli --json")
    s.cli("keys list --tenant cli", varies=True)
    s.cli(f"keys delete {key['id']} --yes")
    (s.folder / "secret").write_text(SECRET + "\n")
    endpoint = s.cli(
        f"endpoints create {s.origin}/a --tenant cli --types 'a.*,b' --uid a "
        "--header 'X-A: b' --retry '1s 2s' --secret-file secret --json")["id"]
    s.cli(f"endpoints update {endpoint} --rate 5 --description Text")
    s.cli(f"endpoints update {endpoint}")
    s.cli(f"endpoints update {endpoint} --rate 1000000")
    for form in "", " --plain":
        s.cli(f"endpoints list --tenant cli{form}")
    for action in "secret", "pause --reason Why", "resume", "enable":
        s.cli(f"endpoints {action} {endpoint}")
    for action in "test", "health", "stats", "rotate-secret":
        s.cli(f"endpoints {action} {endpoint}", varies=True)
    for options in "", " --yes --expect 2", " --yes":
        s.cli(f"endpoints delete {endpoint}{options}")
    s.cli("audit-log --tenant cli --limit 1 --json")
    s.cli("tenants delete cli --yes")
    (s.folder / "schema").write_text('{"required": ["a"]}')
    s.cli("event-types put c.d --schema schema --validate reject")
    s.cli("event-types list")
    for payload in '{"a": 1}', "{}":
        s.cli("event-types check c.d --data -", payload)
    s.cli("event-types delete c.d --yes")


def deliveries(s: Session) -> None:
    own = f"--tenant {s.tenant}"
    s.endpoint("a")
    s.endpoint("rejecting")
    event = s.cli(f"send a {own} --id one --data 1 --json")["id"]
    s.settle()
    s.cli(f"send a {own} --id one --data 1")
    s.cli(f"send a {own} --id one --data 2")
    s.cli(f"send a {own} --data '{{'")
    s.cli(f"send rejecting {own} --data 1 --wait", varies=True)
    s.cli(f"send nobody {own} --ndjson - --json",
          '{"payload": 1}\n{"payload": 1, "tenant": "missing"}\n')
    s.cli(f"events get {event}")
    s.cli(f"events payload {event}")
    for form in "", " --plain":
        s.cli(f"events list {own} --type a{form}")
        s.cli(f"deliveries list {own}{form}")
        s.cli(f"dead-letters list {own}{form}")
        s.cli(f"dead-letters summary {own}{form}")
    s.cli(f"attempts list {own}", varies=True)
    for command in "dead-letters retry", "replay", "dead-letters purge":
        for options in ("", " --dry-run", " --dry-run --expect 2",
                        " --yes --expect 2", " --yes --expect 1 --type none"):
            s.cli(f"{command} {own}{options}")
    s.cli(f"dead-letters retry {own} --yes --expect 1 --json")
    s.settle()
    s.cli(f"replay {own} --yes --expect 1 --json --quiet")
    s.settle()
    s.cli(f"operations list {own}")
    s.cli(f"dead-letters purge {own} --yes --expect 1 --json")
    s.cli(f"events erase {event} --yes")


def tools(s: Session) -> None:
    s.cli("version")
    s.cli("nothing")
    for options in "", " --ready":
        # The checks themselves are compared at /healthz and /readyz.
        s.cli(f"health{options}", varies=True)
    s.cli("health --quiet")
    s.cli("nodes", varies=True)
    s.cli("check-config --set delivery.windw=1")
    s.note("postrider config show", tomllib.loads(postrider("config", "show")))
    (s.folder / "secret").write_text(SECRET)
    (s.folder / "body").write_text("{}")
    files = "--secret-file secret --body body"
    headers = s.cli(f"sign {files} --id msg_1 --timestamp 1000000000")
    (s.folder / "headers").write_text(headers)
    s.cli(f"verify {files} --headers headers", varies=True)
    fresh = s.cli(f"sign {files} --id msg_2", varies=True)
    (s.folder / "headers").write_text(fresh)
    s.cli(f"verify {files} --headers headers")


def additions(s: Session) -> None:
    own = f"--tenant {s.tenant}"
    endpoint = s.cli(
        f"endpoints create {s.origin}/a {own} --types a --ordering strict "
        "--gap-timeout 0 --format envelope --batch max_events=5 --http2 false "
        """--filter '{"payload": {"a": [1]}}' --json""")["id"]
    event = s.cli(f"""send a {own} --data '{{"a": 1}}' --id later """
                  "--deliver-at 2h --expires-at 3h --json")["id"]
    s.cli(f"endpoints try-filter {event} --endpoint {endpoint}")
    s.cli(f"""endpoints try-filter {event} --filter '{{"type": ["b"]}}'""")
    s.cli(f"endpoints history {endpoint}")
    s.cli(f"search later {own}")
    delivery = s.api.call("GET", f"/v1/deliveries?event={event}")["data"][0]
    s.cli(f"deliveries reset {delivery['id']}")
    s.cli(f"deliveries cancel {delivery['id']}")
    s.cli(f"portal create {s.tenant} --read-only --expires 15m")
    s.cli(f"portal revoke {s.tenant} --yes")
    s.cli("session get")
    s.cli(f"sources put stripe {own} --provider stripe --secret-file secret")
    s.cli("sources list")
    s.cli("sources delete stripe --yes")


def inspection(s: Session) -> None:
    own = f"--tenant {s.tenant}"
    endpoint = s.endpoint("rejecting", uid="hook")
    s.cli(f"send a {own} --endpoint hook --id one --data '\"Ada\"' --wait "
          "--immediate", varies=True)
    event = s.api.call("GET", f"/v1/events?tenant={s.tenant}")["data"][0]["id"]
    attempt = s.api.call("GET", f"/v1/attempts?event={event}")["data"][0]["id"]
    s.cli(f"events search ada {own} --json", keep="data")
    s.cli(f"events routing {event}")
    s.cli(f"attempts body {attempt}")
    s.cli(f"attempts request {attempt} --json", varies=True)
    template = '{"body": ["${type}"]}'
    s.cli(f"endpoints preview {event} --template '{template}' --json",
          keep="method body")
    s.cli("endpoints profiles", varies=True)
    for options in " --dry-run", " --yes --expect 2", " --yes --expect 1 -q":
        s.cli(f"endpoints recover {endpoint}{options}")
    s.settle()
    s.cli(f"problems {own} --state paused --json", varies=True)
    s.cli(f"overview {own} --json", varies=True)
    s.cli(f"stats {own} --json", varies=True)
    s.cli(f"endpoints delete {endpoint} --when-drained --yes")
    s.cli(f"tenants update {s.tenant} --contacts a@example.com,b@example.com "
          "--monthly-events 100 --json", keep="contacts monthly_events")
    rows = (f"shop,id,url,events,secret,signature,enabled\n"
            f'{s.tenant},17,{s.origin}/a,"{{a.*,b}}",s3cret,github,t\n'
            f"{s.tenant},18,ftp://a/,a,s3cret,github,f\n")
    for options in " --dry-run", "", " --json":
        s.cli(f"import endpoints - --column shop=tenant{options}", rows)
    s.cli("history list --json", database=True)
    s.cli("migrate publish-batch", database=True)
