/** What is wrong with one part of a request. */
export interface InputError {
  /** A JSON pointer into the request, such as `/inputs/path/3`. */
  pointer: string;
  detail: string;
}

/** What is wrong: see docs/guides/errors.md. Later versions may add some. */
export type Reason =
  | "missing_file"
  | "download_failed"
  | "io_error"
  | "wrong_file"
  | "damaged_file"
  | "unsupported_curve"
  | "malformed"
  | "mismatch"
  | "wrong_input"
  | "unsatisfied"
  | "program_failed"
  | "invalid_proof"
  | "invalid_ceremony"
  | "unsafe_key"
  | "too_few_powers"
  | "unprepared_powers"
  | "truncated_powers"
  | "unusable_cache"
  | "wrong_arguments"
  | "unknown_route"
  | "upload_lost"
  | "over_quota"
  | "database_failed"
  | "storage_failed";

/** Which file or argument of a call is at fault. */
export type Subject =
  | "zkey"
  | "r1cs"
  | "ptau"
  | "wtns"
  | "wasm"
  | "sym"
  | "inputs"
  | "verification_key"
  | "proof"
  | "public_signals"
  | "challenge"
  | "response"
  | "mpcparams"
  | "cache";

/** What programs decide by. Each member is missing if it is not known. */
export interface Blame {
  reason?: Reason;
  subject?: Subject;
}

/**
 * An error of the network or of a task.
 *
 * `code` is the code of the API's problem documents (`invalid_argument`, `not_found`, `unauthenticated`, ...) or of a
 * failed task (`invalid_input`, `unsatisfied`, `deadline_exceeded`, ...). It is `unreachable` if the server did not
 * answer, and `no_prover` if there is nothing that could make a proof. On this machine, it is `native` if the prover
 * refuses a file or an input, `too_large` if the device lacks the memory, and `crashed` if a worker has failed.
 * `reason` and `subject` are the same wherever the call runs.
 */
export class ZkpError extends Error {
  readonly code: string;
  readonly reason?: Reason;
  readonly subject?: Subject;
  readonly errors: InputError[];
  /** The HTTP status, if a server has answered. */
  readonly status?: number;
  readonly taskId?: string;
  /** Finds the request in the server's log. */
  readonly requestId?: string;
  /** With the codes `cursor_expired` and `database_restored`: where the stream of results can continue. */
  readonly nextCursor?: string;

  constructor(
    code: string,
    message: string,
    more: Blame & { errors?: InputError[]; status?: number; taskId?: string; requestId?: string; nextCursor?: string; cause?: unknown } = {},
  ) {
    super(message, { cause: more.cause });
    this.name = "ZkpError";
    this.code = code;
    this.reason = more.reason;
    this.subject = more.subject;
    this.errors = more.errors ?? [];
    this.status = more.status;
    this.taskId = more.taskId;
    this.requestId = more.requestId;
    this.nextCursor = more.nextCursor;
  }
}

export const INSTALL_SNARKJS =
  "npm install snarkjs, or npm install snarkjs-original@npm:snarkjs@0.7 where this package has taken the name snarkjs";

export function needsSnarkjs(what: string, blame?: Blame): ZkpError {
  return new ZkpError("no_prover", `${what} needs snarkjs: ${INSTALL_SNARKJS}`, blame);
}

export function unknownCurve(what: string, subject?: Subject): ZkpError {
  const message = `only the curves BN254 (bn128) and BLS12-381 (bls12381) are supported, not ${what}`;
  return new ZkpError("no_prover", message, { reason: "unsupported_curve", subject });
}

/** The reason and the subject of any error. Node's errors about files get them from their codes. */
export function blameOf(error: unknown): Blame {
  const { reason, subject, code, syscall } = (error ?? {}) as Blame & { code?: unknown; syscall?: string };
  if (reason || !syscall) return { reason, subject };
  return { reason: code === "ENOENT" || code === "ENOTDIR" ? "missing_file" : "io_error", subject };
}

/** Adds a reason and a subject to an error of any class, unless it has its own. */
export function blamed<Thrown>(error: Thrown, { reason, subject }: Blame): Thrown {
  if (typeof error !== "object" || error === null) return error;
  const own = blameOf(error);
  for (const [name, value] of Object.entries({ reason: own.reason ?? reason, subject: own.subject ?? subject })) {
    if (value) Reflect.set(error, name, value);
  }
  return error;
}

/** Makes the errors of reading a file say which file it is. Errors that have no reason are not about it. */
export function reading<Result>(subject: Subject, result: Promise<Result>): Promise<Result> {
  return result.catch((error: unknown) => Promise.reject(blameOf(error).reason ? blamed(error, { subject }) : error));
}

/** An error in the content of a file. */
export const faultIn = (subject: Subject, reason: Reason, message: string): Error =>
  blamed(new Error(message), { reason, subject });

/** The error for a file whose SHA-256 is not the one that the application has named. */
export const notPinnedFile = (name: string, got: string, wanted: string): ZkpError =>
  new ZkpError("invalid_argument", `${name} is damaged, or is another file: its SHA-256 is ${got}, want ${wanted}`, {
    reason: "damaged_file",
  });
