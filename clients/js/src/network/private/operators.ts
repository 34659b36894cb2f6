import { ZkpError } from "../../base/errors.js";
import { jsonOf } from "../../formats/artifact.js";

export interface Operator {
  name: string;
  /** Of its gateway. */
  url: string;
  /** Its X25519 public key in base64. */
  inputs_key: string;
  /** The certificate, in PEM, of whoever signs its receipts. */
  receipts_ca?: string;
}

/** Paths or, in browsers, URLs of a circuit's files. */
export interface PrivateCircuit {
  wasm: string;
  r1cs: string;
  /** The SHA-256 of the proving key: `sha256:...`. */
  zkey: string;
  verification_key: string;
}

/** The content of operators.json. */
export interface Operators {
  /** Three that are independent of each other. Two of them together can read the inputs. */
  operators: Operator[];
  circuits: Record<string, PrivateCircuit>;
}

const invalid = (message: string) => new ZkpError("invalid_argument", message);

function checkOperators(operators: Operator[] = []): void {
  if (operators.length !== 3) throw invalid(`there are ${operators.length} operators, want 3`);
  for (const property of ["name", "url", "inputs_key"] as const) {
    if (new Set(operators.map((operator) => operator[property])).size < 3) {
      throw invalid(`two operators have the same ${property}: they could read the inputs`);
    }
  }
  for (const { name, inputs_key } of operators) {
    if (!/^[A-Za-z0-9+/]{43}=$/.test(inputs_key)) throw invalid(`the inputs_key of ${name} must be 32 bytes in base64`);
  }
}

/** Returns the operators, and the circuit with paths that can be opened. `config` is operators.json or its content. */
export async function readConfig(config: string | Operators, name: string): Promise<[Operator[], PrivateCircuit]> {
  const isFile = typeof config === "string";
  const { operators, circuits }: Operators = isFile ? await jsonOf<Operators>(config) : config;
  checkOperators(operators);
  const circuit = circuits?.[name];
  if (!circuit) throw invalid(`the configuration has no circuit '${name}'`);
  if (!/^sha256:[0-9a-f]{64}$/.test(circuit.zkey)) throw invalid(`the zkey of '${name}' must be sha256:...`);

  // Paths in the file are relative to it.
  const folder = isFile ? config.replace(/[?#].*/, "").replace(/[^/\\]*$/, "") : "";
  const locate = (path: string) => (/^([a-z]+:|[/\\])/i.test(path) ? path : folder + path);
  const { wasm, r1cs, zkey, verification_key } = circuit;
  return [operators, { wasm: locate(wasm), r1cs: locate(r1cs), zkey, verification_key: locate(verification_key) }];
}
