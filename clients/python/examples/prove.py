"""Usage: prove.py INPUT WASM ZKEY. Prints the proof, and on standard error the public signals."""

import json
import sys
from pathlib import Path

import zkp_network

if len(sys.argv) != 4:
    sys.exit(__doc__)
try:
    result = zkp_network.full_prove(Path(sys.argv[1]), sys.argv[2], sys.argv[3])
except zkp_network.ZkpError as error:
    sys.exit(f"prove: {error}")
print(json.dumps(result.proof))
print("public signals:", json.dumps(result.public_signals), file=sys.stderr)
