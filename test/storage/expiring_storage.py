"""Object storage with temporary credentials: one server that is an STS, a container provider and a proxy for S3.

    with ExpiringStorage("127.0.0.1:8333", Key.of_file(credentials), lifetime_s=5, accepts=lambda token: token == "right") as server:
        ZKP_S3_URL = f"{server.url}/zkp"
        AWS_ENDPOINT_URL_STS = server.url                          # for web identity
        AWS_CONTAINER_CREDENTIALS_FULL_URI = server.container_url  # for the container provider

It passes on a request or a link only if a living session has signed it.
"""

import collections
import configparser
import dataclasses
import datetime
import hashlib
import hmac
import json
import re
import secrets
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, quote

from harness.server import Handler, Server

ALGORITHM = "AWS4-HMAC-SHA256"
CONTAINER_PATH = "/v1/credentials"
TIME_FORMAT = "%Y%m%dT%H%M%SZ"
Fields = dict[str, str]


@dataclasses.dataclass(frozen=True)
class Key:
    id: str
    secret: str

    @staticmethod
    def of_file(file: Path) -> Key:
        """Reads a file like ~/.aws/credentials."""
        profiles = configparser.ConfigParser()
        profiles.read_string(file.read_text())
        return Key(profiles["default"]["aws_access_key_id"], profiles["default"]["aws_secret_access_key"])


@dataclasses.dataclass
class Session:
    key: Key
    token: str
    expires_at: float


def query_text(query: Fields) -> str:
    return "&".join(f"{quote(name, safe='')}={quote(value, safe='')}" for name, value in sorted(query.items()))


@dataclasses.dataclass
class Signed:
    """The parts of a request that Signature Version 4 covers."""

    method: str
    path: str
    query: Fields
    headers: Fields
    body_hash: str
    date: str
    scope: str

    def signature(self, secret: str) -> str:
        names = sorted(self.headers)
        lines = [self.method, self.path, query_text(self.query), *(f"{name}:{self.headers[name]}" for name in names)]
        request_hash = hashlib.sha256("\n".join([*lines, "", ";".join(names), self.body_hash]).encode()).hexdigest()
        key = f"AWS4{secret}".encode()
        for text in [*self.scope.split("/"), f"{ALGORITHM}\n{self.date}\n{self.scope}\n{request_hash}"]:
            key = hmac.digest(key, text.encode(), "sha256")
        return key.hex()


class Exchange(Handler):
    protocol_version = "HTTP/1.1"
    server: ExpiringStorage

    def serve(self) -> None:
        self.body = self.read_body()
        self.location, _, query = self.path.partition("?")
        self.query = dict(parse_qsl(query, keep_blank_values=True))
        if self.location == CONTAINER_PATH:
            self.serve_container_provider()
        elif self.command == "POST" and self.location == "/":
            self.serve_sts(self.query | dict(parse_qsl(self.body.decode())))
        else:
            self.serve_s3()

    do_GET = do_PUT = do_POST = do_HEAD = do_DELETE = serve

    def serve_sts(self, form: Fields) -> None:
        if (form.get("Action"), form.get("Version")) != ("AssumeRoleWithWebIdentity", "2011-06-15"):
            status, fields = 400, {"Code": "InvalidAction"}
        else:
            status, fields = self.server.issue(form.get("WebIdentityToken", ""), "SessionToken")
        xml = "".join(f"<{name}>{value}</{name}>" for name, value in fields.items())
        success = ["Credentials", "AssumeRoleWithWebIdentityResult", "AssumeRoleWithWebIdentityResponse"]
        for name in success if status == 200 else ["Error", "ErrorResponse"]:
            xml = f"<{name}>{xml}</{name}>"
        self.answer(status, {"Content-Type": "text/xml"}, xml.encode())

    def serve_container_provider(self) -> None:
        status, fields = self.server.issue(self.headers.get("Authorization", ""), "Token")
        self.answer(status, {"Content-Type": "application/json"}, json.dumps(fields).encode())

    def serve_s3(self) -> None:
        self.server.before_s3(self)
        is_link = "X-Amz-Signature" in self.query
        refusal = self.find_refusal(is_link)
        with self.server.lock:
            if refusal:
                self.server.refusals[refusal[1]] += 1
            else:
                self.server.served["links" if is_link else "requests"] += 1
        if refusal:
            self.answer(refusal[0], {"Content-Type": "application/xml"}, f"<Error><Code>{refusal[1]}</Code></Error>".encode())
        else:
            self.pass_on()

    def find_refusal(self, is_link: bool) -> tuple[int, str] | None:
        """Returns the status and the code with which S3 would refuse the request."""
        if is_link:
            claims = {name.removeprefix("X-Amz-"): value for name, value in self.query.items()}
        else:
            claims = dict(re.findall(r"(\w+)=([^, ]+)", self.headers.get("Authorization", "")))
            claims |= {name: self.headers.get(f"X-Amz-{name}", "") for name in ("Date", "Security-Token")}
        if not all(claims.get(name) for name in ("Credential", "SignedHeaders", "Signature", "Date")):
            return 403, "AccessDenied"
        key_id, _, scope = claims["Credential"].partition("/")
        session = self.server.sessions.get(key_id)
        if not session or not claims.get("Security-Token"):
            return 403, "InvalidAccessKeyId"
        if claims["Security-Token"] != session.token:
            return 400, "InvalidToken"
        if self.server.now() >= session.expires_at:
            return 400, "ExpiredToken"
        query = {name: value for name, value in self.query.items() if name != "X-Amz-Signature"}
        headers = {name: self.headers.get(name, "") for name in claims["SignedHeaders"].split(";")}
        body_hash = "UNSIGNED-PAYLOAD" if is_link else self.headers.get("X-Amz-Content-SHA256", "")
        signed = Signed(self.command, self.location, query, headers, body_hash, claims["Date"], scope)
        if claims["Signature"] != signed.signature(session.key.secret):
            return 403, "SignatureDoesNotMatch"
        age_s = self.server.now() - datetime.datetime.strptime(claims["Date"], TIME_FORMAT).replace(tzinfo=datetime.UTC).timestamp()
        if is_link and age_s > int(claims.get("Expires", 0)):
            return 403, "AccessDenied"
        return (403, "RequestTimeTooSkewed") if abs(age_s) > 900 and not is_link else None

    def pass_on(self) -> None:
        """Signs the request again, with the permanent key."""
        date, body_hash = time.strftime(TIME_FORMAT, time.gmtime()), hashlib.sha256(self.body).hexdigest()
        query = {name: value for name, value in self.query.items() if not name.startswith("X-Amz-")}
        headers = {name: self.headers[name] for name in ("range", "content-md5", "content-type") if name in self.headers}
        headers |= {"host": self.server.storage, "x-amz-date": date, "x-amz-content-sha256": body_hash}
        signed = Signed(self.command, self.location, query, headers, body_hash, date, f"{date[:8]}/us-east-1/s3/aws4_request")
        key = self.server.key
        authorization = f"{ALGORITHM} Credential={key.id}/{signed.scope},SignedHeaders={';'.join(sorted(headers))}"
        authorization += f",Signature={signed.signature(key.secret)}"
        target = f"{self.location}?{query_text(query)}".rstrip("?")
        status, answered, body = self.forward(self.server.storage, target, self.body, {**headers, "authorization": authorization})
        self.answer(status, {name: value for name, value in answered.items() if name != "Date"}, body)

    def answer(self, status: int, headers: Fields, body: bytes) -> None:
        headers = {"Content-Length": str(len(body)), "Date": self.date_time_string(self.server.now()), **headers}
        super().answer(status, headers, b"" if self.command == "HEAD" else body)


