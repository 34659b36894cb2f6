// Which packages have asked for another snarkjs than 0.7, and whether zkp-network can stand in for it.
import { readFileSync } from "node:fs";
import { basename } from "node:path";

import intersects from "semver/ranges/intersects.js";
import validRange from "semver/ranges/valid.js";

import { DEPENDENCY_KINDS, isOurs } from "../node/packages.js";
import { ORIGINAL } from "../node/snarkjs.js";
import { dependsOnSnarkjs, filesIn, pathFrom, type Installed } from "./installed.js";
import { isYarn1, overridesOf, readOverrides, type Overrides } from "./overrides.js";
import { commandsOf, type Project } from "./project.js";
import { hasProver } from "./survey.js";

/** The user's decisions, by the names of packages. package.json has them under the key "zkp-network". */
export interface Choices {
  replace: string[];
  keep: string[];
}

export interface Request {
  by: Installed;
  /** The range or address that it has asked for. */
  wants: string;
  /** The name under which it has asked for it, unless that is snarkjs. No override reaches such a dependency. */
  alias?: string;
  /** What is different for it with zkp-network, in sentences. */
  changes: string[];
  keeps: boolean;
  /** Why no override can leave it its own snarkjs, although it needs that. */
  obstacle?: string;
  /** Whether the project's overrides gave it 0.7 already. `switch` removes these, so it records that as a choice. */
  wasOverridden?: boolean;
}

