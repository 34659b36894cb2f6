"""Sends files in parts. The gateway knows an open upload by the file's SHA-256, so a repeated call sends only what is missing."""

import hashlib
import os
from collections.abc import Callable
from typing import Any

from ._errors import ZkpError
from ._gateway import Gateway
from ._stop import Stop
from ._values import File, Progress, read, unreadable

# Calls with the same file share an upload, and in each round only one of them gets it.
_ROUNDS = 64
_HASHED_AT_ONCE = 1 << 20


class _Reader:
    """Reads parts of a file. What cannot be read twice, such as a pipe, is kept in memory."""

    def __init__(self, file: File, kind: str) -> None:
        self._subject = "wtns" if kind == "witness" else kind
        self._file = file if isinstance(file, (str, os.PathLike)) and os.path.isfile(file) else read(file, self._subject)

    def read(self, offset: int, limit: int) -> bytes:
        if isinstance(self._file, bytes):
            return self._file[offset : offset + limit]
        try:
            with open(self._file, "rb") as content:
                content.seek(offset)
                return content.read(limit)
        except OSError as error:
            raise unreadable(error, self._subject) from error


class Uploads:
    """The files of one call, by their kinds. `circuit` is only for a witness."""

    def __init__(self, gateway: Gateway, circuit: str | None, on_progress: Progress | None, stop: Stop) -> None:
        self._gateway, self._circuit, self._on_progress, self._stop = gateway, circuit, on_progress, stop
        self._ids: dict[str, str] = {}

    def send(self, files: dict[str, File], use: Callable[[dict[str, str]], dict[str, Any]]) -> dict[str, Any]:
        """Uploads the files, and returns the result of `use`, which gets the ids of the uploads."""
        readers = {kind: _Reader(file, kind) for kind, file in files.items()}
        try:
            for _ in range(_ROUNDS - 1):
                try:
                    return use(self._send_files(readers))
                except ZkpError as error:
                    if error.reason != "upload_lost":
                        raise
            return use(self._send_files(readers))
        except BaseException:
            # A later call can continue with the files of a circuit, but a witness is secret.
            if "witness" in self._ids:
                self._gateway.discard(f"/uploads/{self._ids['witness']}")
            raise

    def _send_files(self, readers: dict[str, _Reader]) -> dict[str, str]:
        for kind, reader in readers.items():
            self._send_file(kind, reader)
        return self._ids

    def _send_file(self, kind: str, reader: _Reader) -> None:
        digest, size = hashlib.sha256(), 0
        while block := reader.read(size, _HASHED_AT_ONCE):
            self._stop.check()
            digest.update(block)
            size += len(block)
        request = {"kind": kind, "size_bytes": size, "sha256": digest.hexdigest()}
        if self._circuit is not None:
            request["circuit_type"] = self._circuit
        upload = self._gateway.call("POST", "/uploads", "upload_id", self._stop, json=request)
        self._ids[kind] = upload["upload_id"]
        for sent, number in enumerate(upload["missing_parts"], 1):
            part = reader.read(number * upload["part_bytes"], upload["part_bytes"])
            path, headers = f"/uploads/{upload['upload_id']}/parts/{number}", {"Content-Type": "application/octet-stream"}
            self._gateway.call("PUT", path, "upload_id", self._stop, data=part, headers=headers)
            if self._on_progress:
                self._on_progress("upload", sent / len(upload["missing_parts"]))
