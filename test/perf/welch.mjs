// The t-test of `zkp bench timing`, for times that are taken outside of that program.
const SHARES = [0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 1];
const MIN_TIMES = 20;

/** Returns the mean, and the variance of that mean. @param {number[]} times */
function estimate(times) {
  const mean = times.reduce((sum, time) => sum + time) / times.length;
  return { mean, variance: times.reduce((sum, time) => sum + (time - mean) ** 2, 0) / (times.length - 1) / times.length };
}

/** Returns Welch's t for each share of the quickest runs, since the slowest ones are mostly noise. @param {number[][]} pair */
function testsOf(pair) {
  const all = pair.flat().sort((a, b) => a - b);
  return SHARES.map((share) => pair.map((times) => times.filter((time) => time <= all[Math.round(share * (all.length - 1))])))
    .filter((kept) => kept.every((times) => times.length >= MIN_TIMES))
    .map((kept) => kept.map(estimate))
    .map(([a, b]) => Math.abs(a.mean - b.mean) / Math.sqrt(a.variance + b.variance));
}

/** Returns the largest t between any two lists of times. @param {number[][]} lists */
export function largestT(lists) {
  if (lists.length < 2 || lists.some((times) => times.length < MIN_TIMES))
    throw new Error(`want two inputs, and ${MIN_TIMES} runs of each`);
  return Math.max(...lists.flatMap((one, i) => lists.slice(0, i).flatMap((other) => testsOf([one, other]))));
}
