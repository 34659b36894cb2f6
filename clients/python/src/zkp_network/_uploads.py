"""Sends files in parts. The gateway knows an open upload by the file's SHA-256, so a repeated call sends only what is missing."""

from __future__ import annotations

import contextlib
import hashlib
import io
import os
import threading
from collections.abc import Iterator
from typing import Any, BinaryIO, Callable

from ._errors import ZkpError
from ._gateway import Gateway
from ._values import File, Progress, unreadable

# Calls with the same file share an upload, and in each round only one of them gets it.
_MAX_ROUNDS = 64


@contextlib.contextmanager
def _opened(file: File, kind: str) -> Iterator[BinaryIO]:
    if not isinstance(file, (str, os.PathLike)):
        yield io.BytesIO(file)
        return
    try:
        with open(file, "rb") as content:
            yield content if content.seekable() else io.BytesIO(content.read())
    except OSError as error:
        raise unreadable(error, "wtns" if kind == "witness" else kind) from error


class Uploads:
    """The files of one call, by their kinds. `circuit` is only for a witness."""

    def __init__(self, gateway: Gateway, circuit: str | None, on_progress: Progress | None, cancel: threading.Event) -> None:
        self._gateway, self._circuit, self._on_progress, self._cancel = gateway, circuit, on_progress, cancel
        self._ids: dict[str, str] = {}

    def send(self, files: dict[str, File], use: Callable[[dict[str, str]], dict[str, Any]]) -> dict[str, Any]:
        """Uploads the files, and returns what `use` makes of the ids of their uploads."""
        try:
            for _ in range(_MAX_ROUNDS - 1):
                try:
                    return use(self._send_files(files))
                except ZkpError as error:
                    if error.reason != "upload_lost":
                        raise
            return use(self._send_files(files))
        except BaseException:
            # A later call can continue with the files of a circuit, but a witness is secret.
            if "witness" in self._ids:
                self._gateway.discard(f"/uploads/{self._ids['witness']}")
            raise

    def _send_files(self, files: dict[str, File]) -> dict[str, str]:
        for kind, file in files.items():
            with _opened(file, kind) as content:
                self._send_file(kind, content)
        return self._ids

    def _send_file(self, kind: str, content: BinaryIO) -> None:
        digest = hashlib.sha256()
        while block := content.read(1 << 20):
            digest.update(block)
        request = {"kind": kind, "size_bytes": content.tell(), "sha256": digest.hexdigest()}
        if self._circuit is not None:
            request["circuit_type"] = self._circuit
        upload = self._gateway.call("POST", "/uploads", "upload_id", self._cancel, json=request)
        self._ids[kind] = upload["upload_id"]
        for sent, number in enumerate(upload["missing_parts"], 1):
            content.seek(number * upload["part_bytes"])
            path, headers = f"/uploads/{upload['upload_id']}/parts/{number}", {"Content-Type": "application/octet-stream"}
            try:
                self._gateway.call("PUT", path, "upload_id", self._cancel, data=content.read(upload["part_bytes"]), headers=headers)
            except ZkpError as error:
                if error.status == 404:  # Another call has used the upload.
                    error.reason = "upload_lost"
                raise
            if self._on_progress:
                self._on_progress("upload", sent / len(upload["missing_parts"]))
