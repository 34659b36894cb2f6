// The manual's recipes for Bun, Deno and Lambda. snarkjs passes none of them.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { installApplication, onlyOurs } from "./application.mjs";
import { recipe, recipeFiles } from "./manual.mjs";

const WHERE = 'import { where } from "snarkjs"; console.log(JSON.stringify(await where()));';
const CALL_HANDLER = `require("./index.js").handler({ x: 3, y: 5 }).then((result) => {
  const hasAddon = process.report.getReport().sharedObjects.some((path) => path.endsWith("zkp.node"));
  console.log(JSON.stringify({ ...result, hasAddon }));
});`;

test("other runtimes", onlyOurs, async (t) => {
  const project = await installApplication(t, "runtimes");
  project.write({ ...recipeFiles("prove.mjs", "handler.mjs"), "where.mjs": WHERE });
  await project.run("(cd node_modules/bun && node install.js); (cd node_modules/deno && node install.cjs)");
  // The key is gzip in two parts, which only the runtime's zlib reads.
  await project.run("{ head -c 999 product.zkey | gzip; tail -c +1000 product.zkey | gzip; } >packed; mv packed product.zkey");
  project.env.PATH = `${project.path("node_modules/.bin")}:${project.env.PATH}`;
  const printed = async (commands) => JSON.parse((await project.run(commands)).stdout);

  for (const command of recipe("bun prove.mjs").trim().split("\n")) {
    await t.test(command, async () => {
      await assertSnarkjsAccepts(await printed(command));
      await assertSnarkjsAccepts(await printed(`ZKP_WASM=true ${command}`));
      assert.equal((await printed(command.replace("prove.mjs", "where.mjs"))).place, "native");
    });
  }

  await t.test("a program that Bun has compiled", async () => {
    await project.run("bun build --compile prove.mjs --outfile ../compiled; cp product.wasm product.zkey ..");
    await assertSnarkjsAccepts(await printed("cd ..; ./compiled"));
  });

  await t.test("a bundle for Lambda, with and without the addon", async () => {
    await project.run(`${recipe("npx esbuild handler.mjs")} mv function ..`);
    project.write({ "../function/call.cjs": CALL_HANDLER });
    for (const hasAddon of [true, false]) {
      const result = await printed("cd ../function; node call.cjs; rm -rf node_modules");
      assert.equal(result.hasAddon, hasAddon);
      await assertSnarkjsAccepts(result);
    }
  });
});
