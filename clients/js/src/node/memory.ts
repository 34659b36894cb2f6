import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { devNull, homedir } from "node:os";
import { join } from "node:path";
import { threadId } from "node:worker_threads";

import type { Memory } from "../base/platform.js";

// In a folder that only this user can read. A program that may not write there works too, but forgets its tasks when it
// ends.
function stateFolder(): string {
  try {
    return process.env.XDG_STATE_HOME || join(homedir(), ".local", "state");
  } catch {
    return devNull; // in containers, a user can be without a home
  }
}
const folder = join(stateFolder(), "zkp-network");

export const memory: Memory = {
  get: (name) => readFile(join(folder, name), "utf8").catch(() => undefined),
  async set(name, value) {
    const path = join(folder, name);
    const written = `${path}.${process.pid}.${threadId}`;
    await mkdir(folder, { recursive: true, mode: 0o700 })
      .then(() => writeFile(written, value, { mode: 0o600 }))
      .then(() => rename(written, path))
      .catch(() => {});
  },
  remove: (name) => rm(join(folder, name), { force: true }).catch(() => {}),
  async removeOlder(ms) {
    for (const name of await readdir(folder).catch(() => [])) {
      const path = join(folder, name);
      const written = await stat(path).catch(() => undefined);
      if (written && written.mtimeMs < Date.now() - ms) await rm(path, { force: true }).catch(() => {});
    }
  },
};
