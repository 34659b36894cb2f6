// A dishonest coordinator, which has its signing key and can rewrite its whole folder. `verify` must name each fraud.
import { strict as assert } from "node:assert";
import { createPrivateKey, sign } from "node:crypto";
import { copyFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";

import { sectionsOf, sha256, testdata, withSections } from "../harness/files.mjs";
import { BEACON, Ceremony, startProxy, Visitor } from "./fixture.mjs";

const digestOf = (path) => ({ sha256: sha256(readFileSync(path)), bytes: readFileSync(path).length });
const sorted = (value) =>
  JSON.stringify(value, (_, item) =>
    item?.constructor === Object ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1))) : item,
  );
const writeRecord = (ceremony, entries) =>
  writeFileSync(ceremony.published("record.jsonl"), entries.map((entry) => `${JSON.stringify(entry)}\n`).join(""));

/** Lets `change` edit the entries, and then numbers, chains and signs them again. */
function rewrite(ceremony, change) {
  const der = Buffer.concat([
    Buffer.from("302e020100300506032b657004220420", "hex"),
    readFileSync(`${ceremony.folder}/private/signing-key`),
  ]);
  const key = createPrivateKey({ key: der, format: "der", type: "pkcs8" });
  const entries = ceremony.entries();
  change(entries);
  let previous;
  for (const [index, entry] of entries.entries()) {
    const text = sorted({ ...entry, number: index + 1, previous, signature: undefined });
    entries[index] = { ...JSON.parse(text), signature: sign(null, Buffer.from(text), key).toString("hex") };
    previous = sha256(text);
  }
  writeRecord(ceremony, entries);
}

function copyOf(t, ceremony) {
  const copy = new Ceremony(t);
  cpSync(ceremony.folder, copy.folder, { recursive: true, filter: (path) => !path.endsWith(".unfinished") });
  return copy;
}

async function names(kinds, ceremony, ...options) {
  const { status, errors, faults, findings } = await ceremony.verify(ceremony.folder, ...options);
  assert.deepEqual([faults, status], [kinds, errors.length > 0 ? 1 : 0], JSON.stringify(findings));
}

