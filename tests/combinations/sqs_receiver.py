"""A scripted STS, and one SQS queue for which each tenant has its own grant."""
import base64
import json
import math
import random
import re
import threading
import time
import uuid
from contextlib import ExitStack
from datetime import datetime, timezone
from urllib.parse import parse_qsl

from facts import GRACE
from json_server import json_server
from observations import Credential, Login
from wire import decode

REGION = "eu-west-1"
ROTATE_EVERY = 2
# Longer than a node waits for STS, so that no key has expired on arrival.
KEY_LIFE = 7


def request_of(entry):
    headers = {name.lower(): value["StringValue"]
               for name, value in entry["MessageAttributes"].items()}
    headers |= {name.lower(): value for name, value
                in json.loads(headers.pop("postrider-headers", "[]"))}
    body = entry["MessageBody"].encode()
    if headers.get("postrider-encoding") == "base64":
        body = base64.b64decode(body)
    request = decode(headers["x-address"], headers, body)
    request.status, request.is_direct = "broker", True
    return request


def unless_cut_off(respond):
    """A node can be killed in the middle of a request."""
    return lambda headers, body: (
        respond(headers, body) if len(body) == int(headers["Content-Length"])
        else (400, {}))


class SqsReceiver:
    """Appends to `requests`. It accepts any credential, for the checker to see.

    `kinds` has each tenant's kind of grant, and `modes` each endpoint's fault.
    """

    def __init__(self, kinds, modes, requests, folder):
        self.kinds, self.modes, self.requests = kinds, modes, requests
        self.folder = folder.resolve()
        self.issued, self.in_file, self.logins = {}, {}, []
        self.stack = ExitStack()
        sts, sqs = (self.stack.enter_context(json_server(unless_cut_off(one)))
                    for one in (self.assume_role, self.receive))
        self.sts_url = f"http://{sts}"
        self.url = f"sqs+http://{sqs}/123456789012/shared"
        self.rotate_files()
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=self.keep_rotating)
        self.thread.start()

    def file(self, tenant):
        return self.folder / f"{tenant}.identity"

    def grant(self, tenant):
        file = str(self.file(tenant))
        role = {"sts_url": self.sts_url, "region": REGION,
                "role_arn": f"arn:aws:iam::123456789012:role/{tenant}"}
        return {"tenant": tenant, "url": self.url} | {
            "web_identity": role | {"web_identity_token_file": file},
            "assume_role": role | {"credentials_file": file},
            "file": {"sts_url": self.sts_url, "credentials_file": file}
        }[self.kinds[tenant]]

    def issue(self, tenant, service, expires=math.inf):
        key = uuid.uuid4().hex
        self.issued[key] = Credential(tenant, service, expires)
        return key

    def rotate_files(self):
        for tenant, kind in self.kinds.items():
            key = self.issue(tenant, "sqs" if kind == "file" else "sts")
            draft = self.folder / "draft"
            draft.write_text(key if kind == "web_identity" else (
                f"[default]\naws_access_key_id = {key}\n"
                f"aws_secret_access_key = test\naws_session_token = t-{key}\n"))
            draft.replace(self.file(tenant))
            # targets.md, "The node's identity": it is read again each second.
            if replaced := self.in_file.get(tenant):
                replaced.expires = time.time() + GRACE
            self.in_file[tenant] = self.issued[key]

    def keep_rotating(self):
        while not self.stopped.wait(ROTATE_EVERY):
            self.rotate_files()

    def signer(self, headers):
        """When the request was signed, and with which credential."""
        found = re.search(r"Credential=(\w+)/", headers["Authorization"] or "")
        if not found or headers["x-amz-security-token"] != f"t-{found[1]}":
            return time.time(), None
        return (datetime.fromisoformat(headers["x-amz-date"]).timestamp(),
                self.issued.get(found[1]))

    def assume_role(self, headers, body):
        form = dict(parse_qsl(body.decode()))
        tenant = form["RoleArn"].partition("/")[2]
        token = form.get("WebIdentityToken")
        at, credential = ((time.time(), self.issued.get(token)) if token
                          else self.signer(headers))
        self.logins.append(Login(tenant, "sts", at, credential))
        time.sleep(random.choice([0, 0.2]))  # so that messages wait for keys
        expires = int(time.time()) + KEY_LIFE
        key = self.issue(tenant, "sqs", expires)
        until = datetime.fromtimestamp(expires, timezone.utc)
        return 200, (f"<Credentials><AccessKeyId>{key}</AccessKeyId>"
                     "<SecretAccessKey>test</SecretAccessKey>"
                     f"<SessionToken>t-{key}</SessionToken><Expiration>"
                     f"{until:%Y-%m-%dT%H:%M:%SZ}</Expiration></Credentials>")

    def receive(self, headers, body):
        """Every fault but `slow` nacks messages."""
        results = {"Successful": [], "Failed": []}
        received = []
        for entry in json.loads(body)["Entries"]:
            request = request_of(entry)
            received.append(request)
            self.logins.append(
                Login(request.endpoint[:-1], "sqs", *self.signer(headers)))
            mode = self.modes.get(request.endpoint, "healthy")
            if mode in ("healthy", "slow") or (
                    "poison" in mode and "poison" not in entry["MessageBody"]):
                results["Successful"].append({"Id": entry["Id"]})
            else:
                results["Failed"].append({"Id": entry["Id"], "Code": "Internal",
                                          "SenderFault": False})
        self.requests.extend(received)
        if mode == "slow":
            time.sleep(random.uniform(0.1, 1.2))
        for request in received:
            request.answered = time.time()
        return 200, results

    def close(self):
        self.stopped.set()
        self.thread.join()
        self.stack.close()
