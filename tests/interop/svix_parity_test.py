"""The cases of tests/api/svix_parity_test.py hold for Svix's own server."""
import unittest
from functools import partial

from harness import TLS_CERT, receiver
from svix_cases import Script, SvixCases
from svix_sdk import skip
from svix_server import PROGRAM, svix_server

# Operational events go to the management organization's application that is
# named after the default organization.
MANAGEMENT = "org_00000000000SvixManagement00"
DEFAULT = "org_23rb8YdGqMT0qIzpgGwdXfHirMu"


class Parity(SvixCases, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.script = Script()
        cls.origin, cls.received = cls.enterClassContext(receiver(cls.script))
        cls.api, token, manager = cls.enterClassContext(svix_server(
            MANAGEMENT, SSL_CERT_FILE=str(TLS_CERT),
            SVIX_RETRY_SCHEDULE="[1,1,1,1,1]",
            SVIX_OPERATIONAL_WEBHOOK_ADDRESS="http://127.0.0.1:{port}"))
        cls.api.request = partial(cls.api.request, key=token)
        cls.api.call("POST", "/api/v1/app",
                     {"name": "Operations", "uid": DEFAULT}, key=manager)
        cls.api.call("POST", f"/api/v1/app/{DEFAULT}/endpoint",
                     {"url": f"{cls.origin}/operational"}, key=manager)


if __name__ == "__main__":
    if not PROGRAM:
        skip("set POSTRIDER_SVIX_SERVER to the program svix-server")
    unittest.main()
