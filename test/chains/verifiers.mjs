// The recipes of docs/guides/verifiers.md#other-chains, in the verifiers of their chains. Each function here takes the result of `zkp export`
// and its folder, and returns whether the verifier accepts the proof.
import { strict as assert } from "node:assert";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { Address, beginCell, Cell } from "@ton/core";
import { Blockchain, createShardAccount } from "@ton/sandbox";
import { runTolkCompiler } from "@ton/tolk-js";
import { top } from "../harness/files.mjs";

const work = join(top, "build/chains");
const guide = readFileSync(join(top, "docs/guides/verifiers.md"), "utf8");

/** The block of the guide whose first line has this name. */
const recipe = (name) => guide.split(`\n// ${name}\n`)[1].split("```")[0];

export function buildRustVerifiers() {
  const cwd = join(work, "verifiers");
  cpSync(join(top, "test/chains/verifiers"), cwd, { recursive: true });
  for (const name of ["arkworks.rs", "solana.rs"]) writeFileSync(join(cwd, "src", name), recipe(name));
  const overBls = recipe("stellar.rs").replaceAll("bn254", "bls12_381").replaceAll("Bn254", "Bls12381").replace("= 64", "= 96");
  writeFileSync(join(cwd, "src/stellar_bn254.rs"), recipe("stellar.rs"));
  writeFileSync(join(cwd, "src/stellar_bls12381.rs"), overBls);
  for (const args of [["fmt", "--check"], ["clippy", "--", "--deny=warnings"], ["build"]]) execFileSync("cargo", args, { cwd });
}

const inRust = (verifier) => (exported, folder) =>
  JSON.parse(execFileSync(join(work, "verifiers/target/debug/verifiers"), [verifier, exported.curve, folder]));
export const [solana, arkworks, sui, stellar, zkverify] = ["solana", "arkworks", "sui", "stellar", "zkverify"].map(inRust);

/** Aptos reads the pieces one by one with arkworks. So they must be what arkworks has read from the whole. */
export function aptos(exported, folder) {
  const { verification_key: key, proof, public_signals: signals } = exported;
  const length = Buffer.from(BigUint64Array.of(BigInt(key.ic.length)).buffer).toString("hex");
  const pieces = { verification_key: [key.alpha, key.beta, key.gamma, key.delta, length, ...key.ic], proof: [proof.a, proof.b, proof.c] };
  for (const [name, part] of Object.entries({ ...pieces, public: signals.values })) {
    writeFileSync(join(folder, `${name}.bin`), part.join(""), "hex");
  }
  return arkworks(exported, folder);
}

export async function ton({ verification_key: key, proof, public_signals: signals }) {
  const contract = `${recipe("groth16.tolk")}
    fun onInternalMessage() {}
    get fun check(key: Key, a: slice, b: slice, c: slice, signal: int): bool { return verify(key, a, b, c, signal); }`;
  const compiled = await runTolkCompiler({ entrypointFileName: "contract.tolk", fsReadCallback: () => contract });
  assert.equal(compiled.status, "ok", compiled.message);
  const [chain, address] = [await Blockchain.create(), new Address(0, Buffer.alloc(32, 1))];
  const account = { address, code: Cell.fromBase64(compiled.codeBoc64), data: new Cell(), balance: 10n ** 9n };
  await chain.setShardAccount(address, createShardAccount(account));
  const points = [key.alpha, key.beta, key.gamma, key.delta, ...key.ic, proof.a, proof.b, proof.c];
  const slices = points.map((hex) => ({ type: "slice", cell: beginCell().storeBuffer(Buffer.from(hex, "hex")).endCell() }));
  const { stackReader } = await chain.runGetMethod(address, "check", [...slices, { type: "int", value: BigInt(`0x${signals.bytes}`) }]);
  return stackReader.readBoolean();
}

export function cardano({ verification_key: key, proof, public_signals: signals }, folder) {
  const bytes = (...points) => points.map((hex) => `#"${hex}"`).join(", ");
  const call = `verify(Key(${bytes(key.alpha, key.beta, key.gamma, key.delta)}, [${bytes(...key.ic)}]),
    ${bytes(proof.a, proof.b, proof.c)}, [${signals.values.map((hex) => `0x${hex}`)}])`;
  mkdirSync(join(folder, "lib"), { recursive: true });
  writeFileSync(join(folder, "aiken.toml"), 'name = "zkp/recipe"\nversion = "0.0.0"\nplutus = "v3"\n');
  writeFileSync(join(folder, "lib/groth16.ak"), `${recipe("groth16.ak")}\ntest accepts() { ${call} }\n`);
  const { stdout, stderr } = spawnSync(join(work, "aiken/bin/aiken"), ["check"], { cwd: folder, encoding: "utf8" });
  assert.ok(stdout.includes('"summary"'), stdout + stderr);
  return JSON.parse(stdout).summary.passed === 1;
}
