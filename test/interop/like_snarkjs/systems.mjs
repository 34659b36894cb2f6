// PLONK and FFLONK work wherever Groth16 does.
import { strict as assert } from "node:assert";
import * as snarkjs from "snarkjs";
import { R, testdata } from "../../harness/files.mjs";
import { respelled } from "../spelled.mjs";
import { check } from "../tools.mjs";
import { inEach, product } from "./places.mjs";

const INPUTS = { x: 3, y: 5 };

/** `keys` has one of each system. `nowhere` has no prover. */
export async function checkSystems(provers, nowhere, keys) {
  const statements = {};
  for (const system of ["plonk", "fflonk"]) {
    const key = await snarkjs.zKey.exportVerificationKey(keys[system]);
    await check(`${system}: proofs in all places`, () =>
      inEach(provers, async (zkp) => {
        const full = await zkp[system].fullProve(INPUTS, product.wasm, keys[system]);
        assert.deepEqual(full.publicSignals, ["48"]);
        for (const { proof, publicSignals } of [full, await zkp[system].prove(keys[system], testdata("product.wtns"))]) {
          assert.equal(await snarkjs[system].verify(key, publicSignals, proof), true);
        }
        statements[system] = [key, full.publicSignals, full.proof];
      }),
    );
  }

  const { server, ...verifiers } = provers;
  await check("plonk and fflonk: the addon and WebAssembly have the same verdicts", () =>
    inEach(verifiers, async (zkp) => {
      for (const [system, [key, signals, proof]] of Object.entries(statements)) {
        const { verify } = zkp[system];
        for (const spell of [BigInt, (digits) => `0x${BigInt(digits).toString(16)}`, (digits) => ({ toString: () => digits })]) {
          assert.equal(await verify(...respelled([key, signals, proof], spell), null, { lenient: true }), true);
        }
        for (const others of [[], [48, 0], [49], [48n + R], [null], undefined]) assert.equal(await verify(key, others, proof), false);
        const ofOtherSystem = statements[system === "plonk" ? "fflonk" : "plonk"][2];
        for (const other of [null, {}, ofOtherSystem]) assert.equal(await verify(key, signals, other), false);
        await assert.rejects(verify({ ...key, X_2: undefined }, signals, proof), /the verification key.*X_2/);
      }
    }),
  );
  await check("plonk: without the addon and WebAssembly, the error says what is missing", () =>
    nowhere.use(({ plonk }) => assert.rejects(plonk.verify(...statements.plonk), { code: "no_prover", message: /@zkp-network/ })),
  );

  await check("a key of another system is refused, with the name of its functions", () =>
    inEach({ ...verifiers, server }, async (zkp) => {
      for (const [system, other] of [
        ["groth16", "plonk"],
        ["plonk", "fflonk"],
        ["fflonk", "groth16"],
      ]) {
        const error = { code: "invalid_argument", message: RegExp(`use the functions of ${other}$`) };
        await assert.rejects(zkp[system].fullProve(INPUTS, product.wasm, keys[other]), error);
        await assert.rejects(zkp[system].prove(keys[other], testdata("product.wtns")), error);
        await assert.rejects(zkp[system].verify(await zkp.zKey.exportVerificationKey(keys[other]), [], {}), error);
      }
    }),
  );
}
