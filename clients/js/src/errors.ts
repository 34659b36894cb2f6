/** What is wrong with one part of a request. */
export interface InputError {
  /** A JSON pointer into the request, such as `/inputs/path/3`. */
  pointer: string;
  detail: string;
}

/**
 * An error of the network or of a task.
 *
 * `code` is the code of the API's problem documents (`invalid_argument`, `not_found`, `unauthenticated`, ...) or of a
 * failed task (`invalid_input`, `unsatisfied`, `deadline_exceeded`, ...). It is `unreachable` if the server did not
 * answer, and `no_prover` if there is nothing that could make a proof. On this machine, it is `native` if the prover
 * refuses a file or an input, `too_large` if the device lacks the memory, and `crashed` if a worker has failed.
 */
export class ZkpError extends Error {
  readonly code: string;
  readonly errors: InputError[];
  /** The HTTP status, if a server has answered. */
  readonly status?: number;
  readonly taskId?: string;
  /** Finds the request in the server's log. */
  readonly requestId?: string;

  constructor(
    code: string,
    message: string,
    more: { errors?: InputError[]; status?: number; taskId?: string; requestId?: string; cause?: unknown } = {},
  ) {
    super(message, { cause: more.cause });
    this.name = "ZkpError";
    this.code = code;
    this.errors = more.errors ?? [];
    this.status = more.status;
    this.taskId = more.taskId;
    this.requestId = more.requestId;
  }
}

export const INSTALL_SNARKJS =
  "npm install snarkjs, or npm install snarkjs-original@npm:snarkjs@0.7 where this package has taken the name snarkjs";

/** How zkp says that it lacks a curve or, if it is an old one, a command. It has written no file then. */
export const ZKP_LACKS = /is a command of snarkjs|the prime of|an unknown prime|use snarkjs for it/;

export function needsSnarkjs(what: string): ZkpError {
  return new ZkpError("no_prover", `${what} needs snarkjs: ${INSTALL_SNARKJS}`);
}
