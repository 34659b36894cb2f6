// Changes each part of each file of an audit in turn. The audit must fail, or list that part as not checked.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { sectionsOf, testdata } from "../../harness/files.mjs";
import { check, file, reportOf, saved, zkpOk } from "../tools.mjs";
import { seed, seededBelow } from "./seeded.mjs";

// Each generator yields the changed content, and the words with which the audit may list the part.
function* changedSections(original, pointBytes) {
  const changed = (id, change) => {
    const bytes = Buffer.from(original);
    change(sectionsOf(bytes).get(id));
    return bytes;
  };
  for (const [id, { length }] of sectionsOf(original)) {
    yield [changed(id, (bytes) => (bytes[seededBelow(length)] ^= 1 << seededBelow(8))), `section ${id}\\b`];
    // Moving the entries keeps each of them well-formed.
    const step = length % (2 * pointBytes) === 0 && length > 2 * pointBytes ? 2 * pointBytes : pointBytes;
    yield [changed(id, (bytes) => bytes.set(Buffer.concat([bytes.subarray(step), bytes.subarray(0, step)]))), `section ${id}\\b`];
  }
  const longer = Buffer.concat([original, Buffer.from("630000000100000000000000ff", "hex")]);
  yield [longer, "13 bytes after the last section"];
  longer[8] += 1;
  yield [longer, "section 99"];
}

function* changedMembers(original) {
  const other = (value) => (Array.isArray(value) ? value.map(other) : /^\d+$/.test(value) ? `${BigInt(value) + 1n}` : "other");
  const key = JSON.parse(original);
  for (const [name, value] of Object.entries({ ...key, comment: "" })) {
    yield [JSON.stringify({ ...key, [name]: other(value) }), name];
    // Another point of the same group is well-formed.
    const twin = Object.values(key).find((point) => point.length === 3 && typeof point[0] === typeof value[0] && `${point}` !== `${value}`);
    if (value.length === 3 && twin) yield [JSON.stringify({ ...key, [name]: twin }), name];
  }
}

function* changedLines(original) {
  const lines = `${original}`.split("\n");
  const parts = [
    [/^\s*\/\//, "comments"],
    [/^pragma/, "pragmas"],
    [/^contract/, "the name of the contract"],
    [/^[^/]*\w{60}[^/]*$/],
    [/^ {8}[^/]*\d[^/]*$/],
  ];
  for (const [pattern, words] of parts) {
    const places = [...lines.keys()].filter((i) => pattern.test(lines[i]));
    for (let count = words ? 1 : 4; count > 0; --count) {
      const at = places[seededBelow(places.length)];
      const line = lines[at].replace(words ? /\w(?=\W*$)/ : /\d(?=\D*$)/, (last) => (last === "1" ? "2" : "1"));
      yield [lines.with(at, line).join("\n"), words ?? "no part of the code may be left out"];
    }
  }
}

function checkSystem(system, curve) {
  const paths = {
    r1cs: testdata("product.r1cs", curve),
    ptau: file("good.ptau"),
    zkey: file("good.zkey"),
    json: file("good.json"),
    sol: file("good.sol"),
  };
  zkpOk(system, "setup", paths.r1cs, paths.ptau, paths.zkey);
  if (system === "groth16") contributeTo("zkey", paths.zkey);
  zkpOk("zkey", "export", "verificationkey", paths.zkey, paths.json);
  zkpOk("zkey", "export", "solidityverifier", paths.zkey, paths.sol);
  const audit = (changes) => reportOf("audit", "--strict", ...Object.values({ ...paths, ...changes }));
  assert.deepEqual(audit().findings, []);
  const sections = (bytes) => changedSections(bytes, curve === "bn128" ? 64 : 96);
  const changers = {
    zkey: sections,
    json: changedMembers,
    sol: changedLines,
    ...(system === "groth16" && { ptau: sections, r1cs: sections }),
  };
  const counts = { found: 0, listed: 0 };
  for (const [kind, changesOf] of Object.entries(changers)) {
    const original = readFileSync(paths[kind]);
    for (const [content, words] of changesOf(original)) {
      if (original.equals(Buffer.from(content))) continue;
      const { status, not_checked: lines } = audit({ [kind]: saved(`changed.${kind}`, content) });
      const isListed = status === 0 && lines.some((line) => new RegExp(`changed\\.${kind}.*${words}`).test(line));
      assert.ok(status === 1 || status === 2 || isListed, `ZKP_SEED=${seed}: ${kind}, ${words}`);
      ++counts[isListed ? "listed" : "found"];
    }
  }
  console.log(`${curve}, ${system}: ${counts.found} changes were found, and ${counts.listed} listed as not checked`);
}

function contributeTo(command, path) {
  for (const name of ["Ann", "Bob"]) zkpOk(command, "contribute", path, path, `--name=${name}`);
  zkpOk(command, "beacon", path, path, "c0ffee", "10");
}

export async function checkChangedParts(curve) {
  zkpOk("powersoftau", "new", curve, curve === "bn128" ? "6" : "3", file("good.ptau"));
  contributeTo("powersoftau", file("good.ptau"));
  zkpOk("powersoftau", "prepare", "phase2", file("good.ptau"), file("good.ptau"));
  for (const system of ["groth16", "plonk", ...(curve === "bn128" ? ["fflonk"] : [])]) {
    await check(`${curve}, ${system}: the audit finds each change, or lists the part`, () => checkSystem(system, curve));
  }
}
