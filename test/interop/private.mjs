// Private proving: three operators, each with a network of its own, prove together. snarkjs accepts the proofs, and the
// witness is in no operator's memory, files, logs or messages.
import { strict as assert } from "node:assert";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import * as snarkjs from "snarkjs";
import { provePrivately } from "../../clients/js/dist/node.js";
import { sha256 } from "../harness/files.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { hasBrowser, withWebsite } from "./browser.mjs";
import { eventually, startDev } from "../harness/network.mjs";
import { configureOperators, proveInPage, withOperators } from "./operators.mjs";
import { check, circuitPath, compileText, file, here, readJson, saved, skip, withKey, zkp, zkpOk } from "./tools.mjs";

const findSecret = join(here, "../e2e/find_secret.py");

// A number below 2^250 that is found nowhere by chance.
const marker = () => BigInt(`0x${sha256(String(Math.random()))}`) >> 6n;

const argumentsOf = (name) => {
  const [inputs, operators] = ["input", "operators"].map((part) => file(`${name}_${part}.json`));
  return ["proof", "submit", name, "--inputs", inputs, "--private", operators, "--output", file(`${name}_proof`)];
};

// Proves while `disturb` runs, which begins when the operator has the task.
async function submitWhile(name, { url }, disturb) {
  const newest = async () => (await (await fetch(`${url}/api/v1/proof?limit=1`)).json()).tasks[0].task_id;
  const before = await newest();
  const client = spawn(zkpProgram, argumentsOf(name));
  const ended = once(client, "exit");
  await eventually(async () => (await newest()) !== before);
  await disturb();
  return (await ended)[0];
}

async function snarkjsAccepts(name) {
  const [key, signals, proof] = ["verification_key", "public", "proof"].map((part) =>
    readJson(`${name}_proof/${part}.json`),
  );
  return snarkjs.groth16.verify(key, signals, proof);
}

// Where the operators, or whoever transports their messages, could read the number.
function placesOf(secret, operators) {
  const processes = operators.flatMap(({ child }) => ["--process", child.pid]);
  const files = [...operators.map(({ name }) => file(name)), file("traffic.pcap")];
  return execFileSync(findSecret, [String(secret), ...files, ...processes], { encoding: "utf8" });
}

const circuits = {
  semaphore: {
    source: () => readFileSync(circuitPath("semaphore"), "utf8"),
    input: () => {
      const siblings = Array(20).fill(0n);
      siblings[0] = 5n;
      return {
        secret: marker(),
        merkleProofLength: 1,
        merkleProofIndex: 0,
        merkleProofSiblings: siblings,
        message: 6,
        scope: 7,
      };
    },
    secret: "secret",
  },
  squares: {
    source: () => readFileSync(circuitPath("squares"), "utf8").replace("Squares(1000)", "Squares(60000)"),
    input: () => ({ a: marker(), b: 11 }),
    secret: "a",
  },
};

async function checkFaults(operators) {
  const carl = operators[2];
  await check("private proving: an operator that is slow delays the proof", async () => {
    const status = await submitWhile("squares", carl, async () => {
      carl.child.kill("SIGSTOP");
      await wait(2000);
      carl.child.kill("SIGCONT");
    });
    assert.equal(status, 0);
    assert.ok(await snarkjsAccepts("squares"));
  });
  await check("private proving: an operator that restarts continues with its share", async () => {
    const status = await submitWhile("squares", carl, async () => {
      await carl.stop("SIGKILL");
      Object.assign(carl, await startDev(file(carl.name), { listen: new URL(carl.url).host }));
    });
    assert.equal(status, 0);
    assert.ok(await snarkjsAccepts("squares"));
  });
  await check("private proving: without an operator there is no proof, and the error names him", async () => {
    await carl.stop("SIGKILL");
    const { status, stderr } = zkp(...argumentsOf("squares"));
    assert.equal(status, 1);
    assert.match(stderr, /operator carl: no response/);
  });
}

export const checkPrivateProving = () => withWebsite((site) => withOperators(site.origin, (operators) => checkOperators(operators, site)));

// Returns tcpdump's process, or nothing without the right to record.
async function recordTraffic() {
  if (process.getuid() !== 0 || spawnSync("tcpdump", ["-i", "lo", "-L"]).status !== 0) return null;
  const recorder = spawn("tcpdump", ["-i", "lo", "-B", "65536", "-U", "-Z", "root", "-w", file("traffic.pcap")]);
  await once(recorder.stderr, "data");
  return recorder;
}

async function checkOperators(operators, site) {
  const recorder = await recordTraffic();
  try {
    for (const [name, { source, input, secret }] of Object.entries(circuits)) {
      const inputs = input();
      saved(`${name}_input.json`, inputs);
      configureOperators(operators, name, withKey(compileText(name, source())));
      await check(`private proving: ${name}: snarkjs accepts the proof of three operators`, async () => {
        const { status, stderr } = zkp(...argumentsOf(name));
        assert.equal(status, 0, stderr);
        assert.ok(await snarkjsAccepts(name));
      });
      const accepts = async ({ proof, publicSignals, error }) => {
        assert.equal(error, undefined);
        assert.ok(await snarkjs.groth16.verify(readJson(`${name}_key.json`), publicSignals, proof));
      };
      await check(`private proving: ${name}: and one that JavaScript has asked them for`, async () => {
        await accepts(await provePrivately(file(`${name}_operators.json`), name, readJson(`${name}_input.json`)));
      });
      if (hasBrowser()) {
        await check(`private proving: ${name}: and one that a page has asked them for`, async () => {
          // Its own inputs, because the website sends them to the page without encryption.
          await accepts(await proveInPage(name, input(), operators, site));
        });
      } else {
        skip("private proving in a browser: there is no chromium");
      }
      if (!recorder) {
        skip(`private proving: ${name}: the search for the secret: tcpdump needs root and CAP_NET_RAW`);
        continue;
      }
      await check(
        `private proving: ${name}: the secret is in no operator's memory, files, logs or messages`,
        async () => {
          // The secret of an ordinary task is found, and everything that was sent before it is recorded.
          const ordinary = input();
          zkpOk("proof", "submit", name, "--inputs", saved("ordinary.json", ordinary), "--wait", "--url", operators[0].url);
          await eventually(() => placesOf(ordinary[secret], operators).includes("traffic"), 100);
          assert.equal(placesOf(inputs[secret], operators), "");
        },
      );
    }
    await checkFaults(operators);
  } finally {
    recorder?.kill();
  }
}
