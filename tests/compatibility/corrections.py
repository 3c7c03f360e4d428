"""The results that differ from a release's on purpose."""
import re
from dataclasses import dataclass


def without(name: str, names: object) -> object:
    """Takes a list of objects, or a text that lists names."""
    if isinstance(names, list):
        return [one for one in names
                if not isinstance(one, dict) or one.get("name") != name]
    return str(names).replace(f", {name}", "")


@dataclass(frozen=True)
class Correction:
    release: str  # whose recorded result no longer holds
    text: str  # quotes that release's notes in docs/upgrading.md
    call: str  # a pattern for part of the call
    path: str  # a pattern for the whole path of the difference
    appends: bool = False  # covers only a text that has gained an ending
    also: str = ""  # an earlier release that had the same result
    adds: str = ""  # covers only a list that has gained an item of this name

    def covers(self, release: str, call: str, path: str, then: object,
               now: object) -> bool:
        if self.appends and not str(now).startswith(str(then)):
            return False
        if self.adds and without(self.adds, now) != then:
            return False
        return bool(release in (self.release, self.also)
                    and re.search(self.call, call)
                    and re.fullmatch(self.path, path))


RESPONSE = "/status|/headers/(Content-Type|ETag)|/body.*"
OUTPUT = "/exit|/stdout"

CORRECTIONS = (
    Correction("0.1.0", "Messages are reworded",
               "", r"/body/(.*/)?(title|detail)|/stderr|/message"),
    Correction("0.1.0", "Messages are reworded",
               r"postrider (event-types check|replay .* --dry-run$)",
               "/stdout"),
    Correction("0.1.0", "come in another order",
               r'POST /v1/endpoints .*"ordering": "any"', r"/body/errors/.*"),
    Correction("0.1.0", "come in another order",
               "postrider endpoints update .* --description Text", "/stdout"),
    Correction("0.1.0", "that differs from the count exits with 6",
               "--dry-run --expect 2|--expect 1 --type none", OUTPUT),
    Correction("0.1.0", "`delivery.window` now defaults to 16,000",
               "config show", "/delivery/(window|settle_max)"),
    Correction("0.1.0", "gets 400 if ignoring its query would change more",
               r"^queries: .*\?(tenant=other|dry_run=true)|"
               r"^queries: POST /v1/replays", RESPONSE),
    Correction("0.1.0", "An empty filter of `purge`",
               "purge .* --type ''", OUTPUT),
    Correction("0.1.0", "is decimal, not octal",
               "--max-in-flight 010", "/json/max_in_flight"),
    Correction("0.1.0", "can change an endpoint's `uid`, and null removes it",
               r'^svix_fields: PATCH .* {"uid": ', RESPONSE),
    Correction("0.1.0", "Input that was rejected is accepted",
               r'^requests: .*("1h30m"|"1s,2s"|: 1\.0}|iso-8859|limit=1&limit)|'
               r"^svix_fields: .*(payloadRetention|event_types=a(,|&event))|"
               "--description ''", f"{RESPONSE}|{OUTPUT}"),
    Correction("0.2.0", "names the first invalid field",
               "", r"/body/(results/\d+/problem/)?detail", appends=True),
    Correction("0.2.0", "The error for an unknown `provider` also lists",
               r'PUT /v1/sources/.*"provider": "x"', "/body/errors/0/detail"),
    Correction("0.2.0", "ignores a query that cannot widen it",
               r"^queries: \w+ /v1/endpoints/\S+\?(tenant=queries|"
               r"dry_run=false|format=|token=|reason=)", RESPONSE),
    Correction("0.2.0", "state the wider rules for names",
               r'"(type|uid)": "a b"', r"/body/errors/\d+/detail"),
    Correction("0.2.0", "`bad_secret` states the wider rules",
               r'"secret": "a"', "/body/errors/3/detail"),
    Correction("0.2.0", "another tenant's id still gets 400",
               r"^queries: PATCH \S+\?tenant=other", "/body/detail"),
    Correction("0.2.0", "`rateLimit` and `throttleRate` can be repeated",
               r'^rates: PUT .*"throttleRate": 9} \(call 2\)', RESPONSE),
    Correction("0.1.0", "Input that was rejected is accepted",
               r'^svix_fields: PUT .*"uid": "other"', RESPONSE),
    Correction("0.2.0", "can change or remove an application's `uid`",
               r'^svix_fields: PUT .*"uid": "other"', RESPONSE),
    Correction("0.3.0", "The error for an unknown `provider` also lists",
               r'PUT /v1/sources/.*"provider": "x"', "/body/(errors/0/)?detail",
               appends=True),
    Correction("0.3.0", "Portal tokens can set both",
               "^portal: GET /v1/session", "/body/endpoint_fields",
               also="0.2.0"),
    Correction("0.3.0", "applies only where you select it",
               'GET /v1/profiles|"profile": "missing"',
               "/body/(data|(errors/0/)?detail)", adds="resilient"),
)
