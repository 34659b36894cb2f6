// Counts the instructions of proofs with Valgrind's Callgrind. Unlike times, the counts do not depend on the machine's load.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * Runs a command under Callgrind, and returns the counts in the files `counts` + each of `suffixes`.
 * Valgrind ignores the rounding mode that the vector kernels need, so the proofs use the portable ones.
 */
function callgrind(command, suffixes, settings = {}) {
  const folder = mkdtempSync(join(tmpdir(), "zkp-instructions-"));
  const [counts, env] = [join(folder, "counts"), { ...process.env, ZKP_DISK_CACHE_MIB: "0", ...settings, ZKP_KERNELS: "portable" }];
  // Threads that wait for work execute instructions too, so the command gets only one of the allowed processors.
  const processor = /^Cpus_allowed_list:\s*(\d+)/m.exec(readFileSync("/proc/self/status", "utf8"))[1];
  const valgrind = ["valgrind", "--tool=callgrind", `--callgrind-out-file=${counts}`];
  try {
    execFileSync("taskset", ["--cpu-list", processor, ...valgrind, ...command], { stdio: "pipe", env });
    return suffixes.map((suffix) => Number(/^(?:summary|totals): (\d+)/m.exec(readFileSync(counts + suffix, "utf8"))[1]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns a count for each file of inputs, from its text to the verified proof. `options` are those of `zkp bench timing`. */
export function countInstructions(zkp, zkey, wasm, inputs, options) {
  const proof = "zkp::apps::(anonymous namespace)::prove_for_timing(*";
  const bench = [zkp, "bench", "timing", zkey, wasm, ...inputs, "--runs", "1", ...options];
  // The command begins with two proofs that it does not measure, and its first run is in the order of the inputs.
  return callgrind(
    [`--dump-after=${proof}`, ...bench],
    inputs.map((_, i) => `.${i + 3}`),
  );
}

/** Returns the count for a whole process, which gets `settings` as further variables. By default, it has no user's cache. */
export const countOfProcess = (command, settings) => callgrind(command, [""], settings)[0];

/** Returns by how many percent the largest number exceeds the smallest. */
export const spreadInPercent = (numbers) => 100 * (Math.max(...numbers) / Math.min(...numbers) - 1);
