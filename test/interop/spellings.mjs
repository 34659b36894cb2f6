// The command line, HTTP and JavaScript read inputs and proof files as snarkjs does, however they are spelled.
// test/dashboard/spellings.mjs does the same for the dashboard. docs/guides/circuits.md#inputs lists the differences.
import { strict as assert } from "node:assert";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { mock } from "node:test";
import * as snarkjs from "snarkjs";
import * as client from "../../clients/js/dist/node.js";
import { Q, R } from "../harness/files.mjs";
import { withDev } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import * as spelled from "./spelled.mjs";
import { check, file, readJson, saved, zkp, zkpOk } from "./tools.mjs";

const { rounds, seed, someEncoding } = spelled;

async function post(url, text) {
  const headers = { "Content-Type": "application/json", Connection: "close" };
  const response = await fetch(url, { method: "POST", headers, body: someEncoding(text) });
  assert.ok(response.status < 500);
  return response.json();
}

// Each returns the public signals, or none if it refuses the inputs, and all that it said.
function provers({ wasm, zkey }, url) {
  const command = (output, args) => async (text) => {
    const { status, stderr } = zkp(...args(saved("spelled.json", someEncoding(text))));
    return { signals: status === 0 ? readJson(output) : undefined, said: stderr };
  };
  const script = (settings, prove) => async (text) => {
    client.configure(settings);
    const warn = mock.method(console, "warn", () => {});
    try {
      const { publicSignals } = await prove(JSON.parse(text));
      return { signals: publicSignals, said: warn.mock.calls.map((call) => call.arguments).join() };
    } catch (error) {
      return { said: error.message };
    } finally {
      warn.mock.restore();
      client.configure({});
    }
  };
  const fullProve = (inputs) => client.groth16.fullProve(inputs, wasm, zkey);
  const inSteps = async (inputs) => {
    const witness = { type: "mem" };
    await client.wtns.calculate(inputs, wasm, witness);
    return client.groth16.prove(zkey, witness);
  };
  const outputs = [file("spelled_proof.json"), file("spelled_public.json")];
  const submit = ["proof", "submit", "spelled", "--url", url, "--output", file("spelled")];
  return {
    "zkp groth16": command("spelled_public.json", (input) => ["groth16", "fullprove", input, wasm, zkey, ...outputs]),
    "zkp proof": command("spelled/public.json", (input) => [...submit, "--inputs", input]),
    async HTTP(text) {
      const answer = await post(
        `${url}/api/v1/proof?wait=60s`,
        `{"circuit_type": "spelled", "inputs": ${text}${process.env.ZKP_REDUCE_INPUTS ? ', "reduce_inputs": true' : ""}}`,
      );
      return { signals: answer.result?.public_signals, said: JSON.stringify(answer) };
    },
    JavaScript: script({}, fullProve),
    "JavaScript with a server": script({ url }, fullProve),
    "JavaScript in two steps": script({}, inSteps),
  };
}

async function verdicts({ key, signals, proof }, url) {
  const files = [key, signals, proof].map((text, i) => saved(`spelled_${i}.json`, someEncoding(text)));
  const objects = [key, signals, proof].map((text) => JSON.parse(text));
  const body = `{"circuit_type": "spelled", "proof": ${proof}, "public_signals": ${signals}, "lenient": true}`;
  return {
    snarkjs: await snarkjs.groth16.verify(...objects),
    command: zkp("groth16", "verify", ...files).status === 0,
    http: (await post(`${url}/api/v1/verify`, body)).verified === true,
    script: await client.groth16.verify(...objects, null, { lenient: true }),
  };
}
const all = (verdict) => ({ snarkjs: verdict, command: verdict, http: verdict, script: verdict });

async function checkInputs(circuit, url) {
  const interfaces = Object.entries(provers(circuit, url));
  await check(`${rounds} spelled inputs give the public signals of snarkjs (seed ${seed})`, async () => {
    for (let round = 0; round < rounds; ++round) {
      const inputs = spelled.someInputs();
      const wanted = await spelled.signalsOfSnarkjs(inputs, circuit);
      for (const [name, prove] of interfaces) {
        if (inputs.isReduced) {
          const refused = await prove(inputs.text);
          assert.ok(!refused.signals && /ZKP_REDUCE_INPUTS/.test(refused.said), `${name}: ${inputs.text}: ${refused.said}`);
          process.env.ZKP_REDUCE_INPUTS = "true";
        }
        const { signals, said } = await prove(inputs.text).finally(() => delete process.env.ZKP_REDUCE_INPUTS);
        assert.deepEqual([signals, /reduced/.test(said)], [wanted, inputs.isReduced], `${name}: ${inputs.text}: ${said}`);
      }
    }
  });
  await check("buses as objects give the witness of circom's own calculator", async () => {
    const inputs = {
      stops: [
        { y: [1, 2], x: 3 },
        { x: -4, y: [5, 6] },
      ],
      k: 7,
      length: [8, 9, 10, 11],
    };
    const build = createRequire(import.meta.url)(file("spelled_js/witness_calculator.js"));
    const wanted = await (await build(readFileSync(circuit.wasm))).calculateWTNSBin(inputs);
    zkpOk("wtns", "calculate", circuit.wasm, saved("spelled.json", JSON.stringify(inputs)), file("spelled.wtns"));
    assert.deepEqual(readFileSync(file("spelled.wtns")), Buffer.from(wanted));
  });
  await check("ambiguous inputs are refused with their cause, and 1e18 keeps its value only in a text", async () => {
    for (const [name, prove] of interfaces) {
      for (const { text, cause, isAboutText } of spelled.ambiguousInputs) {
        if (isAboutText && name.startsWith("JavaScript")) continue;
        const { signals, said } = await prove(text);
        assert.ok(signals === undefined && cause.test(said), `${name}: ${text}: ${said}`);
      }
      const { signals, said } = await prove(spelled.withK("1e18"));
      assert.ok(
        signals?.[1] === (name.startsWith("JavaScript") ? undefined : `${10n ** 18n}`) && /may have lost digits/.test(said),
        `${name}: ${said}`,
      );
    }
  });
}

