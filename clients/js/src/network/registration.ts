// A server knows a circuit by the SHA-256 of its key. The client registers a key that the server does not know.
import { reading, ZkpError } from "../base/errors.js";
import { platform } from "../base/platform.js";
import type { TimingOptions, UploadOptions, ZKArtifact } from "../base/types.js";
import { nameOf, oncePerFile, plainFileOf } from "../formats/artifact.js";
import { kindOf } from "../formats/zkey.js";
import type { Client } from "./client.js";
import { timingOfTask } from "./timing.js";

export const describeKey = oncePerFile(async (zkey) => ({ digest: `sha256:${await platform().sha256(zkey)}`, ...(await kindOf(zkey)) }));

const digestOf = oncePerFile(async (file) => `sha256:${await platform().sha256(file)}`);

export interface CircuitFiles {
  zkey: ZKArtifact;
  wasm?: ZKArtifact;
}

// A name has at most 48 of these characters, and begins with a letter. If another circuit has the name of the file, the
// key would become its next version. So it gets a part of its digest, too.
async function nameFor(client: Client, zkey: ZKArtifact, digest: string): Promise<string> {
  const file = (nameOf(zkey) ?? "").replace(/[^A-Za-z0-9_.-]/g, "-").slice(0, 48);
  const digits = digest.slice("sha256:".length);
  if (!/^[A-Za-z]/.test(file)) return `key-${digits.slice(0, 12)}`;
  return (await client.hasCircuit(file)) ? `${file.slice(0, 31)}-${digits.slice(0, 16)}` : file;
}

// Calls at the same time share one upload. Different keys take turns, so that two do not find the same name free.
const uploads = new Map<string, Promise<string>>();
const lastUploads = new Map<string, Promise<unknown>>();

function register(
  client: Client,
  digest: string,
  { wasm, zkey }: Required<CircuitFiles>,
  { onUpload, timing }: UploadOptions & TimingOptions,
): Promise<string> {
  const id = `${client.url} ${digest}`;
  const start = async () => {
    await lastUploads.get(client.url)?.catch(() => {});
    const name = await nameFor(client, zkey, digest);
    // Others share the circuit, so a proof never makes it "fastest".
    const options = { onUpload, timing: timingOfTask({ timing }) };
    return client.register(name, await reading("wasm", plainFileOf(wasm)), await plainFileOf(zkey), options);
  };
  let upload = uploads.get(id);
  if (!upload) {
    upload = start().finally(() => uploads.delete(id));
    uploads.set(id, upload);
    lastUploads.set(client.url, upload);
  }
  return upload;
}

function unknownKey(client: Client, { zkey, wasm }: CircuitFiles, refusal: ZkpError, obstacle: string): ZkpError {
  const shown = (file: ZKArtifact | undefined, otherwise: string) => (typeof file === "string" ? file : otherwise);
  const files = `--wasm ${shown(wasm, "FILE.wasm")} --zkey ${shown(zkey, "FILE.zkey")}`;
  const message =
    `the server does not know this key, and ${obstacle}. Register it once, with an API key that has the role ` +
    `register: run \`zkp circuit add NAME ${files} --url ${client.url}\`, or call fullProve()`;
  return new ZkpError("not_found", message, { ...refusal, cause: refusal });
}

const hasCode = (error: unknown, code: string): error is ZkpError => error instanceof ZkpError && error.code === code;

/**
 * Calls `prove` with the server's name for the circuit, and registers the circuit if that is necessary. `hasOtherProgram`
 * says that the key is registered with another .wasm than that of `files`.
 */
export async function withCircuit<Proof>(
  client: Client,
  files: CircuitFiles,
  options: UploadOptions & TimingOptions,
  prove: (circuit: string, hasOtherProgram: boolean) => Promise<Proof>,
): Promise<Proof> {
  const { digest } = await describeKey(files.zkey);
  const compareAndProve = async (name: string) => {
    const known = files.wasm && (await client.programOf(name, options.signal));
    if (!known) return prove(name, false);
    const hasOtherProgram = known.digest !== (await reading("wasm", digestOf(files.wasm!)));
    // An earlier call with a wrong program must not block this one.
    if (known.isRejected && hasOtherProgram)
      throw new ZkpError("not_found", `${known.circuit} has this key with a program that does not fit`);
    return prove(known.circuit, hasOtherProgram);
  };
  try {
    return await compareAndProve(digest);
  } catch (refusal) {
    if (!hasCode(refusal, "not_found")) throw refusal;
    const { wasm, zkey } = files;
    if (!wasm) throw unknownKey(client, files, refusal, "prove() lacks the .wasm to register it with");
    const circuit = await register(client, digest, { wasm, zkey }, options).catch((error: unknown) => {
      if (!hasCode(error, "permission_denied")) throw error;
      throw unknownKey(client, files, refusal, "this API key or token may not register it");
    });
    return compareAndProve(circuit); // Another call may have registered it with another program.
  }
}
