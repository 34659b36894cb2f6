// The command line: the same words as for snarkjs, the files that commands write, and the files that they send.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { R, testdata } from "../harness/files.mjs";
import { withDev } from "../harness/network.mjs";
import { realSnarkjs, zkpProgram } from "../harness/programs.mjs";
import { commandsOfSnarkjs } from "./counterparts.mjs";
import { check, compileText, file } from "./tools.mjs";

const testFile = (name) => fs.readFileSync(testdata(name));
const usualFiles = {
  "circuit.r1cs": testFile("product.r1cs"),
  "circuit.wasm": testFile("product.wasm"),
  "circuit.sym": testFile("product.sym"),
  "circuit_final.zkey": testFile("product.zkey"),
  "first.zkey": testFile("product_0000.zkey"),
  "key.mpcparams": testFile("product.mpcparams"),
  "powersoftau.ptau": testFile("product.ptau"),
  "witness.wtns": testFile("product.wtns"),
  "proof.json": testFile("proof.json"),
  "public.json": testFile("public.json"),
  "verification_key.json": testFile("verification_key.json"),
  "input.json": Buffer.from('{"x": 5, "y": 7}'),
};
const { "powersoftau.ptau": ptau } = usualFiles;

// Runs a line of the shell in a new folder with these files. `written` has the files that are new or changed.
function run(line, more = {}) {
  const cwd = fs.mkdtempSync(file("commands-"));
  const files = { ...usualFiles, ...more };
  for (const [name, content] of Object.entries(files)) fs.writeFileSync(join(cwd, name), content);
  const script = `zkp() { "$ZKP" "$@"; }; snarkjs() { "$NODE" "$SNARKJS/build/cli.cjs" "$@"; }; ${line}`;
  const env = { ...process.env, ZKP: zkpProgram, NODE: process.execPath, SNARKJS: realSnarkjs };
  const result = spawnSync("bash", ["-eo", "pipefail", "-c", script], { cwd, env, encoding: "utf8" });
  const written = fs
    .readdirSync(cwd)
    .map((name) => [name, fs.readFileSync(join(cwd, name))])
    .filter(([name, content]) => !(name in files && content.equals(Buffer.from(files[name]))));
  return { ...result, written: Object.fromEntries(written) };
}
function succeeds(line, files) {
  const result = run(line, files);
  assert.equal(result.status, 0, `${line}: ${result.stdout}${result.stderr}`);
  return result;
}
function refuses(line, cause, files) {
  const { status, stderr, written } = run(line, files);
  assert.notEqual(status, 0, line);
  assert.match(stderr, cause, `${line}: ${stderr}`);
  assert.deepEqual(written, {}, line);
}

// Commands, and what they need besides the defaults. Only the file `differs` has other bytes.
const shared = {
  "file info": { words: "circuit.r1cs" },
  "groth16 setup": {},
  "groth16 prove": { words: "circuit_final.zkey -protocol=groth16", differs: "proof.json" },
  "groth16 fullprove": { differs: "proof.json" },
  "groth16 verify": {},
  "powersoftau verify": { words: "powersoftau.ptau" },
  "r1cs export json": {},
  "r1cs print": {},
  "r1cs info": { words: "-c circuit.r1cs" },
  "wtns calculate": {},
  "wtns check": {},
  "wtns debug": { words: "-g --set -trigger" },
  "wtns export json": {},
  "zkey beacon": { words: "circuit_final.zkey -name='a b=c' new.zkey 01aB 10 -e=x" },
  "zkey bellman contribute": { words: "bn128 key.mpcparams response -e=words", differs: "response" },
  "zkey contribute": { words: "-e=words circuit_final.zkey new.zkey --n=One", differs: "new.zkey" },
  "zkey export bellman": { words: "circuit_final.zkey" },
  "zkey export json": {},
  "zkey export soliditycalldata": { words: "public.json", printsTheSame: true },
  "zkey export solidityverifier": { differs: "verifier.sol" },
  "zkey export verificationkey": {},
  "zkey import bellman": { words: "first.zkey key.mpcparams new.zkey -n=Both" },
  "zkey verify init": { words: "first.zkey" },
  "zkey verify r1cs": {},
};

