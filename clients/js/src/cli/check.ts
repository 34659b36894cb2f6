import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join, normalize, relative } from "node:path";

import { where, type Place } from "../node/index.js";
import { locateSnarkjs, ORIGINAL } from "../node/snarkjs.js";
import { isOurs } from "../provers/node/packages.js";
import { findSource, missingEdits, readChoices, type Plan } from "./project/edits.js";
import { dependsOnSnarkjs, installedIn, packageLabel, type Installed } from "./project/installed.js";
import { findPatches } from "./project/patches.js";
import { managerCommands, type Project } from "./project/project.js";
import { describeRequests, findRequests, isOutOfReach, keptBy, stepsForPatches, type Request } from "./project/requests.js";
import { survey, type Finding, type Survey } from "./project/survey.js";
import { describeVariables, findNeededVariables, type NeededVariable } from "./project/variables.js";

/** What `zkp-network check --json` prints. */
interface ProjectReport extends Survey {
  project: string;
  manager: string;
  proofs: Place & { why: string };
  /** NAME@VERSION of the real snarkjs, which handles the calls that this package does not support. */
  fallback: string | null;
  /** The package whose command `snarkjs` the project's scripts run, or null without node_modules/.bin. */
  command: "zkp-network" | "snarkjs" | null;
  /** The packages that have asked for something else than snarkjs 0.7. */
  requests: (Pick<Request, "wants" | "alias" | "keeps" | "changes"> & { package: string })[];
  /** The packages that probably need a variable. They do not change the exit status. */
  variables: NeededVariable[];
  /** What the user still has to do. */
  steps: string[];
}

function explain(place: Place): string {
  if (place.place === "server") return `on the server ${place.url}`;
  if (place.place === "native") return "in the process of Node";
  if (place.place === "wasm") return `in WebAssembly, on ${place.threads} threads. Not by the addon: ${place.reason}`;
  return `nowhere. ${place.reason}`;
}

// The command is a link, or with pnpm and on Windows a script that names the file.
function commandOwner({ root }: Project): ProjectReport["command"] {
  const path = join(root.folder, "node_modules/.bin/snarkjs");
  if (!existsSync(path)) return null;
  const file = "dist/cjs/cli.cjs";
  return realpathSync(path).endsWith(normalize(file)) || readFileSync(path).includes(file) ? "zkp-network" : "snarkjs";
}

function stepsFor({ source, ...rest }: Omit<Plan, "source"> & Partial<Plan>): string[] {
  const { project, installed, requests } = rest;
  const { self, install } = managerCommands(project);
  const importers = installed.filter(dependsOnSnarkjs);
  if (importers.length === 0) return [];
  const blocked = new Set(requests.filter(({ obstacle }) => obstacle).map(({ by }) => ` --replace ${by.name}`));
  const patches = stepsForPatches(rest, requests);
  // Without its patch, a package may need no option.
  const both = [...patches, `${self} switch${patches.length > 0 ? "" : [...blocked].join("")}`, install];
  if (!source) return [`add zkp-network to the dependencies in ${project.root.folder}`, ...both];
  if (patches.length + blocked.size > 0 || missingEdits({ ...rest, source }).length > 0) return both;
  const direct = installed[0].snarkjs;
  const kept = keptBy(requests);
  // A rule of npm holds for all versions of a package, so the other versions may have either snarkjs.
  const sharesRule = (one: Installed) => project.manager === "npm" && kept.some(({ name }) => name === one.name);
  const isDone = importers.every((one) => {
    if (!one.snarkjs || isOutOfReach(project, one)) return true;
    return kept.includes(one) ? !isOurs(one.snarkjs) : isOurs(one.snarkjs) || sharesRule(one);
  });
  return direct && isOurs(direct) && isDone ? [] : [install];
}

function exitStatus({ steps, proofs, copies, requests }: ProjectReport): number {
  if (steps.length > 0 || proofs.place === "nowhere") return 1;
  return copies.length > 0 || requests.some(({ keeps }) => keeps) ? 3 : 0;
}

function describe(report: ProjectReport, requests: string[]): string {
  const section = (title: string, lines: string[]): string[] => (lines.length > 0 ? ["", title, ...lines.map((line) => `  ${line}`)] : []);
  const files = (findings: Finding[]): string[] => findings.map((one) => `${one.package}: ${one.files.join(", ")}`);
  const importers = report.importers.map(
    (one) => `${one.package} gets ${one.gets ?? "nothing"}${one.gets && !one.replaced ? ", NOT REPLACED" : ""}`,
  );
  return [
    `Project: ${relative(".", report.project) || "."}, with ${report.manager}`,
    `Proofs are made ${report.proofs.why}`,
    `Groups of BLS12-381, and commands for other primes: ${report.fallback ?? `not available. For them, install ${ORIGINAL}@npm:snarkjs@0.7`}`,
    ...(report.command ? [`The command snarkjs is that of ${report.command}`] : []),
    ...section("Packages that depend on snarkjs:", importers),
    ...section("Packages that asked for another snarkjs:", requests),
    ...section("Copies of snarkjs. Programs that load these files do not use zkp-network:", files(report.copies)),
    "",
    ...describeVariables(report.variables),
    ...section("Steps that are missing:", report.steps),
  ].join("\n");
}

/** Prints the report, and returns the exit status. */
export async function check(project: Project, asJson: boolean): Promise<number> {
  const place = await where();
  const real = locateSnarkjs();
  const [installed, source] = [installedIn(project), findSource(project)];
  const facts = { project, installed, patches: findPatches(project, installed), choices: readChoices(project) };
  const requests = findRequests(facts, source?.spec);
  const report: ProjectReport = {
    project: project.root.folder,
    manager: project.manager,
    proofs: { ...place, why: explain(place) },
    fallback: real ? packageLabel(real) : null,
    command: commandOwner(project),
    ...survey(project, installed),
    requests: requests.map(({ by, wants, alias, keeps, changes }) => ({ package: by.label, wants, alias, keeps, changes })),
    variables: findNeededVariables(project, installed, requests),
    steps: stepsFor({ ...facts, source, requests }),
  };
  console.log(asJson ? JSON.stringify(report, null, 2) : describe(report, describeRequests(project, requests)));
  return exitStatus(report);
}
