"""One HTTP request, bounded in time and size. Redirects are not followed."""
import http.client
import json
import re
import socket
import ssl
import time
from contextlib import closing, suppress
from email.utils import mktime_tz, parsedate_tz
from threading import Timer
from typing import Any
from urllib.parse import urlsplit

from .errors import ApiError, InputError, TransportError

MAX_RESPONSE = 16 * 2**20


def _retry_after(header: str) -> float | None:
    if re.fullmatch("[0-9]+", header.strip()):
        return float(header)
    with suppress(ValueError, OverflowError):
        if date := parsedate_tz(header):
            return max(0, mktime_tz(date) - time.time())
    return None


def _json_object(body: bytes) -> dict[str, Any]:
    with suppress(ValueError, RecursionError):
        if isinstance(value := json.loads(body), dict):
            return value
    return {}


def _interrupt(connection: socket.socket) -> None:
    with suppress(OSError):
        socket.socket.shutdown(connection, socket.SHUT_RDWR)


class Transport:
    def __init__(self, url: str, token: str, timeout: float) -> None:
        try:
            self._url = urlsplit(url.strip())
            valid = self._url.hostname and self._url.port != 0 and re.fullmatch(
                r"https?://((?![@?#])[!-~])+", self._url.geturl())
        except (AttributeError, TypeError, ValueError):
            valid = False
        if not valid:
            raise InputError("url must be http(s)://HOST[:PORT][/PATH]")
        token = token.strip() if isinstance(token, str) else ""
        if not re.fullmatch("[!-~]+", token):
            raise InputError("token must be one word of visible ASCII")
        self._headers = {"Authorization": f"Bearer {token}",
                         "Content-Type": "application/json"}
        self._timeout = timeout
        self._tls = (ssl.create_default_context()
                     if self._url.scheme == "https" else None)

    def post(self, path: str, body: bytes) -> dict[str, Any]:
        """The JSON object of a 2xx response; empty if it has none."""
        deadline = time.monotonic() + self._timeout
        try:
            response, content = self._exchange(path, body, deadline)
        except (OSError, http.client.HTTPException) as cause:
            reason = "timed out" if time.monotonic() >= deadline else cause
            raise TransportError(f"the request failed: {reason}") from cause
        if 200 <= response.status < 300:
            return _json_object(content)
        error = ApiError(response.status, _json_object(content))
        error.retry_after = _retry_after(response.getheader("Retry-After", ""))
        raise error

    def _connection(self) -> http.client.HTTPConnection:
        host = self._url.netloc
        if self._tls:
            return http.client.HTTPSConnection(host, timeout=self._timeout,
                                               context=self._tls)
        return http.client.HTTPConnection(host, timeout=self._timeout)

    def _exchange(self, path: str, body: bytes,
                  deadline: float) -> tuple[http.client.HTTPResponse, bytes]:
        with closing(self._connection()) as connection:
            connection.connect()
            # A socket's own timeout starts again with each byte received.
            timer = Timer(deadline - time.monotonic(), _interrupt,
                          [connection.sock])
            timer.start()
            try:
                # A server may respond with 413 and close before the body ends.
                with suppress(ConnectionError):
                    connection.request(
                        "POST", self._url.path.rstrip("/") + path, body,
                        self._headers)
                with connection.getresponse() as response:
                    content = response.read(MAX_RESPONSE)
            finally:
                timer.cancel()
        if time.monotonic() >= deadline:
            raise TimeoutError
        return response, content
