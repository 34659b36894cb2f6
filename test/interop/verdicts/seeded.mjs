// Random choices that ZKP_SEED repeats.
import { createHash } from "node:crypto";

export const seed = process.env.ZKP_SEED ?? "1";
let draws = 0;
export const seededBytes = (outputLength) => createHash("shake256", { outputLength }).update(`${seed}/${draws++}`).digest();
export const seededBelow = (limit) => seededBytes(4).readUInt32LE() % limit;
