// No command destroys a contribution, and build scripts can still overwrite their files.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { testdata } from "../harness/files.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { check, file, zkp, zkpJson, zkpOk } from "./tools.mjs";

const [r1cs, powers, key, firstKey] = [".r1cs", ".ptau", ".zkey", "_0000.zkey"].map((end) => testdata(`product${end}`));
let count = 0;

/** Puts `old` at a new path, runs the words of `command` for that path, and returns the contents of the other files there. */
function keptBy(old, command) {
  const folder = file(`kept ${count++}`);
  mkdirSync(folder);
  writeFileSync(`${folder}/out`, old);
  const { status, stderr } = zkp(...command(`${folder}/out`));
  assert.equal(status, 0, stderr);
  const others = readdirSync(folder).filter((name) => name !== "out");
  for (const name of others) assert.ok(/^out\.replaced-[0-9a-f]{16}$/.test(name) && stderr.includes(name), `${name}: ${stderr}`);
  return others.map((name) => readFileSync(`${folder}/${name}`));
}

function made(...words) {
  const path = file(`made ${count++}`);
  zkpOk(...words.map((word) => (word === "OUT" ? path : word)));
  return path;
}

export async function checkKeptFiles() {
  const fresh = made("powersoftau", "new", "bn128", "3", "OUT");
  const once = made("powersoftau", "contribute", fresh, "OUT");
  const challenge = made("powersoftau", "export", "challenge", once, "OUT");
  const response = made("powersoftau", "challenge", "contribute", "bn128", challenge, "OUT");
  const parameters = made("zkey", "export", "bellman", key, "OUT");
  const answer = made("zkey", "bellman", "contribute", "bn128", parameters, "OUT");
  const damaged = readFileSync(key);
  damaged[20] ^= 1;

  await check("a file with contributions is kept when another one takes its name", () => {
    for (const [old, command] of [
      [key, (out) => ["groth16", "setup", r1cs, out]],
      [key, (out) => ["groth16", "setup", r1cs, powers, out]],
      [key, (out) => ["plonk", "setup", r1cs, once, out]],
      [key, (out) => ["zkey", "contribute", firstKey, out]],
      [key, (out) => ["zkey", "contribute", key, out]], // The input could be a damaged copy.
      [key, (out) => ["zkey", "beacon", firstKey, out, "01", "10"]],
      [key, (out) => ["zkey", "import", "bellman", out, answer, out]],
      [key, (out) => ["zkey", "import", "arkworks", testdata("arkworks/own.arkzkey"), out]],
      [gzipSync(readFileSync(key)), (out) => ["groth16", "setup", r1cs, out]],
      [damaged, (out) => ["groth16", "setup", r1cs, out]],
      [once, (out) => ["powersoftau", "new", "bn128", "3", out]],
      [once, (out) => ["powersoftau", "contribute", fresh, out]],
      [once, (out) => ["powersoftau", "prepare", "phase2", fresh, out]],
      [once, (out) => ["powersoftau", "import", "response", out, response, out]],
      [once, (out) => ["powersoftau", "import", "response", once, response, out, "--nopoints"]],
      [response, (out) => ["powersoftau", "challenge", "contribute", "bn128", challenge, out]],
      [response, (out) => ["powersoftau", "export", "challenge", once, out]],
      [answer, (out) => ["zkey", "bellman", "contribute", "bn128", parameters, out]],
      [answer, (out) => ["zkey", "export", "verificationkey", key, out]],
    ]) {
      const bytes = typeof old === "string" ? readFileSync(old) : old;
      assert.deepEqual(keptBy(bytes, command), [bytes], command("out").join(" "));
    }
  });

  await check("nothing is kept of a file without contributions, or that a command continues in place", () => {
    for (const [old, command] of [
      [firstKey, (out) => ["groth16", "setup", r1cs, out]],
      [made("groth16", "setup", r1cs, "OUT"), (out) => ["groth16", "setup", r1cs, out]],
      [made("plonk", "setup", r1cs, once, "OUT"), (out) => ["groth16", "setup", r1cs, out]],
      [key, (out) => ["zkey", "contribute", out, out]],
      [key, (out) => ["zkey", "beacon", out, out, "01", "10"]],
      [answer, (out) => ["zkey", "bellman", "contribute", "bn128", out, out]],
      [fresh, (out) => ["powersoftau", "new", "bn128", "2", out]],
      [once, (out) => ["powersoftau", "contribute", out, out]],
      [once, (out) => ["powersoftau", "prepare", "phase2", out, out]],
      [parameters, (out) => ["zkey", "export", "bellman", key, out]],
    ]) {
      assert.deepEqual(keptBy(readFileSync(old), command), [], command("out").join(" "));
    }
  });

  await check("a file is continued in place by one command at a time", () => {
    for (const [old, words] of [
      [key, ["zkey", "contribute"]],
      [once, ["powersoftau", "contribute"]],
      [once, ["powersoftau", "prepare", "phase2"]],
    ]) {
      const path = file(`locked ${count++}`);
      writeFileSync(path, readFileSync(old));
      const { status, stderr } = spawnSync("flock", [path, zkpProgram, ...words, path, path], { encoding: "utf8" });
      assert.deepEqual([status, readFileSync(path)], [1, readFileSync(old)]);
      assert.match(stderr, /another command is changing it/);
    }
  });

  await check("the target of a link and a larger ceremony are kept, and --json says so", () => {
    mkdirSync(file("linked"));
    writeFileSync(file("linked/p_01.ptau"), readFileSync(powers));
    writeFileSync(file("linked/real.zkey"), readFileSync(key));
    symlinkSync("linked/real.zkey", file("link.zkey"));
    assert.ok(zkpJson("groth16", "setup", r1cs, file("link.zkey")).warnings.some(({ message }) => message.includes(".replaced-")));
    zkpOk("powersoftau", "truncate", powers, "--prefix", file("linked/p_"));
    const kept = readdirSync(file("linked")).filter((name) => name.includes(".replaced-"));
    assert.deepEqual(
      kept.sort().map((name) => readFileSync(file(`linked/${name}`))),
      [readFileSync(powers), readFileSync(key)],
    );
  });
}