async function checkWords() {
  const commands = commandsOfSnarkjs();
  for (const [command, { words = "", differs, printsTheSame }] of Object.entries(shared)) {
    await check(`${command} and its aliases write the files that snarkjs writes`, () => {
      const names = commands.find(([name]) => name === command);
      const theirs = succeeds(`snarkjs ${names[1]} ${words}`);
      for (const name of [...names, `-v ${command.toUpperCase()} --verbose`]) {
        const { written, stdout } = succeeds(`zkp ${name} ${words}`);
        if (differs in written) written[differs] = theirs.written[differs];
        assert.deepEqual(written, theirs.written, name);
        if (printsTheSame) assert.equal(stdout, theirs.stdout);
      }
    });
  }
  await check("the first key of a ceremony is valid only with a warning", () => {
    const files = { "circuit_final.zkey": testFile("product_0000.zkey") };
    refuses("zkp zkey verify", /anyone can forge.*--allow-insecure-setup/, files);
    for (const line of ["snarkjs zkv; zkp zkv", "zkp zkey verify --allow-insecure-setup"]) {
      assert.match(succeeds(line, files).stderr, /^warning: .*anyone can forge/m);
    }
  });
  await check("files can be named by options, or like commands", () => {
    succeeds("zkp g16p '' '' proof verify; rm proof.json public.json; zkp verify --proof=proof --pub verify");
    succeeds("zkp zkev -- circuit_final.zkey -v; cmp ./-v verification_key.json");
    refuses("zkp g16p --thraeds=2", /Did you mean --threads/);
  });
}

async function checkOutputs() {
  await check("the second file of groth16 setup is powers of tau, or a development key", () => {
    const { written } = succeeds("zkp groth16 setup");
    const files = { powers: ptau, packed: gzipSync(ptau), "empty.ptau": "" };
    files.pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 1\n";
    for (const name of ["powersoftau.ptau", "powers", "packed", "<(cat powers)", "- <powers"]) {
      assert.deepEqual(succeeds(`zkp groth16 setup circuit.r1cs ${name}`, files).written, written, name);
    }
    refuses("zkp groth16 setup circuit.r1cs missing.ptau", /No such file/);
    refuses("zkp groth16 setup circuit.r1cs empty.ptau", /: .*: .*empty/, files);
    refuses("zkp groth16 setup circuit.r1cs pointer", /LFS/, files);
    for (const name of ["new.zkey", "key", "circuit_final.zkey"]) {
      const names = Object.keys(succeeds(`zkp groth16 setup circuit.r1cs ${name}`).written);
      assert.deepEqual(
        names.filter((one) => !one.includes(".replaced-")),
        [name],
      );
    }
  });
  await check("commands replace their own results, but no file of another kind", () => {
    for (const line of [
      "g16s circuit.r1cs powersoftau.ptau out",
      "g16p circuit_final.zkey witness.wtns proof.json out",
      "g16f input.json circuit.wasm circuit_final.zkey out",
      "wc circuit.wasm input.json out",
      "wej witness.wtns out",
      "rej circuit.r1cs out",
      "zkbc bn128 key.mpcparams out",
      "zkeb circuit_final.zkey out",
      "zkej circuit_final.zkey out",
      "zkib first.zkey key.mpcparams out",
      "zkc circuit_final.zkey out",
      "zkev circuit_final.zkey out",
      "zkesv circuit_final.zkey out",
    ]) {
      succeeds(`zkp ${line}; zkp ${line}`);
      for (const out of [ptau, gzipSync(ptau), usualFiles["circuit.r1cs"], testFile("product.circom")]) {
        refuses(`zkp ${line}`, /out is .* does not overwrite/, { out });
      }
    }
    refuses("zkp zkb circuit_final.zkey circuit.wasm 01 63", /does not overwrite/); // before 2^63 hashes
    refuses("zkp bench groth16 --save out", /does not overwrite/, { "out.zkey": ptau });
    refuses("zkp g16p circuit_final.zkey witness.wtns verification_key.json", /is a verification key/);
    refuses("zkp g16p circuit_final.zkey witness.wtns public.json", /another output/);
    refuses("zkp wc circuit.wasm input.json ./input.json", /an input/);
    succeeds("zkp zkc circuit_final.zkey circuit_final.zkey; zkp zkv");
  });
  await check("a command that fails leaves nothing", () => {
    refuses("zkp g16p circuit_final.zkey witness.wtns proof.json no/public.json", /No such file/);
    refuses("ulimit -f 1; zkp zkc circuit_final.zkey new.zkey", /File too large/);
  });
  await check("files go through pipes, and witnesses are private", () => {
    succeeds("zkp g16s circuit.r1cs powersoftau.ptau - | zkp zkc - - | zkp zkv circuit.r1cs powersoftau.ptau -");
    assert.equal(succeeds("zkp wc; zkp wej; stat -c %a witness.*").stdout, "600\n600\n");
    assert.equal(succeeds("umask 022; zkp wc circuit.wasm input.json - >out; stat -c %a out").stdout, "600\n");
  });
  await check("a command fails if its answer is lost", () => {
    for (const option of ["", "--json"]) refuses(`zkp r1cs info ${option} >/dev/full`, /cannot write to standard output/);
  });
  await check("all commands read compressed files", () => {
    const packed = Object.fromEntries(Object.entries(usualFiles).map(([name, bytes]) => [name, gzipSync(bytes)]));
    for (const [command, { words = "" }] of Object.entries(shared)) succeeds(`zkp ${command} ${words}`, packed);
  });
}

