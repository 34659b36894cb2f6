// The command `zkp-network switch`.
import { accessSync, constants, existsSync, writeFileSync } from "node:fs";
import { relative } from "node:path";

import { findSource, missingEdits, readChoices, type Plan } from "./edits.js";
import { dependsOnSnarkjs, installedIn, type Installed } from "./installed.js";
import { commandsOf, type Project } from "./project.js";
import { describeRequests, findRequests, type Choices } from "./requests.js";

/** Throws if the package manager that has started this command would fail on the overrides. */
function requireRecentManager({ project, source, requests }: Plan): void {
  const agent = process.env.npm_config_user_agent ?? "";
  // With such an override, each later command of these versions would fail with "Invalid comparator".
  const oldNpm = /^npm\/([0-8]\.\d+|9\.[0-2])\./.exec(agent);
  if (project.manager === "npm" && oldNpm) {
    throw new Error(`npm ${oldNpm[1]} cannot override a package with a file. Use npm 10 or later for this project`);
  }
  const oldBun = /^bun\/(0\.\d+|1\.[0-3])\./.exec(agent);
  if (project.manager !== "bun" || !oldBun) return;
  const lacks = (what: string): Error => new Error(`Bun ${oldBun[1]} cannot ${what}. Use Bun 1.4 or later for this project`);
  if (source.spec.startsWith("file:")) throw lacks("override a package with a tarball");
  const kept = requests.find(({ keeps, alias }) => keeps && !alias);
  if (kept) throw lacks(`leave ${kept.by.label} its own snarkjs`);
}

/** The recorded choices, changed by those of the command line. A package may be named with its version, as reports do. */
function withOptions(recorded: Choices, options: Choices, installed: Installed[]): Choices {
  const candidates = installed.filter((one) => one.isOwn || dependsOnSnarkjs(one));
  const nameOf = (word: string): string => {
    const found = candidates.find(({ name, label }) => word === name || word === label);
    if (found) return found.name;
    throw new Error(`want one of ${[...new Set(candidates.map(({ name }) => name))].join(", ")}, got '${word}'`);
  };
  const [replace, keep] = [options.replace.map(nameOf), options.keep.map(nameOf)];
  const both = replace.find((name) => keep.includes(name));
  if (both) throw new Error(`want --replace or --keep for ${both}, got both`);
  return {
    replace: [...new Set([...recorded.replace, ...replace])].filter((name) => !keep.includes(name)),
    keep: [...new Set([...recorded.keep, ...keep])].filter((name) => !replace.includes(name)),
  };
}

/** Prints what it changes. It writes either all files or, if it throws, none. */
export function switchProject(project: Project, options: Choices & { isDryRun: boolean }): void {
  const source = findSource(project);
  if (!source) throw new Error(`install zkp-network with ${project.manager} in ${project.root.folder} first`);
  const installed = installedIn(project);
  const choices = withOptions(readChoices(project), options, installed);
  const plan = { project, source, installed, choices, requests: findRequests(project, installed, choices, source.spec) };
  requireRecentManager(plan);
  const blocked = plan.requests.filter(({ obstacle }) => obstacle);
  if (blocked.length > 0) {
    throw new Error(["nothing was changed, because working code could break.", ...describeRequests(project, blocked)].join("\n"));
  }

  const edits = missingEdits(plan);
  for (const { path } of options.isDryRun ? [] : edits) {
    if (existsSync(path)) accessSync(path, constants.W_OK);
  }
  for (const { path, text, changes } of edits) {
    if (!options.isDryRun) writeFileSync(path, text);
    for (const change of changes) console.log(`${relative(".", path)}: ${change}`);
  }
  if (plan.requests.length > 0) console.log(["", ...describeRequests(project, plan.requests), ""].join("\n"));
  if (edits.length === 0) console.log("Nothing has to change.");
  else console.log(options.isDryRun ? "Nothing was written." : `Now run: ${commandsOf(project).install}`);
}
