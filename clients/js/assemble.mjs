// Copies what build.mjs has written into the folder of a package, without the addon of this machine. Adds the files of
// snarkjs that scripts name by their paths.
//
//   node clients/js/assemble.mjs FOLDER
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

const dist = fileURLToPath(new URL("dist", import.meta.url));
const folder = process.argv[2];

rmSync(join(folder, "dist"), { recursive: true, force: true });
cpSync(dist, join(folder, "dist"), { recursive: true, filter: (path) => !basename(path).startsWith("zkp.node") });
mkdirSync(join(folder, "build"), { recursive: true });
cpSync(join(dist, "snarkjs.min.js"), join(folder, "build/snarkjs.min.js"));
writeFileSync(join(folder, "cli.js"), '#!/usr/bin/env node\nimport("./dist/cjs/cli.cjs");\n', { mode: 0o755 });
writeFileSync(join(folder, "build/cli.cjs"), '#!/usr/bin/env node\nrequire("../dist/cjs/cli.cjs");\n', { mode: 0o755 });
