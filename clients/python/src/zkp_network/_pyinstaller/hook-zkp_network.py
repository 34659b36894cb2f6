"""Makes PyInstaller pack the prover, which no import names."""

from zkp_network._library import LIBRARY

binaries = [(str(LIBRARY), "zkp_network")]