async function checkRequests(url) {
  const source = `pragma circom 2.0.0;
    template T() { signal input public_inputs, private_inputs; signal output c <== public_inputs * private_inputs; }
    component main = T();`;
  compileText("lists", source);
  const files = {
    r1cs: gzipSync(fs.readFileSync(file("lists.r1cs"))),
    wasm: gzipSync(fs.readFileSync(file("lists_js/lists.wasm"))),
    input: Buffer.from(`\ufeff{"public_inputs": "${R + 2n}", "private_inputs": 3}`, "utf16le"),
  };
  const zkp = `ZKP_URL=${url} zkp`;
  await check("a network gets the plain files, and signals of any name", () => {
    succeeds(`zkp g16s r1cs key; gzip <key | ${zkp} circuit add lists --wasm wasm --r1cs r1cs --zkey -`, files);
    for (const line of [
      `${zkp} proof submit lists --inputs input --output .`,
      `zkp wc wasm input - | gzip | ${zkp} proof submit lists --witness - --output .`,
    ]) {
      refuses(line, /ZKP_REDUCE_INPUTS/, files);
      const { written, stderr } = succeeds(`export ZKP_REDUCE_INPUTS=true; ${line}`, files);
      assert.deepEqual(JSON.parse(written["public.json"]), ["6"]);
      assert.match(stderr, /^warning: \S*\/public_inputs: /m);
    }
  });
  await check("built-in circuits take lists, also of values that begin with a dash", () => {
    const input = '{"public_inputs": ["-5th"]}';
    const signalsOf = (words) => succeeds(`${zkp} proof submit test ${words} --output .`, { input }).written["public.json"];
    assert.ok(signalsOf("--public -5th").equals(signalsOf("--inputs input")));
    refuses(`${zkp} proof submit test --public 1 --output .`, /does not overwrite/, { "public.json": ptau });
  });
  await check("a wrong name gets a message about the name", () => {
    for (const name of ["team/vote", "a/current", "a/1", "a?b", "a#b", "a b", "..", "é", "100%"]) {
      refuses(`${zkp} circuit add '${name}' --wasm circuit.wasm --zkey circuit_final.zkey`, /letters, digits/);
      refuses(`${zkp} circuit show '${name}'`, /no circuit/);
      refuses(`${zkp} circuit use '${name}@1'`, /no (circuit|version)/);
      refuses(`${zkp} proof cancel '${name}'`, /task/);
    }
    refuses(`${zkp} proof status ''`, /must not be empty/);
  });
}

export async function checkCommands() {
  await checkWords();
  await checkOutputs();
  await withDev(file("commands-data"), checkRequests);
}
