// Counts the instructions of proofs with Valgrind's Callgrind. Unlike times, the counts do not depend on the machine's load.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * Returns a count for each file of inputs, from its text to the verified proof. `options` are those of `zkp bench timing`.
 * Valgrind ignores the rounding mode that the vector kernels need, so the proofs use the portable ones.
 */
export function countInstructions(zkp, zkey, wasm, inputs, options) {
  const folder = mkdtempSync(join(tmpdir(), "zkp-instructions-"));
  const proof = "zkp::apps::(anonymous namespace)::prove_for_timing(*";
  const callgrind = ["--tool=callgrind", `--dump-after=${proof}`, `--callgrind-out-file=${join(folder, "counts")}`];
  const bench = [zkp, "bench", "timing", zkey, wasm, ...inputs, "--runs", "1", "--threads", "1", ...options];
  try {
    execFileSync("valgrind", [...callgrind, ...bench], { stdio: "pipe", env: { ...process.env, ZKP_KERNELS: "portable" } });
    // The command begins with two proofs that it does not measure, and its first run is in the order of the inputs.
    return inputs.map((_, i) => Number(/^(?:summary|totals): (\d+)/m.exec(readFileSync(join(folder, `counts.${i + 3}`), "utf8"))[1]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns by how many percent the largest number exceeds the smallest. */
export const spreadInPercent = (numbers) => 100 * (Math.max(...numbers) / Math.min(...numbers) - 1);
