// Ceremonies and setups are calls of the program zkp. This turns snarkjs' arguments into its words, and its answers into
// snarkjs' results.
import { hexToBytes } from "@noble/hashes/utils.js";

import { INSTALL_SNARKJS, ZKP_LACKS, ZkpError, needsSnarkjs } from "./errors.js";
import { namesBn254 } from "./field.js";
import { artifactOf, pathIn, writerOf } from "./files.js";
import { flawIn } from "./flaws.js";
import { warnOnConsole } from "./inputs.js";
import { logging, warnOnce } from "./log.js";
import { platform, type Command, type Word } from "./platform.js";
import type { InputFile, Logger, OutputFile, Untyped } from "./types.js";

const MOST_NAME_LENGTH = 64;

export const input = (file: InputFile): Word => ({ input: artifactOf(file) });
export const output = (file: OutputFile): Word => ({ output: pathIn(file) ?? writerOf(file) });

/** snarkjs cuts a long name, where zkp would refuse it. */
export const named = (name?: string): Word[] => (name ? [`--name=${String(name).slice(0, MOST_NAME_LENGTH)}`] : []);

/** `curve` is what `curves` returns, or its name. */
export function curveName(curve: Untyped): Word {
  const name = curve?.name ?? curve;
  if (typeof name !== "string") throw new TypeError('want a curve, such as await curves.getCurveFromName("bn128")');
  if (!namesBn254(name)) throw needsSnarkjs(`the curve ${name}`);
  return "bn128";
}

/** Returns what the program prints, of which the logger gets each line. Fails with `no_prover` if only snarkjs can help. */
export async function zkp(
  words: Word[],
  logger?: Logger,
  secrets?: Pick<Command, "secret" | "entropy">,
): Promise<string> {
  const name = words
    .filter((word) => typeof word === "string" && /^[a-z]/.test(word))
    .slice(0, 2)
    .join(" ");
  const tell = ([level, line]: [keyof Logger, string]) => logger?.[level]?.(line);
  const text = await logging(tell, (safeTell) => {
    const warn = (line: string) => safeTell(["warn", line]);
    const onProgress = (line: string) => safeTell(["debug", line]);
    const onWarning = logger?.warn ? warn : warnOnce;
    return platform().runZkp({ words, ...secrets, onProgress, onWarning, onOther: warn });
  }).catch((error: Error) => {
    throw ZKP_LACKS.test(error.message) ? needsSnarkjs(`${error.message}\nThis call`) : error;
  });
  if (text === undefined) {
    const message =
      `\`${name}\` needs Node, and there the program zkp or this package's files for WebAssembly. On Linux, install the ` +
      `package @zkp-network/linux-CPU, or put zkp on the PATH or its path into ZKP_PROGRAM. Or install snarkjs: ${INSTALL_SNARKJS}`;
    throw new ZkpError("no_prover", message);
  }
  for (const line of text.split(/\n(?!\t)/)) if (line) logger?.info?.(line); // a hash stays with its title
  return text;
}

/** The 64 bytes that zkp has printed below a line with these words. */
export function hashIn(text: string, title: string): Uint8Array {
  const digits = RegExp(`${title}.*((\\s+[0-9a-f]{8}){16})`, "i").exec(text)?.[1];
  if (!digits)
    throw new ZkpError("native", `zkp has not printed the ${title}: it belongs to another version of zkp-network`);
  return hexToBytes(digits.replace(/\s/g, ""));
}

/** What a command writes to its last argument. */
export async function jsonFrom(words: Word[], logger?: Logger): Promise<Untyped> {
  let json: unknown;
  await zkp([...words, { output: (bytes) => (json = JSON.parse(new TextDecoder().decode(bytes))) }], logger);
  return json;
}

const isErrorOfZkp = (error: unknown): error is ZkpError =>
  error instanceof ZkpError && error.code === "native" && error.message.startsWith("zkp: ");

const NO_VERDICT = /: cannot \w+|: want an? [^,]*, got |it is incomplete|compressed|interrupted|cancelled/;

/** The verdict of a command that checks files. If it could not read them, that is an error. */
export async function verdictOf(call: Promise<unknown>, logger?: Logger): Promise<boolean> {
  try {
    await call;
    return true;
  } catch (error) {
    if (!isErrorOfZkp(error) || NO_VERDICT.test(error.message)) throw error;
    // snarkjs accepts an unsafe key, so without a reason this would look like a fault of the client.
    if (flawIn(error.message)) tellRefusal(error.message, logger);
    else logger?.error?.(error.message);
    return false;
  }
}

// Few callers look at these results, so the console gets the reason if there is no logger.
const tellRefusal = (reason: string, logger?: Logger) => (logger ? logger.error?.(reason) : warnOnConsole(reason));

/** For catch(). snarkjs answers some faults with a result, and not with an error. `reason` is how zkp names them. */
export function refusal<Result>(reason: RegExp, result: Result, logger?: Logger): (error: unknown) => Result {
  return (error) => {
    if (!isErrorOfZkp(error) || !reason.test(error.message)) throw error;
    tellRefusal(error.message, logger);
    return result;
  };
}

/** Runs `zkp GROUP beacon`. Returns what it prints, or false. */
export async function addBeacon(
  group: string,
  files: Word[],
  value: string,
  exponent: number | string,
  logger?: Logger,
) {
  const iterations = parseInt(String(exponent));
  if (!/^([0-9a-f]{2}){1,255}$/i.test(value) || !(iterations >= 10 && iterations <= 63)) {
    tellRefusal("a beacon needs 1 to 255 bytes in hexadecimal digits without 0x, and an exponent from 10 to 63", logger);
    return false;
  }
  const isTruncated = refusal(/nobody can contribute/, false as const, logger);
  return zkp([group, "beacon", ...files, value, `${iterations}`], logger).catch(isTruncated);
}
