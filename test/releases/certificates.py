"""Certificates last at most ten years, and the stored data of a release must open for longer."""

import re
import ssl
import subprocess

SEQUENCE, BIT_STRING = 0x30, 0x03
VALIDITY = re.compile(rb"(\x30\x1e\x17\x0d\d{12}Z\x17\x0d)\d\d")


def encode(tag, content):
    """DER, for less than 64 KiB."""
    size = len(content)
    return bytes([tag, *([size] if size < 128 else [0x81, size] if size < 256 else [0x82, *size.to_bytes(2)])]) + content


def prolong_certificates(folder):
    """Each certificate below the folder of a CA now ends in 2049. Only its signature changes with that."""
    for file in folder.rglob("*.crt"):
        certificate = ssl.PEM_cert_to_DER_cert(file.read_text())
        # The certificate and its signed part each begin with four bytes, of which the last two are the size.
        end = 8 + int.from_bytes(certificate[6:8])
        signed, algorithm = VALIDITY.sub(rb"\g<1>49", certificate[4:end]), certificate[end : end + 2 + certificate[end + 1]]
        sign = ["openssl", "dgst", "-sha256", "-sign", folder / "ca.key"]
        signature = subprocess.run(sign, input=signed, stdout=subprocess.PIPE, check=True).stdout
        file.write_text(ssl.DER_cert_to_PEM_cert(encode(SEQUENCE, signed + algorithm + encode(BIT_STRING, b"\0" + signature))))
