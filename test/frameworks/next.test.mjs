// The routes of Next.js prove with the addon and have a global curve, and its builds have no warning.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { freePort } from "../harness/network.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { installApplication, isReal, onlyOurs } from "./application.mjs";
import { recipeFiles } from "./manual.mjs";

const FILES = {
  ...recipeFiles("app/api/prove/route.js", "next.config.mjs"),
  "app/api/curve/route.js": `import { groth16 } from "snarkjs";
    export async function POST(request) {
      await groth16.fullProve(await request.json(), "circuits/product.wasm", "circuits/product.zkey");
      const { G1 } = globalThis.curve_bn128;
      const isRight = G1.eq(G1.double(G1.g), G1.timesScalar(G1.g, 2));
      await globalThis.curve_bn128.terminate();
      return Response.json(isRight);
    }`,
  "app/layout.js": "export default function Layout({ children }) { return <html><body>{children}</body></html>; }",
  "app/page.js": `"use client";
    import { groth16 } from "snarkjs";
    export default function Page() { return <button onClick={() => groth16.fullProve({}, "a.wasm", "a.zkey")}>Prove</button>; }`,
};
const WHERE = {
  "app/api/where/route.js": 'import { where } from "snarkjs"; export const POST = async () => Response.json(await where());',
  "pages/api/old.js": `import { where } from "snarkjs";
    export default async function handler(request, response) { response.json(await where()); }`,
};

/** Starts a server, and returns a function that posts to it. */
async function serve(t, project, cwd, args) {
  const env = { ...project.env, PORT: await freePort(), HOSTNAME: "127.0.0.1" };
  const child = spawn(process.execPath, args, { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => child.kill("SIGKILL") && once(child, "exit"));
  for await (const line of createInterface({ input: child.stdout })) {
    if (line.includes("Ready")) break;
  }
  return async (path) => (await fetch(`http://127.0.0.1:${env.PORT}${path}`, { method: "POST", body: '{"x": 3, "y": 5}' })).json();
}

async function assertProvesNatively(post) {
  await assertSnarkjsAccepts(await post("/api/prove"));
  assert.equal(await post("/api/curve"), true);
  for (const path of isReal ? [] : ["/api/where", "/api/old"]) {
    const { place, reason } = await post(path);
    assert.deepEqual({ place, reason }, { place: "native", reason: undefined }, path);
  }
}

test("Next.js", async (t) => {
  const project = await installApplication(t, "next");
  project.write({ ...FILES, ...(!isReal && WHERE) });
  await project.run("mkdir circuits; cp product.wasm product.zkey circuits/");

  for (const bundler of ["turbopack", "webpack"]) {
    const { stdout, stderr } = await project.run(`rm -rf .next; npx next build --${bundler}`);
    const options = bundler === "webpack" ? onlyOurs : {}; // snarkjs does not answer in such a route
    await t.test(`${bundler}: no warning`, options, () => assert.doesNotMatch(stdout + stderr, /warning|not found/i));
    await t.test(`${bundler}: next start`, options, async (t) => {
      await assertProvesNatively(await serve(t, project, project.folder, ["node_modules/.bin/next", "start", "-H", "127.0.0.1"]));
    });

    // As on another machine, the server is alone.
    const [deployed, away] = [join(project.scratch, bundler), join(project.scratch, "away")];
    renameSync(project.path(".next/standalone"), deployed);
    renameSync(project.folder, away);
    await t.test(`${bundler}: standalone`, options, async (t) => {
      await assertProvesNatively(await serve(t, project, deployed, ["server.js"]));
    });
    await t.test(`${bundler}: without the addon, where() says why`, onlyOurs, async (t) => {
      rmSync(join(deployed, "node_modules/@zkp-network"), { recursive: true, force: true });
      const { place, reason } = await (await serve(t, project, deployed, ["server.js"]))("/api/where");
      assert.equal(place, "wasm");
      assert.match(reason, /@zkp-network\/linux-\w+ is missing/);
    });
    renameSync(away, project.folder);
  }

  await t.test("webpack: standalone, with the addon where pnpm hides our dependencies", onlyOurs, async (t) => {
    const addon = '"./node_modules/.pnpm/node_modules/@zkp-network/*/lib/node/*"';
    project.write({ "next.config.mjs": FILES["next.config.mjs"].replace('"./circuits/*"', `$&, ${addon}`) });
    await project.run(`mkdir -p node_modules/.pnpm/node_modules; mv node_modules/@zkp-network node_modules/.pnpm/node_modules/
      rm -rf .next; npx next build --webpack; mv .next/standalone ../pnpm; rm -rf node_modules`);
    await assertProvesNatively(await serve(t, project, join(project.scratch, "pnpm"), ["server.js"]));
  });
});
