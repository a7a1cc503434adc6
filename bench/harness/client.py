"""A signed-in user, for setting a benchmark up and checking its outcome."""
import base64
import hmac
import json
import time
import urllib.error
import urllib.request
from typing import Any

from .processes import BenchError


def base64url(data: bytes) -> bytes:
    return base64.urlsafe_b64encode(data).rstrip(b"=")


def token_for(jwt_key: str, user: str, email: str) -> str:
    parts = {"alg": "HS256", "typ": "JWT"}, {"id": user, "email": email, "iat": int(time.time())}
    signed = b".".join(base64url(json.dumps(part).encode()) for part in parts)
    return (signed + b"." + base64url(hmac.digest(jwt_key.encode(), signed, "sha256"))).decode()


class Client:
    def __init__(self, port: int, jwt_key: str, user: int = 1):
        self.port = port
        self.token = token_for(jwt_key, f"{user:024x}", f"user{user}@bench.test")

    def ask(self, method: str, path: str, body: dict | str | None = None) -> Any:
        """A string is sent as CSV."""
        is_csv = isinstance(body, str)
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.port}{path}", method=method,
            data=None if body is None else (str(body) if is_csv else json.dumps(body)).encode(),
            headers={"Authorization": f"Bearer {self.token}",
                     "Content-Type": "text/csv" if is_csv else "application/json"})
        try:
            with urllib.request.urlopen(request, timeout=120) as reply:
                return json.loads(reply.read() or "null")
        except urllib.error.HTTPError as error:
            raise BenchError(f"{method} {path}: {error.code} {error.read().decode()}") from None