const CURRENT = "0.7.x";
// These versions have the keys, proofs and functions of 0.7 for Groth16.
const SAME_GROTH16 = ">=0.4.0 <0.7.0";
const SIGNS_OF_OLD_FORMATS = [
  {
    sign: /\b(?:plonk|fflonk)\b/,
    change: "PLONK and FFLONK have other proofs and call data than before 0.7, and the old verifiers refuse them",
  },
  {
    sign: /solidityverifier|generateverifier|\bzkesv\b|verifier_groth16/i,
    change: "Groth16's contract is named Groth16Verifier in place of Verifier, and needs a newer Solidity than 0.6",
  },
];
const SOURCES = /(?<!\.d)\.(?:[cm]?[jt]sx?|sh)$|^Makefile$/;
const IMPORTS_SNARKJS = /\b(?:from|import|require)[\s(]*["']snarkjs["']/;

/** The range of versions of the published snarkjs that a dependency means. There is none for a fork, a file or a tag. */
const rangeOf = (spec: string): string | null => validRange(spec.replace(/^npm:(?:snarkjs(?:@|$))?/, ""));
const allows = (spec: string, versions: string): boolean => rangeOf(spec) !== null && intersects(rangeOf(spec)!, versions);
const getsReal = ({ snarkjs }: Installed): boolean => snarkjs !== undefined && !isOurs(snarkjs);

/** The texts of the package's source files that mention snarkjs, by their paths. Copies of snarkjs mention everything. */
function sourcesOf(project: Project, { folder, manifest }: Installed): [string, string][] {
  const files = [...filesIn(project, folder, SOURCES)].flatMap((path): [string, string][] => {
    const bytes = readFileSync(path);
    return bytes.includes("snarkjs") && !hasProver(bytes) ? [[pathFrom(folder, path), bytes.toString()]] : [];
  });
  const scripts = Object.values((manifest as { scripts?: Record<string, string> }).scripts ?? {});
  return [...files, ["package.json", scripts.filter((script) => String(script).includes("snarkjs")).join("\n")]];
}

/** What changes for a package that has asked for `wants`, and whether that can break it. */
function compare(wants: string, sources: () => [string, string][]): { changes: string[]; isSafe: boolean } {
  const unsafe = (change: string) => ({ changes: [change], isSafe: false });
  if (rangeOf(wants) === null) return unsafe("What this fork or patched copy adds to snarkjs is missing");
  if (allows(wants, CURRENT)) return { changes: [], isSafe: true };
  if (!allows(wants, "<0.7.0")) return unsafe("What later versions add to snarkjs 0.7 is missing");
  if (!allows(wants, SAME_GROTH16)) return unsafe("The functions and files of snarkjs before 0.4 are missing or different");
  const texts = sources();
  const changes = SIGNS_OF_OLD_FORMATS.flatMap(({ sign, change }) => {
    const [path] = texts.find(([, text]) => sign.test(text)) ?? [];
    return path ? [`${change} (see ${path})`] : [];
  });
  if (changes.length > 0) return { changes, isSafe: false };
  return { changes: ["Groth16's keys and proofs stay valid, and its files show no use of PLONK or contracts"], isSafe: true };
}

/** The snarkjs with which the package works today, as a range or an address. `ours` is how the project gets zkp-network. */
function wantedBy(one: Installed, project: Project, overrides: Overrides, ours: string | undefined): string | undefined {
  const { manifest } = project.root;
  const resolve = (spec: string): string =>
    DEPENDENCY_KINDS.map((kind) => (spec.startsWith("$") ? manifest[kind]?.[spec.slice(1)] : undefined)).find(Boolean) ?? spec;
  const isOurSpec = (spec: string): boolean => spec.includes("zkp-network") || (!!ours && basename(spec) === basename(ours));
  const declared = one.declared.snarkjs as string | undefined;
  if (declared !== undefined && (isOurSpec(declared) || (one.isOwn && !getsReal(one) && /[:/]/.test(declared)))) return undefined;

  const { narrow, general } = overridesOf(one, overrides);
  // For npm, "*" means what the package has declared.
  const rules = [...narrow, ...(getsReal(one) ? general : [])].map(resolve).filter((spec) => !isOurSpec(spec));
  const spec = rules[0] === undefined || rules[0] === "*" ? declared : rules[0];
  // A tag, a catalog or a wide range says less than the version in the lock file.
  const isVague = spec === undefined || /^(?:catalog:.*|[a-z]+)$/.test(spec) || allows(spec, CURRENT);
  if (!isVague) return spec;
  const version = getsReal(one) ? one.snarkjs!.manifest.version : undefined;
  return version && !allows(version, CURRENT) ? version : spec && allows(spec, CURRENT) ? spec : version;
}

function obstacleFor({ by, wants }: Request, project: Project, installed: Installed[]): string | undefined {
  if (by.isOwn) return "the project's own packages all get the same snarkjs";
  if (!DEPENDENCY_KINDS.some((kind) => kind !== "devDependencies" && by.manifest[kind]?.snarkjs !== undefined)) {
    return "it is a peer dependency, so it gets the project's snarkjs";
  }
  const namesakes = installed.filter((one) => one.name === by.name && one.label !== by.label && dependsOnSnarkjs(one));
  if (isYarn1(project) && namesakes.some(({ declared }) => declared.snarkjs !== wants)) {
    return `Yarn 1 has one rule for all versions of ${by.name}`;
  }
  return undefined;
}

function aliasesOf(by: Installed): Request[] {
  return Object.entries(by.declared)
    .filter(([alias, spec]) => !["snarkjs", ORIGINAL].includes(alias) && /^npm:snarkjs(?:@|$)/.test(spec))
    .map(([alias, wants]) => ({ by, wants, alias, changes: [], keeps: true }));
}

/** The packages that have asked for something else than snarkjs 0.7, or that the user wants to keep their snarkjs. */
export function findRequests(project: Project, installed: Installed[], choices: Choices, ours: string | undefined): Request[] {
  const overrides = readOverrides(project);
  const requests = installed.flatMap((by): Request[] => {
    // The project's own code may import a snarkjs that a library has brought.
    const isUndeclared = !dependsOnSnarkjs(by);
    const wants = isUndeclared && !by.isOwn ? undefined : wantedBy(by, project, overrides, ours);
    const isKept = choices.keep.includes(by.name);
    if (wants === undefined) return [];
    if (allows(wants, CURRENT) && !isKept) {
      const declared = by.declared.snarkjs;
      const wasOverridden = !by.isOwn && /[\d:/]/.test(declared) && !allows(declared, CURRENT);
      if (!wasOverridden) return [];
      return [{ by, wants: declared, changes: ["Nothing, because the project's overrides gave it 0.7 before"], keeps: false, wasOverridden }];
    }
    const sources = () => sourcesOf(project, by).filter(([, text]) => !isUndeclared || IMPORTS_SNARKJS.test(text));
    if (isUndeclared && sources().length === 0) return [];
    const { changes, isSafe } = compare(wants, sources);
    const request = { by, wants, changes, keeps: isKept || (!isSafe && !choices.replace.includes(by.name)) };
    const obstacle = request.keeps ? obstacleFor(request, project, installed) : undefined;
    // A package that works without its snarkjs today is no reason to stop.
    return [obstacle && !getsReal(by) && !isKept ? { ...request, keeps: false } : { ...request, obstacle }];
  });
  return [...requests, ...installed.flatMap(aliasesOf)];
}

/** Lines for people. */
export function describeRequests(project: Project, requests: Request[]): string[] {
  const texts = requests.map(({ by, wants, alias, changes, keeps, obstacle }) => {
    if (alias) return `${by.label} asks for ${wants} under the name ${alias}, and keeps it: overrides go by the name`;
    const outcome = obstacle ? `cannot keep it: ${obstacle}` : keeps ? "keeps it" : "gets zkp-network";
    const command = `${commandsOf(project).self} switch --replace ${by.name}`;
    const details = [...changes.map((change) => `With zkp-network: ${change}`), ...(keeps ? [`To replace it anyway: ${command}`] : [])];
    return [`${by.label} asks for snarkjs ${wants}, and ${outcome}`, ...details].join("\n  ");
  });
  return [...new Set(texts)].flatMap((text) => text.split("\n"));
}