async function checkProofs({ wasm, zkey }, url) {
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  const inputs = { k: -7, length: [1, 2, 3, 4], stops: [1, 2, 3, 4, 5, 0] };
  const { proof, publicSignals } = await snarkjs.groth16.fullProve(inputs, wasm, zkey);
  const [first, ...rest] = publicSignals.map(BigInt);
  await check(`${rounds} spelled proofs and keys get the verdicts of snarkjs (seed ${seed})`, async () => {
    const calldata = await snarkjs.groth16.exportSolidityCallData(proof, publicSignals);
    const forgeries = [
      { publicSignals: [first + 1n, ...rest] },
      { publicSignals: [first + R, ...rest] },
      { proof: { ...proof, pi_c: proof.pi_a } },
      { proof: { ...proof, pi_a: [proof.pi_a[0], "5", "1"] } },
    ];
    for (let round = 0; round < rounds; ++round) {
      const valid = spelled.someSpellingOf({ key, proof, publicSignals });
      assert.deepEqual(await verdicts(valid, url), all(true));
      const objects = [valid.proof, valid.signals].map((text) => JSON.parse(text));
      assert.equal(await client.groth16.exportSolidityCallData(...objects), calldata);
      const forged = spelled.someSpellingOf({ key, proof, publicSignals, ...forgeries[round % forgeries.length] });
      assert.deepEqual(await verdicts(forged, url), all(false));
    }
  });
  await check("unlike snarkjs, all refuse a missing signal, an empty one, and a coordinate from q on", async () => {
    const [x, y] = proof.pi_a;
    for (const changed of [
      { signals: publicSignals.slice(0, -1) },
      { signals: [...publicSignals.slice(0, -1), ""] },
      { proof: { ...proof, pi_a: [`${BigInt(x) + Q}`, y, "1"] } },
    ]) {
      const parts = Object.entries({ key, signals: publicSignals, proof, ...changed });
      const texts = Object.fromEntries(parts.map(([name, part]) => [name, JSON.stringify(part)]));
      assert.deepEqual(await verdicts(texts, url), { ...all(false), snarkjs: true });
    }
  });
}

async function checkCircuitFiles(circuit, url) {
  const packed = (program, kind) => saved(`packed.${kind}`, execFileSync(program, ["-c", circuit[kind]]));
  const ofFiles = (files) => Object.entries(provers(files, url)).filter(([name]) => /groth16|JavaScript/.test(name));
  await check("compressed files are the same circuit", async () => {
    const hasAddon = (await client.where()).place === "native";
    for (const program of ["gzip", "zstd", "xz", "bzip2"]) {
      const files = { wasm: packed(program, "wasm"), zkey: packed(program, "zkey") };
      const blobs = [files.wasm, files.zkey].map((path) => new Blob([readFileSync(path)]));
      assert.equal(await new client.Client({ url }).register("spelled", ...blobs), "spelled@1");
      for (const [name, prove] of ofFiles(files)) {
        const { signals, said } = await prove(spelled.withK(7));
        const readsAll = name.includes("zkp") || (hasAddon && !name.includes("server"));
        if (program === "gzip" || readsAll) assert.equal(signals?.[0], "49", `${name}: ${said}`);
        else assert.match(said, new RegExp(`${program} -d`));
      }
    }
  });
  await check("a file that is something else is named", async () => {
    for (const [content, cause] of [
      ["version https://git-lfs.github.com/spec/v1\n", /git lfs pull/],
      ["<!DOCTYPE html>", /web page/],
      ["zkyb", /chunk/],
      [readFileSync(packed("gzip", "zkey")).subarray(0, 500), /incomplete/],
    ]) {
      for (const [name, prove] of ofFiles({ ...circuit, zkey: saved("other.zkey", content) })) {
        assert.match((await prove(spelled.withK(7))).said, cause, name);
      }
    }
  });
}

export async function checkSpellings() {
  const circuit = spelled.makeCircuit();
  await withDev(file("spelled-data"), async (url) => {
    const environment = process.env;
    process.env = { ...environment, ZKP_PROGRAM: zkpProgram };
    try {
      zkpOk("circuit", "add", "spelled", "--url", url, "--wasm", circuit.wasm, "--zkey", circuit.zkey);
      await checkInputs(circuit, url);
      await checkProofs(circuit, url);
      await checkCircuitFiles(circuit, url);
    } finally {
      process.env = environment;
    }
  });
}
