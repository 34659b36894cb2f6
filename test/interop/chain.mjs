// A circuit of any size: x[i+2] = x[i+1] * (x[i+1] + x[i]), the last one public. Its files, written as circom would.
import { writeFileSync } from "node:fs";
import { R, toBytes, toWtns, withSections } from "../harness/files.mjs";

const u32 = (...values) => Buffer.from(new Uint32Array(values).buffer);

// A number as WebAssembly writes it: LEB128, with a clear sign bit.
function leb(value) {
  const bytes = [];
  for (; value >= 64; value = Math.floor(value / 128)) bytes.push((value % 128) | 128);
  return [...bytes, value];
}

// A module that looks like the witness program of a circuit with so many wires. It cannot calculate a witness: clients bring
// that of a chain.
export function writeChainProgram(path, count, spare = 0) {
  const wires = count + 3 + spare;
  const constants = { getVersion: 2, getFieldNumLen32: 8, getSharedRWMemoryStart: 0, getInputSize: wires, getWitnessSize: wires };
  const others = { getRawPrime: 0, init: 1, getWitness: 1, setInputSignal: 3 }; // numbers of parameters
  const i32 = 0x7f;
  const type = (parameters, results) => [0x60, parameters, ...Array(parameters).fill(i32), results, ...Array(results).fill(i32)];
  const types = [type(0, 1), type(0, 0), type(1, 0), type(3, 0)];
  const functions = [
    ...Object.entries(constants).map(([name, value]) => ({ name, type: 0, code: [0x41, ...leb(value)] })),
    ...Object.entries(others).map(([name, parameters]) => ({ name, type: [1, 2, 2, 3][parameters], code: [] })),
  ];
  const entry = (name, kind, index) => [name.length, ...Buffer.from(name), kind, index];
  const body = ({ code }) => [code.length + 2, 0, ...code, 0x0b];
  const sections = [
    [1, [types.length, ...types.flat()]],
    [3, [functions.length, ...functions.map((each) => each.type)]],
    [5, [1, 0, 1]],
    [7, [functions.length + 1, ...functions.flatMap(({ name }, i) => entry(name, 0, i)), ...entry("memory", 2, 0)]],
    [10, [functions.length, ...functions.flatMap(body)]],
  ];
  const bytes = sections.flatMap(([id, content]) => [id, ...leb(content.length), ...content]);
  writeFileSync(path, Buffer.from([0, ...Buffer.from("asm"), 1, 0, 0, 0, ...bytes]));
}

// Wires: 1, the last value, then x[0] and x[1] and all others but the last; and `spare` ones that no constraint uses,
// which make the witness larger, but not the proof.
export function writeChain(r1csPath, wtnsPath, count, spare = 0) {
  const wires = count + 3 + spare;
  const wireOf = (i) => (i === count + 1 ? 1 : i + 2);
  const one = toBytes(1n);
  const row = 3 * 4 + 4 * 36; // three counts; one term in A, two in B, one in C
  const constraints = Buffer.alloc(count * row);
  let at = 0;
  const term = (wire) => {
    at = constraints.writeUInt32LE(wire, at);
    at += one.copy(constraints, at);
  };
  for (let i = 0; i < count; i += 1) {
    at = constraints.writeUInt32LE(1, at);
    term(wireOf(i + 1));
    at = constraints.writeUInt32LE(2, at);
    term(wireOf(i + 1));
    term(wireOf(i));
    at = constraints.writeUInt32LE(1, at);
    term(wireOf(i + 2));
  }
  const header = Buffer.concat([u32(32), toBytes(R), u32(wires, 1, 0, 2 + spare), toBytes(wires, 8), u32(count)]);
  const labels = Buffer.from(new BigUint64Array(wires).map((_, i) => BigInt(i)).buffer);
  writeFileSync(r1csPath, withSections("r1cs", 1, [[2, constraints], [1, header], [3, labels]]));

  const values = Buffer.alloc(wires * 32);
  const put = (wire, value) => toBytes(value).copy(values, wire * 32);
  put(0, 1n);
  let [previous, last] = [3n, 5n];
  put(wireOf(0), previous);
  put(wireOf(1), last);
  for (let i = 2; i <= count + 1; i += 1) {
    [previous, last] = [last, (last * (last + previous)) % R];
    put(wireOf(i), last);
  }
  writeFileSync(wtnsPath, toWtns(values));
}