test("frauds in a ceremony with three contributions", async (t) => {
  const begun = await Ceremony.of(t);
  const alice = await begun.contribute("Alice");
  const afterAlice = copyOf(t, begun);
  const [bob, carol] = [await begun.contribute("Bob"), await begun.contribute("Carol")];
  const running = copyOf(t, begun);
  await begun.finish();
  const fraud = (name, base, body) => t.test(name, (inner) => body(copyOf(inner, base)));
  // This circuit has another coefficient, and the same sizes.
  const other = readFileSync(testdata("product.r1cs"));
  other[other.indexOf(Buffer.from(`01${"00".repeat(31)}`, "hex"))] = 2;
  writeFileSync(begun.path("other.r1cs"), other);
  await begun.ok("groth16", "setup", "other.r1cs", testdata("product.ptau"), "other.zkey");

  await fraud("none, if the record is only signed again", begun, async (ceremony) => {
    rewrite(ceremony, () => {});
    await names([], ceremony, "--receipt", alice, bob, carol, begun.published("record.jsonl"));
  });
  await fraud("another circuit", begun, async (ceremony) => {
    await names(["wrong_circuit"], ceremony, "--r1cs", begun.path("other.r1cs"));
    copyFileSync(begun.path("other.r1cs"), ceremony.published("vote.r1cs"));
    await names(["wrong_circuit"], ceremony);
    rewrite(ceremony, ([first]) => (first.circuits[0].r1cs = digestOf(ceremony.published("vote.r1cs"))));
    await names(["wrong_first_key"], ceremony);
    await names(["two_histories", "wrong_circuit", "wrong_first_key"], ceremony, "--receipt", alice);
  });
  await fraud("another first key", running, async (ceremony) => {
    copyFileSync(begun.path("other.zkey"), ceremony.published("vote_0000.zkey"));
    await names(["wrong_first_key"], ceremony);
    rewrite(ceremony, ([first]) => (first.circuits[0].first = digestOf(begun.path("other.zkey"))));
    await names(["wrong_first_key"], ceremony);
    await ceremony.ok("zkey", "contribute", begun.path("other.zkey"), ceremony.published("vote_0003.zkey"));
    await names(["wrong_circuit"], ceremony);
  });
  await fraud("other powers", begun, async (ceremony) => {
    await names(["wrong_powers"], ceremony, "--ptau", testdata("beacon.ptau"));
    rmSync(ceremony.published("powers.ptau"));
    await names(["missing_file"], ceremony);
  });
  await fraud("a contribution is dropped from the record, or from the key", running, async (ceremony) => {
    writeRecord(
      ceremony,
      running.entries().filter(({ name }) => name !== "Bob"),
    );
    await names(["dropped_contribution"], ceremony);
    writeRecord(ceremony, running.entries());
    copyFileSync(afterAlice.published("vote_0001.zkey"), ceremony.published("vote_0003.zkey"));
    await names(["dropped_contribution"], ceremony);
  });
  await fraud("the last contributions are dropped from both", afterAlice, async (ceremony) => {
    await names([], ceremony, "--receipt", alice);
    await names(["dropped_contribution"], ceremony, "--receipt", bob);
    await names(["dropped_contribution"], ceremony, "--receipt", running.entries().at(-1).hash);
  });
  await fraud("reordered contributions", running, async (ceremony) => {
    writeRecord(
      ceremony,
      [0, 1, 2, 4, 3].map((index) => running.entries()[index]),
    );
    await names(["reordered_contribution"], ceremony);
    rewrite(ceremony, (entries) => entries.slice(2).forEach((entry, index) => (entry.position = index + 1)));
    await names(["reordered_contribution"], ceremony);
    await names(["reordered_contribution", "two_histories"], ceremony, "--receipt", bob);
  });
  await fraud("two histories", afterAlice, async (ceremony) => {
    await ceremony.serve();
    const dave = await ceremony.contribute("Dave");
    await names([], ceremony, "--receipt", dave);
    await names(["dropped_contribution", "two_histories"], ceremony, "--receipt", bob);
    await names(["dropped_contribution", "two_histories"], begun, "--receipt", ceremony.published("record.jsonl"));
  });
  await fraud("a receipt whose number lies beyond the end of the record", begun, async (ceremony) => {
    rewrite(ceremony, (entries) => entries.splice(2, 0, ...Array(10).fill(entries[1])));
    writeFileSync(ceremony.path("late.json"), JSON.stringify({ entries: [ceremony.entries()[12]] }));
    await names(["two_histories"], begun, "--receipt", ceremony.path("late.json"));
  });
  await fraud("a changed name", begun, async (ceremony) => {
    writeRecord(
      ceremony,
      begun.entries().map((entry) => (entry.name === "Bob" ? { ...entry, name: "Vitalik" } : entry)),
    );
    await names(["broken_record"], ceremony);
  });
  await fraud("a key with another beacon than the record has", begun, async (ceremony) => {
    await ceremony.ok("zkey", "beacon", ceremony.published("vote_0003.zkey"), ceremony.published("vote_final.zkey"), "ff", "10");
    await names(["wrong_beacon"], ceremony);
  });
  await fraud("a value that is not the announced one, and a changed announcement", begun, async (ceremony) => {
    await names(["wrong_beacon"], ceremony, "--beacon", "ff");
    rewrite(ceremony, (entries) => (entries[1].beacon = "the hash of block 999999"));
    await names(["two_histories", "wrong_beacon"], ceremony, "--receipt", carol);
    rewrite(ceremony, (entries) => entries.splice(4, 0, ...entries.splice(1, 1)));
    assert.ok((await ceremony.verify()).warnings.includes("unannounced_beacon"));
  });
  await fraud("a round of drand that is not the announced one", running, async (ceremony) => {
    // The League of Entropy has published this signature of round 1000, so the record must seem to be from before that.
    const signature = "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";
    const announce = (round) => (entries) => {
      Object.assign(entries[1], { beacon: `round ${round} of drand's quicknet`, drand_round: round, ends: "2023-08-23T15:30:00.000Z" });
      for (const entry of entries) entry.time = "2023-08-23T15:00:00.000Z";
    };
    rewrite(ceremony, announce(1000));
    await ceremony.ok("ceremony", "finish", ceremony.folder, "--beacon", signature);
    assert.equal(ceremony.entries().at(-1).beacon, "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd");
    assert.ok((await ceremony.verify()).checked.includes("The beacon is round 1000 of drand's quicknet, as announced."));
    rewrite(ceremony, announce(1001));
    await names(["wrong_beacon"], ceremony);
    rewrite(ceremony, (entries) => (announce(1000)(entries), (entries[4].time = "2023-08-23T16:00:00.000Z")));
    await names(["wrong_beacon"], ceremony);
  });
  await fraud("an end that had passed, or that is moved after it has passed", begun, async (ceremony) => {
    const [early, late] = ["2020-01-01T00:00:00.000Z", "2020-01-02T00:00:00.000Z"];
    rewrite(ceremony, (entries) => entries.splice(1, 0, { ...entries[1], time: late, ends: early }));
    await names(["wrong_beacon"], ceremony);
    rewrite(ceremony, (entries) => Object.assign(entries[1], { time: early, ends: late }));
    assert.ok((await ceremony.verify()).warnings.includes("unannounced_beacon"));
    writeFileSync(ceremony.path("signed.json"), JSON.stringify({ entries: [ceremony.entries()[5]] }));
    const warns = async (receipt) => (await ceremony.verify(ceremony.folder, "--receipt", receipt)).warnings.includes("unannounced_beacon");
    assert.deepEqual([await warns(ceremony.entries()[5].hash), await warns("signed.json")], [true, false]);
  });
  await fraud("a further result, which nobody would check", begun, async (ceremony) => {
    rewrite(ceremony, (entries) => (entries.at(-1).files["Verifier.sol"] = digestOf(testdata("product.r1cs"))));
    await names(["broken_record"], ceremony);
  });
  await fraud("an input proof is left out, and its contributor gets no answer", running, async (ceremony) => {
    const { hash } = running.entries()[4];
    writeFileSync(ceremony.path("sent.json"), JSON.stringify({ entries: running.entries().slice(0, 2), sent: [hash] }));
    await names([], ceremony, "--receipt", "sent.json");
    rewrite(ceremony, (entries) => delete entries[4].delta_g2);
    await names(["wrong_input"], ceremony, "--receipt", "sent.json");
    const fails = async (...options) => (await ceremony.verify(ceremony.folder, ...options)).errors.includes("no_input_proof");
    assert.equal(await fails("--receipt", ceremony.published("record.jsonl")), false);
    assert.equal(await fails("--receipt", hash), true);
    assert.equal(await fails("--receipt", hash, "--zkey", afterAlice.published("vote_0001.zkey")), true);
  });
  await fraud("circuits with each other's names", begun, async (ceremony) => {
    const swapped = new Ceremony(t);
    await swapped.init("--ptau", testdata("product.ptau"), `product=${begun.path("other.r1cs")}`, `other=${testdata("product.r1cs")}`);
    await names([], ceremony, "--r1cs", testdata("product.r1cs"));
    await names(["wrong_circuit"], swapped, "--r1cs", testdata("product.r1cs"));
  });
  await fraud("a contract with other code, and a verification key with another pairing", begun, async (ceremony) => {
    const edit = (name, change) => {
      writeFileSync(ceremony.published(name), change(readFileSync(ceremony.published(name), "utf8")));
      rewrite(ceremony, (entries) => (entries.at(-1).files[name] = digestOf(ceremony.published(name))));
    };
    edit("vote_verifier.sol", (text) => text.replace("return valid;", "return true;"));
    await names(["unknown_code"], ceremony, "--receipt", alice, ...Ceremony.OWN_FILES);
    edit("vote_verification_key.json", (text) => text.replace(/("vk_alphabeta_12"[^"]*")\d+/, (_, before) => `${before}7`));
    await names(["unknown_code", "wrong_member"], ceremony);
  });
  await fraud("a contract for another key", begun, async (ceremony) => {
    await ceremony.ok("zkey", "export", "solidityverifier", testdata("product.zkey"), ceremony.published("vote_verifier.sol"));
    rewrite(ceremony, (entries) => (entries.at(-1).files["vote_verifier.sol"] = digestOf(ceremony.published("vote_verifier.sol"))));
    assert.ok((await ceremony.verify()).errors.includes("mismatch"));
  });
});

// A wire that no constraint uses has infinity in C. The coordinator puts a point of IC there, and takes it out of the response.
test("a coordinator that has a contributor divide a point of its choice", async (t) => {
  const ceremony = new Ceremony(t);
  const sections = sectionsOf(readFileSync(testdata("product.r1cs")));
  const wires = sections.get(1).readUInt32LE(36) + 1;
  sections.get(1).writeUInt32LE(wires, 36);
  sections.set(3, Buffer.concat([sections.get(3), Buffer.alloc(8)]));
  writeFileSync(ceremony.path("vote.r1cs"), withSections("r1cs", 1, [...sections]));
  await ceremony.init("--ptau", testdata("product.ptau"), "vote.r1cs");
  const unusedIn = (key) => sectionsOf(key).get(8).subarray(-64);
  const honest = readFileSync(ceremony.published("vote_0000.zkey"));
  const planted = Buffer.from(honest);
  assert.deepEqual(unusedIn(planted), Buffer.alloc(64));
  unusedIn(planted).set(sectionsOf(honest).get(3).subarray(-64));
  const useFirstKey = (bytes) => {
    writeFileSync(ceremony.published("vote_0000.zkey"), bytes);
    rewrite(ceremony, ([{ circuits }]) => (circuits[0].first = digestOf(ceremony.published("vote_0000.zkey"))));
  };
  useFirstKey(planted);
  await ceremony.serve();
  await ceremony.contribute("Alice");
  await ceremony.kill();
  useFirstKey(honest);
  const key = readFileSync(ceremony.published("vote_0001.zkey"));
  assert.notDeepEqual(unusedIn(key), Buffer.alloc(64));
  unusedIn(key).fill(0);
  writeFileSync(ceremony.published("vote_0001.zkey"), key);
  rewrite(ceremony, (entries) => (entries[2].file = digestOf(ceremony.published("vote_0001.zkey"))));

  await ceremony.ok("zkey", "verify", "vote.r1cs", testdata("product.ptau"), ceremony.published("vote_0001.zkey"));
  await names(["wrong_input"], ceremony);
  await ceremony.fails(/audit has found errors/, "ceremony", "finish", ceremony.folder, "--beacon", BEACON);
  rewrite(ceremony, (entries) => delete entries[2].delta_g2);
  assert.ok((await ceremony.verify(ceremony.folder, "--receipt", ceremony.entries()[2].hash)).errors.includes("no_input_proof"));
  writeFileSync(ceremony.path("downloaded.zkey"), planted);
  await names(["wrong_input"], ceremony, "--zkey", "downloaded.zkey");
});

test("zkp believes no answer that the coordinator has not signed", async (t) => {
  const ceremony = await Ceremony.of(t);
  const url = await startProxy(t, ceremony, async ({ method }, response, forward) => {
    if (method !== "PUT") return false;
    const answer = await forward();
    return response.writeHead(answer.statusCode).end((await buffer(answer)).toString().replaceAll("Alice", "Eve"));
  });
  const [link] = await ceremony.invite();
  await ceremony.fails(/lacks its signature/, "ceremony", "contribute", link.replace(ceremony.url, url), "--name", "Alice");
  assert.equal((await new Visitor(link).ask()).state, "done");
  // The file of the receipt has kept the hash, so the next run knows that the contribution is its own.
  await ceremony.ok("ceremony", "contribute", link);
});

test("a coordinator that gives a contributor one circuit twice, and another one never", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const [link, spare] = await ceremony.invite(2);
  const url = await startProxy(t, ceremony, ({ headers }) => {
    const hasContributed = ceremony.entries().length > 2;
    headers["x-invitation"] = (hasContributed ? spare : link).split("#")[1];
  });
  const arguments_ = [link.replace(ceremony.url, url), "--receipt", "alice.json"];
  await ceremony.fails(/asks for a contribution to vote, but alice.json has one/, "ceremony", "contribute", ...arguments_);
  assert.ok((await ceremony.verify(ceremony.url, "--receipt", "alice.json")).errors.includes("not_contributed"));
});
