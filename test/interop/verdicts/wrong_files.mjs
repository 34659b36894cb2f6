// Gives each kind of file to each argument that takes a file. The error must name that file and its kind, and no curve.
import { strict as assert } from "node:assert";
import { rmSync } from "node:fs";
import { startDev } from "../../harness/network.mjs";
import { check, file, zkp } from "../tools.mjs";
import { filesOfEachKind, filesOfNetworks } from "./file_kinds.mjs";

// A word after @ is a file of the first of these kinds. The others are right there too.
const GROTH16 = "@zkey|first";
const ANY_KEY = "@zkey|first|plonkZkey|fflonkZkey";
const WASM = "@wasm|graph|rustGraph";
const [OTHER_KEYS, OTHER_PROOFS] = ["exportedKey|gnarkKey|gnarkKeyJson", "exportedProof|gnarkProof|gnarkProofJson"];
const verify = (system, key, proof) => `${system} verify @${key}|${OTHER_KEYS} @publicJson|exportedSignals @${proof}|${OTHER_PROOFS}`;
const COMMANDS = [
  `groth16 prove ${GROTH16} @wtns OUT OUT2`,
  "plonk prove @plonkZkey @wtns OUT OUT2",
  `groth16 fullprove @inputJson ${WASM} ${GROTH16} OUT OUT2`,
  `plonk fullprove @inputJson ${WASM} @plonkZkey OUT OUT2`,
  verify("groth16", "keyJson", "proofJson"),
  verify("plonk", "plonkKeyJson", "plonkProofJson"),
  "fflonk prove @fflonkZkey @wtns OUT OUT2",
  `fflonk fullprove @inputJson ${WASM} @fflonkZkey OUT OUT2`,
  verify("fflonk", "fflonkKeyJson", "fflonkProofJson"),
  ...["groth16", "plonk", "fflonk"].map((system) => `${system} setup @r1cs @ptau OUT`),
  `wtns calculate ${WASM} @inputJson OUT`,
  `wtns debug ${WASM} @inputJson OUT @sym|empty --r1cs @r1cs`,
  "wtns check @r1cs @wtns --sym @sym|empty",
  "wtns export json @wtns OUT",
  "r1cs info @r1cs",
  "r1cs print @r1cs @sym|empty",
  "r1cs export json @r1cs OUT",
  `zkey verify @r1cs @ptau ${GROTH16}`,
  `zkey verify init @first @ptau ${GROTH16}`,
  ...["contribute", "export json", "export bellman"].map((command) => `zkey ${command} ${GROTH16} OUT`),
  `zkey beacon ${GROTH16} OUT 01 10`,
  `zkey prepare ${GROTH16} --output OUT --r1cs @r1cs --wasm ${WASM} --reference @wtns|inputJson`,
  ...["verificationkey", "solidityverifier"].map((command) => `zkey export ${command} ${ANY_KEY}|${OTHER_KEYS} OUT`),
  `zkey export soliditycalldata @publicJson|exportedSignals @proofJson|plonkProofJson|fflonkProofJson|${OTHER_PROOFS}`,
  "zkey bellman contribute CURVE @bellman OUT",
  `zkey import bellman ${GROTH16} @bellman OUT`,
  ...["contribute", "prepare phase2", "convert", "export challenge", "export json"].map((command) => `powersoftau ${command} @ptau OUT`),
  "powersoftau beacon @ptau OUT 01 10",
  "powersoftau truncate @ptau --prefix OUT",
  "powersoftau verify @ptau",
  "powersoftau challenge contribute CURVE @challenge OUT",
  "powersoftau import response @ptau @response OUT",
  `file info ${ANY_KEY}|r1cs|ptau|wtns`,
  `audit ${ANY_KEY}|keyJson|plonkKeyJson|fflonkKeyJson|sol|r1cs|ptau|sym|wasm|graph|rustGraph|${OTHER_KEYS}`,
  `export --for=stellar ${GROTH16}|keyJson|proofJson|plonkProofJson|fflonkProofJson|publicJson|${OTHER_KEYS}|${OTHER_PROOFS}`,
  `circuit add c --url URL --zkey ${ANY_KEY} --wasm ${WASM} --r1cs @r1cs --ptau @ptau --sym @sym|empty --inputs @inputJson --reference @inputJson`,
  "proof submit c --url URL --inputs @inputJson",
  "proof submit c --url URL --witness @wtns",
  "proof submit c --private @operatorsJson --inputs @inputJson",
  "proof batch --url URL @batchJson",
  `bench groth16 --runs=1 ${GROTH16} @wtns`,
  `bench witness --runs=1 ${WASM} @inputJson`,
  "receipt verify @receipt --ca @ca --proof @proofJson --public @publicJson",
  "operator check @operatorsJson c --zkey @zkey",
];
const WITHOUT_CURVE = ["inputJson", "publicJson", "sym", "receipt", "ca", "operatorsJson", "batchJson"];
// The readers of these kinds say what they miss in other text, and do not name it.
const MISSING = {
  receipt: /no receipt|base64/,
  ca: /certificate/,
  operatorsJson: /\/operators: want/,
  batchJson: /no such field|want an object/,
  zkey: /want the key sha256/,
};

