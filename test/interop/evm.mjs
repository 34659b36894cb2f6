// Compiles Solidity verifiers with solc, and runs them in an EVM. SOLC=FOLDER takes another version of the package solc.
import { strict as assert } from "node:assert";
import { createRequire } from "node:module";
import { Common, Hardfork, Mainnet } from "@ethereumjs/common";
import { createEVM } from "@ethereumjs/evm";

const solc = createRequire(import.meta.url)(process.env.SOLC ?? "solc");
const gasLimit = 30_000_000n;

// Settings of solc.
export const plain = {};
export const optimized = { optimizer: { enabled: true, runs: 200 } };
// The same settings with --via-ir, in a list that is empty if the compiler is too old for it.
export const viaIR = (settings) =>
  solc.version().localeCompare("0.8.13", "en", { numeric: true }) >= 0 ? [{ ...settings, viaIR: true }] : [];

// The last contract of the source: its name, ABI and code. A warning is an error, unless `lenient` is set.
// `imports` has the texts of further files.
export function compile(source, settings = plain, { lenient = false, imports = {} } = {}) {
  const outputSelection = { "*": { "*": ["abi", "evm.bytecode.object", "evm.deployedBytecode.object", "evm.methodIdentifiers"] } };
  const sources = Object.fromEntries(Object.entries({ "verifier.sol": source, ...imports }).map(([name, content]) => [name, { content }]));
  const input = { language: "Solidity", sources, settings: { ...settings, outputSelection } };
  const { errors = [], contracts } = JSON.parse(solc.compile(JSON.stringify(input)));
  const findings = errors.filter(({ severity }) => severity === "error" || !lenient);
  assert.deepEqual(
    findings.map(({ formattedMessage }) => formattedMessage),
    [],
  );
  const [, name] = [...source.matchAll(/^contract (\w+)/gm)].at(-1);
  const { abi, evm } = contracts["verifier.sol"][name];
  return {
    name,
    abi,
    code: Buffer.from(evm.bytecode.object, "hex"),
    deployedCode: evm.deployedBytecode.object,
    selectors: evm.methodIdentifiers,
  };
}

// The numbers in the text of `zkey export soliditycalldata`. All parameters of verifyProof are arrays of a fixed size, so
// these are the words of the call.
export const wordsOf = (calldata) => calldata.match(/0x[0-9a-f]+/g).map(BigInt);

// What a precompiled contract can be replaced with.
const failing = (input) => ({ returnValue: new Uint8Array(), executionGasUsed: input.gasLimit, exceptionError: { error: "out of gas" } });
const absent = () => ({ returnValue: new Uint8Array(), executionGasUsed: 0n });

// Deploys a result of compile() on a new chain. That refuses more than 24,576 bytes of code, unless `anySize` is set.
// `precompiles` replaces precompiled contracts by their numbers. Returns call(words, functionName), which gives the
// function's boolean result and the gas of its execution. A call that reverts is an error.
export async function deploy({ code, selectors }, { precompiles = {}, anySize = false } = {}) {
  const evm = await createEVM({
    common: new Common({ chain: Mainnet, hardfork: Hardfork.Prague }),
    allowUnlimitedContractSize: anySize,
    allowUnlimitedInitCodeSize: anySize,
  });
  for (const [number, run] of Object.entries(precompiles)) evm.precompiles.set(Number(number).toString(16).padStart(40, "0"), run);
  // As each transaction does. Otherwise the first call of each would cost 2,500 gas more.
  for (const address of evm.precompiles.keys()) evm.journal.addAlwaysWarmAddress(address);
  const run = async (message) => {
    const result = await evm.runCall({ ...message, gasLimit });
    assert.equal(result.execResult.exceptionError?.error, undefined);
    return result;
  };
  const { createdAddress } = await run({ data: code });

  return async (words, functionName = "verifyProof") => {
    const [, selector] = Object.entries(selectors).find(([signature]) => signature.startsWith(`${functionName}(`));
    const data = Buffer.from(selector + words.map((word) => word.toString(16).padStart(64, "0")).join(""), "hex");
    const { execResult } = await run({ to: createdAddress, data });
    const returned = Buffer.from(execResult.returnValue).toString("hex");
    assert.match(returned, /^0{63}[01]$/);
    return { valid: returned.endsWith("1"), gas: Number(execResult.executionGasUsed) };
  };
}

// A valid call must return false if a precompiled contract with one of these numbers fails, or is absent.
export async function assertNeedsPrecompiles(contract, words, numbers) {
  for (const number of numbers) {
    for (const replacement of [failing, absent]) {
      const call = await deploy(contract, { precompiles: { [number]: replacement } });
      assert.equal((await call(words)).valid, false, `contract ${number} is ${replacement.name}`);
    }
  }
}
