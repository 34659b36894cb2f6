"""Nothing that a release has offered goes away, and no released migration changes."""

import unittest

import surface
from harness import TOP
from surface import RELEASES


class Surface(unittest.TestCase):
    def expect_kept(self, part, releases=RELEASES, but=()):
        released = surface.recorded(part, releases)
        self.assertTrue(released)
        gone = released - set(part(TOP)) - set(but)
        if gone:
            self.fail("released, but gone or changed:\n" + "\n".join(sorted(gone)))

    def test_commands(self):
        self.expect_kept(surface.commands)

    def test_routes(self):
        self.expect_kept(surface.routes)

    def test_exports(self):
        self.expect_kept(surface.exports)

    def test_circuits(self):
        self.expect_kept(surface.circuits)

    def test_messages(self):
        protocol_1 = ["string circuit_id = 2", "string zkey_digest = 3", "bytes inputs = 4"]
        self.expect_kept(surface.messages, but=[f"message Assign: {field}" for field in protocol_1])

    def test_migrations(self):
        # Databases with those of release 1 are converted.
        self.expect_kept(surface.migrations, RELEASES[1:])
