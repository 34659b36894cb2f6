// Libraries from npm prove and verify unmodified, in a project that has replaced snarkjs. It installs about 600 MB.
// ZKP_MANAGERS has names from project.mjs. Only npm has a lock file here; the others make one.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { top } from "../harness/files.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { Project } from "./project.mjs";

const LIBRARIES = ["@solarity/zkit", "circomkit", "maci-circuits", "@iden3/js-jwz", "@semaphore-protocol/proof"];

const versionsIn = (project) =>
  Object.entries(JSON.parse(project.read("package-lock.json")).packages).map(
    ([path, { version }]) => `${path.split("node_modules/").at(-1)}@${version}`,
  );

for (const manager of (process.env.ZKP_MANAGERS ?? "npm-11").split(" ")) {
  test(manager, async (t) => {
    const project = new Project(t, manager);
    const isNpm = project.manager.name === "npm";
    const filter = (path) => !path.endsWith("node_modules") && (isNpm || !path.endsWith("package-lock.json"));
    cpSync(join(top, "test/projects/libraries"), project.folder, { recursive: true, filter });
    project.copyCircuit();
    project.env.npm_config_ignore_scripts = project.env.pnpm_config_ignore_scripts = "true";
    await project.run(isNpm ? "npm ci" : `${project.manager.name} install`);

    const before = isNpm ? versionsIn(project) : [];
    await project.run(project.steps().join("\n"), 3);
    if (isNpm) {
      const added = versionsIn(project).filter((one) => !before.includes(one));
      assert.deepEqual(
        added.filter((one) => !/^(snarkjs|@?zkp-network.*)@/.test(one)),
        [],
      );
    }

    // The real snarkjs is gone, and none of the five has a copy for Node. So their proofs can only be ours.
    const report = await project.check(3);
    assert.deepEqual([report.fallback, report.proofs.why], [null, "in the process of Node"]);
    assert.deepEqual(
      report.importers.filter(({ replaced }) => !replaced),
      [],
    );
    assert.deepEqual(report.variables, []);
    assert.deepEqual(report.copies, [
      { package: "@iden3/js-jwz@1.13.1", files: ["dist/browser/umd/index.js"] },
      { package: "rlnjs@3.3.0", files: ["dist/index.mjs"] },
    ]);

    for (const library of LIBRARIES) {
      await t.test(library, async () => {
        const result = await project.node(`application.mjs ${library}`);
        await assertSnarkjsAccepts(result, project.path(result.keyFile));
        // Our prover refuses this setting, which snarkjs would ignore.
        await project.run(`ZKP_PROOFS_AT_ONCE=0 ${project.manager.node ?? "node"} application.mjs ${library}`, 1);
      });
    }
  });
}