function* faultsOf(command, { curve, url, files, ofOtherCurve }) {
  const words = command.split(" ");
  const kindsAt = words.map((word) => (word.startsWith("@") ? word.slice(1).split("|") : []));
  const right = words.map(
    (word, i) => files[kindsAt[i][0]]?.[0] ?? { CURVE: curve, URL: url, OUT: file("out"), OUT2: file("out2") }[word] ?? word,
  );
  const run = (args) => (rmSync(file("out"), { force: true }), zkp(...args));
  const { status, stderr } = run(right);
  // The powers for BN254 are too few for PLONK and FFLONK, which is noticed after all files are read.
  yield status !== 0 && !stderr.includes("needs 2^") && `${command}: ${stderr}`;
  const mixesCurves = words.includes("CURVE") || kindsAt.filter(([kind]) => kind && !WITHOUT_CURVE.includes(kind)).length > 1;
  for (const [at, kinds] of [...kindsAt.entries()].filter(([, { length }]) => length > 0)) {
    const errorWith = (path) => run(right.with(at, path)).stderr.replace(/^(zkp: warning|.*: valid key).*\n/gm, "");
    for (const [kind, [path, naming]] of Object.entries(files).filter(([name]) => !kinds.includes(name))) {
      const error = errorWith(path);
      // Any JSON could be the inputs of some circuit, so the message is about its members.
      const isNamed =
        naming.test(error) ||
        MISSING[kinds[0]]?.test(error) ||
        (kinds.includes("inputJson") && kind.endsWith("Json")) ||
        /: sym: its signals/.test(error);
      // A network knows no paths, and names the part of the request instead.
      const isBlamed =
        error.startsWith(`zkp: ${path}: `) || (words.includes("URL") && !error.includes(".bin") && error.includes(words[at - 1].slice(2)));
      const isRight = isBlamed && isNamed && !/for the curve|size of those/.test(error);
      yield !isRight && `${command}, ${kind} as ${kinds[0]}: ${error}`;
    }
    if (!mixesCurves || WITHOUT_CURVE.includes(kinds[0]) || !ofOtherCurve[kinds[0]]) continue;
    // Either file may be blamed, but only with its own curve.
    const [path] = ofOtherCurve[kinds[0]];
    const error = errorWith(path);
    const said = /(?:(?<!only )for the curve|is for|got) (BN254|BLS12-381)/.exec(error)?.[1];
    const isBn254 = error.startsWith(`zkp: ${path}: `) !== (curve === "bn128");
    const isRight = said ? error.includes(".bin: ") && (said === "BN254") === isBn254 : /another curve/.test(error);
    yield !isRight && `${command}, ${kinds[0]} of the other curve: ${error}`;
  }
}

export async function checkWrongFiles(curve) {
  const folders = [0, 1, 2].map((i) => file(`network_${curve}_${i}`));
  const networks = await Promise.all(folders.map(async (folder) => ({ folder, ...(await startDev(folder)) })));
  await check(`${curve}: each kind of file in each argument`, () => {
    const [files, ofOtherCurve] = [curve, curve === "bn128" ? "bls12381" : "bn128"].map(filesOfEachKind);
    Object.assign(files, filesOfNetworks(networks, files));
    const commands = COMMANDS.filter((command) => files.fflonkZkey || !command.startsWith("fflonk"));
    const results = commands.flatMap((command) => [...faultsOf(command, { curve, url: networks[0].url, files, ofOtherCurve })]);
    console.log(`${curve}: ${Object.keys(files).length} kinds, ${commands.length} commands, ${results.length} runs`);
    assert.ok(!results.some(Boolean), results.filter(Boolean).join("\n"));
  });
  await Promise.all(networks.map(({ stop }) => stop()));
}
