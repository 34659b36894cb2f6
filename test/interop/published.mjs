// `zkp audit` of keys that projects have published on npm: those of real ceremonies pass, and those of Dark Forest, which have
// only a beacon, do not. It downloads several hundred MB, so it is not part of the pipeline.
//
//   scripts/ci interop --published
import { strict as assert } from "node:assert";
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { check, file, runChecks, zkp } from "./tools.mjs";

// Each key is a list of files that belong together.
const KEYS = {
  "@anon-aadhaar/contracts@2.4.3": [["src/Verifier.sol"]],
  "@hermeznetwork/hermezjs@2.0.1": [["withdraw-circuit-files/withdraw_hez4_final.zkey"]],
  "@iden3/contracts@3.4.0": [["lib/groth16-verifiers/Groth16VerifierStateTransition.sol"]],
  "@iden3/js-iden3-auth@1.14.0": [["circuits/authV2/verification_key.json"], ["circuits/authV3/verification_key.json"]],
  "@sismo-core/hydra-s2@1.0.0": [["lib/cjs/hydra-s2.zkey", "lib/cjs/hydra-s2-verification-key.json", "contracts/HydraS2Verifier.sol"]],
  "@unirep/circuits@2.0.0": [["zksnarkBuild/signup.zkey", "zksnarkBuild/signup.vkey.json"], ["zksnarkBuild/reputation.vkey.json"]],
  "@zk-kit/semaphore-artifacts@4.13.0": [["semaphore-1.zkey", "semaphore-1.json", "semaphore-1.wasm"], ["semaphore-20.zkey"]],
  "maci-contracts@2.5.0": [["contracts/gatekeepers/zupass/ZupassGroth16Verifier.sol"]],
};
const UNSAFE = { "@darkforest_eth/snarks@6.7.29": [["init.zkey"]] };

await runChecks("published", async () => {
  for (const [name, keys] of Object.entries({ ...KEYS, ...UNSAFE })) {
    const archive = execFileSync("npm", ["pack", "--silent", name], { cwd: file("."), encoding: "utf8" }).trim();
    execFileSync("tar", ["-xf", archive, ...keys.flat().map((path) => `package/${path}`)], { cwd: file(".") });
    rmSync(file(archive));
    for (const paths of keys) {
      await check(`${name}: ${paths[0]}`, () => {
        const { status, stdout, stderr } = zkp("audit", ...paths.map((path) => file(`package/${path}`)));
        assert.equal(status, name in UNSAFE ? 1 : 0, stdout + stderr);
      });
    }
  }
});
