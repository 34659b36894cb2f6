// `verify` exits with 0 only if the user's own evidence shows that the results are safe, and otherwise names what is missing.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";

import { sha256, testdata } from "../harness/files.mjs";
import { interop } from "../harness/programs.mjs";
import { Ceremony, Visitor } from "./fixture.mjs";

const snarkjs = interop("snarkjs");

/** Lets `make` contribute to the key of a turn, as a user of snarkjs does. Returns the key that was downloaded, and the hash. */
async function contributeByHand(ceremony, visitor, make) {
  const { file } = await visitor.turn({ name: "Bob" });
  writeFileSync(ceremony.path(file), await visitor.download(file));
  await make(ceremony.path(file), ceremony.path("new.zkey"));
  assert.equal((await visitor.send(readFileSync(ceremony.path("new.zkey")))).status, 200);
  return { key: file, hash: ceremony.entries().at(-1).hash };
}

async function lacks(kinds, ceremony, ...options) {
  const { status, errors, findings } = await ceremony.verify(ceremony.folder, ...options);
  assert.deepEqual([errors, status], [kinds, kinds.length > 0 ? 1 : 0], JSON.stringify(findings));
}

test("each piece of evidence is needed", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const own = Ceremony.OWN_FILES;
  await lacks(["no_receipt", "unfinished"], ceremony, ...own);
  const alice = await ceremony.contribute("Alice");
  await lacks(["unfinished"], ceremony, "--receipt", alice, ...own);
  const bob = new Visitor((await ceremony.invite())[0]);
  const byHand = (...files) => ceremony.ok("zkey", "contribute", ...files);
  const [first, second] = [await contributeByHand(ceremony, bob, byHand), await contributeByHand(ceremony, bob, byHand)];
  await ceremony.finish();

  await lacks([], ceremony, "--receipt", alice, ...own);
  await lacks(["no_receipt", "unknown_circuit", "unknown_powers"], ceremony);
  writeFileSync(ceremony.path("answer.json"), JSON.stringify({ entries: ceremony.entries().slice(2, 4) }));
  for (const path of [ceremony.published("record.jsonl"), ceremony.published("README.md"), "answer.json"]) {
    await lacks(["no_receipt"], ceremony, "--receipt", path, ...own);
  }
  await lacks(["unknown_powers"], ceremony, "--receipt", alice, "--r1cs", testdata("product.r1cs"), "--trust-ptau");
  await lacks(["unknown_circuit"], ceremony, "--receipt", alice, "--ptau", testdata("product.ptau"));
  await lacks(["unused_key"], ceremony, "--receipt", alice, "--zkey", first.key, ...own);

  await lacks([], ceremony, "--receipt", first.hash, second.hash, "--zkey", first.key, second.key, ...own);
  await lacks(["no_input_proof"], ceremony, "--receipt", alice, first.hash, ...own);
  await lacks(["no_input_proof"], ceremony, "--receipt", first.hash, second.hash, "--zkey", first.key, ...own);
  await lacks(["not_contributed"], ceremony, "--receipt", first.hash, "--zkey", first.key, ...own);

  const { url, entries } = JSON.parse(readFileSync(alice, "utf8"));
  const sent = ["ab".repeat(64)];
  const receiptOf = (content) => (writeFileSync(ceremony.path("other.json"), JSON.stringify({ url, ...content })), "other.json");
  await lacks([], ceremony, "--receipt", receiptOf({ entries, sent }), ...own);
  await lacks(["not_contributed"], ceremony, "--receipt", alice, receiptOf({ entries: entries.slice(0, -1), sent }), ...own);
  await lacks(["not_contributed"], ceremony, "--receipt", alice, receiptOf({ entries: entries.slice(0, 1) }), ...own);

  const report = await ceremony.verify(ceremony.url, "--receipt", alice, ...own);
  const text = await ceremony.ok("ceremony", "verify", ceremony.url, "--receipt", alice, ...own);
  for (const name of ["vote_final.zkey", "tally_verifier.sol", "tally_verification_key.json", "vote.r1cs", "powers.ptau"]) {
    const hash = sha256(readFileSync(ceremony.published(name)));
    assert.equal(report.sha256[name], hash);
    assert.ok(text.includes(`\n${hash}  ${name}\n`));
  }
});

test("a weak contribution protects nothing, and spoils nothing", async (t) => {
  const ceremony = await Ceremony.of(t);
  const weak = await contributeByHand(ceremony, new Visitor((await ceremony.invite())[0]), async (from, to) => {
    const curve = await snarkjs.curves.getCurveFromName("bn128");
    t.after(() => curve.terminate());
    curve.Fr.fromRng = () => curve.Fr.e(5000011);
    await snarkjs.zKey.contribute(from, to, "", "text");
  });
  const [alice] = [await ceremony.contribute("Alice"), await ceremony.contribute("Carol")];
  await ceremony.finish();
  const { status, findings } = await ceremony.verify(ceremony.folder, "--receipt", alice, ...Ceremony.OWN_FILES);
  const ofKey = findings.filter(({ file }) => file === "vote_final.zkey");
  assert.deepEqual([status, ofKey.map(({ severity, kind }) => `${severity} ${kind}`)], [0, ["note weak_contribution"]]);
  await lacks(["not_contributed"], ceremony, "--receipt", weak.hash, "--zkey", weak.key, ...Ceremony.OWN_FILES);
});
