// The names and shapes of @types/snarkjs, so that code written for snarkjs compiles.

/** Where @types/snarkjs has `any`. */
export type Untyped = any;

export type NumericString = `${number}` | string;

/** A path or URL, or the content of the file. */
export type ZKArtifact = string | Uint8Array;

/** What snarkjs calls a file in memory. Functions that write a file set `data`. */
export interface MemoryFile {
  type: string; // "mem"
  data?: Uint8Array;
}

/** A file in pages of 4 MiB. Functions that write a file set `data`. */
export interface PagedFile {
  type: string; // "bigMem"
  data?: Uint8Array[];
}

export interface NamedFile {
  type: string; // "file"
  fileName: string | URL | Uint8Array;
}

export type OutputFile = string | URL | MemoryFile | PagedFile | NamedFile;

/** A file that is refused unless it has this SHA-256, in hexadecimal digits. In Node, `url` is a path. */
export interface PinnedFile {
  url: string | URL;
  sha256: string;
}

export type InputFile = OutputFile | PinnedFile | Uint8Array | ArrayBuffer;

/** Only programs of circom 0.5 call these functions. They get the numbers of signals and components. */
export interface WitnessTrace {
  logGetSignal?(signal: number, value: bigint): void;
  logSetSignal?(signal: number, value: bigint): void;
  logStartComponent?(component: number): void;
  logFinishComponent?(component: number): void;
}

export type SignalValueType = NumericString | number | bigint | SignalValueType[];

/** The inputs of a circuit: circom's input.json. */
export interface CircuitSignals {
  [signal: string]: SignalValueType;
}

export type InputValue = SignalValueType | boolean | CircuitInputs | InputValue[];

/** The same, and also with booleans, and with buses as objects of their fields. */
export interface CircuitInputs {
  [signal: string]: InputValue;
}

export interface Groth16Proof {
  pi_a: NumericString[];
  pi_b: NumericString[][];
  pi_c: NumericString[];
  protocol: string;
  curve: string;
}

export type PublicSignals = NumericString[];

export interface ProofResult<Proof = Groth16Proof> {
  proof: Proof;
  publicSignals: PublicSignals;
}

/** snarkjs' verification_key.json for Groth16. */
export interface VerificationKey {
  protocol: string;
  curve: string;
  nPublic: number;
  vk_alpha_1: NumericString[];
  vk_beta_2: NumericString[][];
  vk_gamma_2: NumericString[][];
  vk_delta_2: NumericString[][];
  vk_alphabeta_12?: NumericString[][][];
  IC: NumericString[][];
}

export interface UploadProgress {
  /** What the server has stored, also in earlier calls. */
  sentBytes: number;
  totalBytes: number;
}

export interface UploadOptions {
  /** Rejects with the signal's reason. */
  signal?: AbortSignal;
  /** Is called when large files begin to go to a server, and after each of their parts. */
  onUpload?: (progress: UploadProgress) => void;
}

/**
 * What the time of a proof may reveal about private inputs. With "uniform", which is the default, the work is the same for all
 * inputs. With "fastest", a proof skips all work that its witness allows. "default" means uniform work, and demands nothing of a server.
 */
export type Timing = "default" | "fastest" | "uniform";

export interface TimingOptions {
  /** Without it, the timing of configure() applies, or else that of the variable ZKP_TIMING, or else the work is uniform. */
  timing?: Timing;
}

export interface InputOptions {
  /**
   * Takes an input with a magnitude of r or more modulo r, as snarkjs does, instead of refusing it. The default is that of
   * configure(), or else that of the variable ZKP_REDUCE_INPUTS.
   */
  reduceInputs?: boolean;
}

export interface KeyOptions {
  /**
   * Accepts a key with which anyone can forge proofs, and a development key for a contract. It is only for tests. The
   * default is that of configure(), or else that of the variable ZKP_ALLOW_INSECURE_SETUP.
   */
  allowInsecureSetup?: boolean;
}

/** The last argument of verify(). */
export interface VerifyOptions extends KeyOptions {
  /**
   * Takes "33", "033" and "0x21" for the same signal, as snarkjs does. The caller must then compare signals as numbers. The
   * default is that of configure().
   */
  lenient?: boolean;
}

/** The last argument of prove() and fullProve(). */
export interface ProverOptions extends UploadOptions, TimingOptions, InputOptions {
  /** WebAssembly then uses one core. */
  singleThread?: boolean;
  /** Gets growing numbers from 0 to 1. */
  onProgress?: (progress: number) => void;
}

export interface Logger {
  debug?(message: string): void;
  info?(message: string): void;
  warn?(message: string): void;
  error?(message: string): void;
}

export interface PlonkProof
  extends
    Record<"A" | "B" | "C" | "Z" | "T1" | "T2" | "T3" | "Wxi" | "Wxiw", NumericString[]>,
    Record<"eval_a" | "eval_b" | "eval_c" | "eval_s1" | "eval_s2" | "eval_zw", NumericString> {
  protocol: string;
  curve: string;
}

export interface FflonkProof {
  polynomials: Record<"C1" | "C2" | "W1" | "W2", NumericString[]>;
  evaluations: Record<
    "ql" | "qr" | "qm" | "qo" | "qc" | "s1" | "s2" | "s3" | "a" | "b" | "c" | "z" | "zw" | "t1w" | "t2w" | "inv",
    NumericString
  >;
  protocol: string;
  curve: string;
}

/** What r1cs.info returns. */
export interface R1CSInfoType
  extends
    Record<"n8" | "nVars" | "nConstraints" | "nPrvInputs" | "nPubInputs" | "nLabels" | "nOutputs", number>,
    Record<"curve" | "F" | "constraints" | "customGates" | "customGatesUses", any> {
  useCustomGates: boolean;
  prime: bigint;
}
