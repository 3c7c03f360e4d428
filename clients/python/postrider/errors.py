"""The library's errors. Those of a database driver pass through unchanged."""
from collections.abc import Mapping, Sequence
from typing import Any


class PostriderError(Exception):
    pass


class InputError(PostriderError, ValueError):
    """An argument is invalid. Nothing was sent."""


class TransactionError(PostriderError):
    """The argument is not an open transaction. Nothing was written."""


class VerificationError(PostriderError):
    """The request is not a webhook signed with one of the secrets."""


class RequestError(PostriderError):
    """Publishing over HTTP failed. It is safe to try again with `keys`."""

    keys: Sequence[str] = ()
    retry_after: float | None = None


class TransportError(RequestError):
    """No usable response arrived. The events may have been stored."""


class ApiError(RequestError):
    """An error response. `code` is empty if it has no problem document."""

    def __init__(self, status: int, problem: Mapping[str, Any]) -> None:
        super().__init__(status, problem)
        self.status = status
        self.code = str(problem.get("code", ""))
        self.problem = problem

    def __str__(self) -> str:
        detail = self.problem.get("detail", "no problem document")
        return f"HTTP {self.status} {self.code}".strip() + f": {detail}"