class ExpiringStorage(Server):
    """`storage` is HOST:PORT of an S3 server, and `key` a permanent key for it. `accepts` judges the token of either provider.

    A test may change these at any time:
    lifetime_s, accepts: as in the constructor.
    is_provider_down: both providers answer with 503.
    clock_ahead_s: this server's clock differs from the machine's by so much.
    before_s3: is called with each request for S3, before that is judged.

    It may read these:
    asked: the number of requests for credentials. `issued` of them got a session.
    sessions: all that were issued, by the id of their key.
    refusals: the number of refused requests for S3, by error code.
    served: the number of "requests" and of "links" that were passed on.
    """

    def __init__(self, storage: str, key: Key, *, lifetime_s: float, accepts: Callable[[str], bool], host: str = "127.0.0.1") -> None:
        super().__init__(Exchange, host=host)
        self.storage, self.key, self.lifetime_s, self.accepts = storage, key, lifetime_s, accepts
        self.is_provider_down = False
        self.clock_ahead_s = 0.0
        self.before_s3: Callable[[Exchange], None] = lambda _: None
        self.lock = threading.Lock()
        self.asked = 0
        self.sessions: dict[str, Session] = {}
        self.refusals: collections.Counter[str] = collections.Counter()
        self.served: collections.Counter[str] = collections.Counter()
        self.container_url = self.url + CONTAINER_PATH

    @property
    def issued(self) -> int:
        return len(self.sessions)

    def now(self) -> float:
        return time.time() + self.clock_ahead_s

    def end_sessions(self) -> None:
        """Lets all sessions expire now, earlier than their owners were told."""
        with self.lock:
            for session in self.sessions.values():
                session.expires_at = 0

    def issue(self, token: str, name_of_token: str) -> tuple[int, Fields]:
        """Returns the status and the fields of a provider's answer."""
        with self.lock:
            self.asked += 1
        if self.is_provider_down:
            return 503, {"Code": "ServiceUnavailable"}
        if not self.accepts(token):
            return 400, {"Code": "InvalidIdentityToken", "Message": f"cannot accept {quote(token)}"}
        key = Key(f"ASIA{secrets.token_hex(8).upper()}", secrets.token_urlsafe(30))
        session = Session(key, f"{secrets.token_urlsafe(600)}+/=", self.now() + self.lifetime_s)
        with self.lock:
            self.sessions[key.id] = session
        expiration = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(session.expires_at))
        return 200, {"AccessKeyId": key.id, "SecretAccessKey": key.secret, name_of_token: session.token, "Expiration": expiration}

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Clients may give up. Other errors are printed."""
        if not isinstance(sys.exception(), ConnectionError):
            super().handle_error(request, client_address)
