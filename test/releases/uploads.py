"""Files of two parts that compress well, and the calls that upload them."""

import hashlib
import json
import struct

from harness.api import FORM, form

PART_BYTES = 4 << 20


def padded_witness(witness, size=PART_BYTES):
    """With one more section, which readers ignore."""
    (sections,) = struct.unpack_from("<I", witness, 8)
    return witness[:8] + struct.pack("<I", sections + 1) + witness[12:] + struct.pack("<IQ", 3, size) + bytes(size)


def padded_program(wasm):
    """With a custom section without a name. Its size, 2^22, is in LEB128."""
    return wasm + b"\x00\x80\x80\x80\x02" + bytes(PART_BYTES)


def begin(api, content, **fields):
    """Returns the upload. If this file has an open one, that is it."""
    request = {"size_bytes": len(content), "sha256": hashlib.sha256(content).hexdigest(), **fields}
    return api.call("POST", "/api/v1/uploads", json.dumps(request).encode())


def send(api, upload, content, parts=None):
    """By default, all parts that are missing. Returns the upload's id."""
    for part in upload["missing_parts"] if parts is None else parts:
        piece = content[part * upload["part_bytes"] :][: upload["part_bytes"]]
        api.call("PUT", f"/api/v1/uploads/{upload['upload_id']}/parts/{part}", piece, {"Content-Type": "application/octet-stream"})
    return upload["upload_id"]


def register(api, name, **ids):
    """Registers a circuit from uploads. `ids` has their ids by their kinds."""
    return api.call("PUT", f"/api/v1/circuits/{name}", form(**{f"{kind}_upload": upload.encode() for kind, upload in ids.items()}), FORM)
