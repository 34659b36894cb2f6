import { existsSync, realpathSync } from "node:fs";
import { join, normalize, relative } from "node:path";

import { where, type Place } from "../node/index.js";
import { findPackage, isOurs } from "../node/packages.js";
import { locateSnarkjs, ORIGINAL } from "../node/snarkjs.js";
import { platform } from "../platform.js";
import { findSource, missingEdits } from "./edits.js";
import { textOf, type Project } from "./project.js";
import { labelOf, survey, type Finding, type Survey } from "./survey.js";

/** What `zkp-network check --json` prints. */
export interface Report extends Survey {
  project: string;
  manager: string;
  proofs: Place & { why: string };
  /** NAME@VERSION of the real snarkjs, which gets the files of other curves. */
  fallback: string | null;
  /** Whose command `snarkjs` the scripts of the project run. Unknown without node_modules/.bin. */
  command: "zkp-network" | "snarkjs" | null;
  /** What the user still has to do. */
  steps: string[];
}

async function explain(place: Place): Promise<string> {
  if (place.place === "server") return "on the server of ZKP_URL";
  const notInProcess = platform().whyNotInProcess?.();
  const reason = notInProcess ? `. Not in the process of Node: ${notInProcess}` : "";
  if (place.place === "nowhere") return `nowhere. ${place.reason}${reason}`;
  if (place.place === "snarkjs") return `by the real snarkjs, because there is no server and no program zkp${reason}`;
  if (place.place === "wasm") return `in WebAssembly, on ${place.threads} threads`;
  if ((await platform().findNative())?.inProcess) return "in the process of Node";
  return `by the program ${place.program}${reason}`;
}

// A link, or with pnpm and on Windows a script that names the file.
function ownerOfCommand({ root }: Project): Report["command"] {
  const path = join(root.folder, "node_modules/.bin/snarkjs");
  if (!existsSync(path)) return null;
  const file = "dist/cjs/cli.cjs";
  return realpathSync(path).endsWith(normalize(file)) || textOf(path).includes(file) ? "zkp-network" : "snarkjs";
}

function stepsFor(project: Project, { importers }: Survey): string[] {
  const { manager, root } = project;
  const install = `${manager} install`;
  const both = [`${manager === "npm" ? "npx" : manager} zkp-network switch`, install];
  if (importers.length === 0) return [];
  if (!findSource(project)) return [`add zkp-network to the dependencies in ${root.folder}`, ...both];
  if (missingEdits(project).length > 0) return both;
  const direct = findPackage("snarkjs", join(root.folder, "package.json"));
  return direct && isOurs(direct) && importers.every(({ gets, replaced }) => replaced || !gets) ? [] : [install];
}

export async function check(project: Project): Promise<Report> {
  const place = await where();
  const real = locateSnarkjs();
  const installed = survey(project);
  return {
    project: project.root.folder,
    manager: project.manager,
    proofs: { ...place, why: await explain(place) },
    fallback: real ? labelOf(real) : null,
    command: ownerOfCommand(project),
    ...installed,
    steps: stepsFor(project, installed),
  };
}

export function statusOf({ steps, proofs, copies }: Report): number {
  if (steps.length > 0 || proofs.place === "snarkjs" || proofs.place === "nowhere") return 1;
  return copies.length > 0 ? 3 : 0;
}

export function describe(report: Report): string {
  const section = (title: string, lines: string[]): string[] =>
    lines.length > 0 ? ["", title, ...lines.map((line) => `  ${line}`)] : [];
  const files = (findings: Finding[]): string[] => findings.map((one) => `${one.package}: ${one.files.join(", ")}`);
  const importers = report.importers.map(
    (one) => `${one.package} gets ${one.gets ?? "nothing"}${one.gets && !one.replaced ? ", NOT REPLACED" : ""}`,
  );
  return [
    `Project: ${relative(".", report.project) || "."}, with ${report.manager}`,
    `Proofs are made ${report.proofs.why}`,
    `BLS12-381: ${report.fallback ?? `not available. For it, install ${ORIGINAL}@npm:snarkjs@0.7`}`,
    ...(report.command ? [`The command snarkjs is that of ${report.command}`] : []),
    ...section("Packages that depend on snarkjs:", importers),
    ...section("Copies of snarkjs. Programs that load these files do not use zkp-network:", files(report.copies)),
    ...section("Steps that are missing:", report.steps),
  ].join("\n");
}
