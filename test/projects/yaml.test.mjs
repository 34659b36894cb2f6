// Random edits of random layouts of pnpm-workspace.yaml. ZKP_SEED is the first seed, and ZKP_CASES their number.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, top } from "../harness/files.mjs";

const client = createRequire(join(top, "clients/js/package.json"));
const parse = (text) => client("yaml").parse(text, { merge: true });

const KEYS = ["snarkjs", "a>snarkjs", "@b/c@1.0.0>snarkjs", "d", "e@^1"];
const VALUES = ["0.7.5", "^0.5.0", "file:vendor/it's #1.tgz", "*", "npm:f@1"];

function pickerOf(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  return (...choices) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)];
  };
}

/** Returns a file. Each comment has a number, and that behind a rule also has the rule's key. */
function layoutOf(pick) {
  let count = 0;
  const comment = (key = "") => pick("", "", `${pick(" ", "   ")}# <${count++}:${key}>`);
  const between = (indent) => pick("", "", "\n", `${pick("", indent)}# <${count++}:>\n`);
  const scalar = (text) =>
    pick(JSON.stringify(text), `'${text.replaceAll("'", "''")}'`, /^[@*]| #/.test(text) ? JSON.stringify(text) : text);
  const value = () => pick(scalar(pick(...VALUES)), scalar(pick(...VALUES)), "", pick("~", "null", "1", "!!str 2"));
  const [outer, step] = [pick("", "", " "), pick(" ", "  ", "    ")];
  const inner = outer + step;
  const keys = KEYS.filter(() => pick(true, false));
  if (pick(true, false)) keys.reverse();

  const inBlock = (key) => {
    const usual = `:${pick(" ", "   ")}${value()}`.trimEnd() + comment(key);
    const below = `${comment(key)}\n${inner}${step}${scalar("0.6.0")}`;
    return `${between(inner)}${inner}${scalar(key)}${pick(usual, usual, usual, `:${below}`, `: >-${below}`)}\n`;
  };
  const inFlow = (key) => `${scalar(key)}: ${value()}`;
  const [anchor, name] = [pick("", "", "", "", " &all"), pick("overrides", "'overrides'")];
  const flowLines = () => keys.map((key) => `${between(inner)}${inner}${inFlow(key)},${comment(key)}\n`).join("");
  const overrides = pick(
    () => `${comment()}\n${keys.map(inBlock).join("")}`,
    () => `${comment()}\n${keys.map(inBlock).join("")}`,
    () => ` {${pick("", " ")}${keys.map(inFlow).join(pick(", ", " , "))} }${comment()}\n`,
    () => ` {${comment()}\n${flowLines()}${inner}}\n`,
    () => ` ${pick("~", "null")}${comment()}\n`,
  )();
  const isShared = anchor !== "" && pick(true, false);
  const sections = [
    pick("", `packages:${comment()}\n${pick(outer, inner)}- a${comment()}\n`),
    isShared || pick(true, true, true, false) ? `${name}:${anchor}${overrides}` : "",
    isShared ? "catalog: *all\n" : pick("", `catalog:\n${inner}snarkjs: 0.7.0${comment()}\n`, `note: |\n${inner}text\n`),
  ];
  const body = sections.map((section) => between("") + (section && outer + section)).join("");
  const text = pick("", "", "---\n") + pick(body, body, body.replace(/(?<!text)\n$/, ""), `${body}...\n`);
  return { text: pick("", "", "\uFEFF") + text.replaceAll("\n", pick("\n", "\r\n")), isShared };
}

test("an edit of YAML gives the wanted data and keeps the comments, unless an alias forbids it", () => {
  const folder = scratchFolder();
  const [outfile, path] = [join(folder, "module.cjs"), join(folder, "pnpm-workspace.yaml")];
  const entryPoints = [join(top, "clients/js/src/cli/project/yaml_file.ts")];
  client("esbuild").buildSync({ entryPoints, bundle: true, platform: "node", outfile });
  const { editYaml } = client(outfile);

  const first = Number(process.env.ZKP_SEED ?? 1);
  for (let seed = first; seed < first + Number(process.env.ZKP_CASES ?? 300); ++seed) {
    const pick = pickerOf(seed);
    const { text, isShared } = layoutOf(pick);
    const data = parse(text.replace("\uFEFF", "")) ?? {};
    const wanted = { ...data.overrides };
    for (const key of KEYS)
      pick(
        () => {},
        () => delete wanted[key],
        () => (wanted[key] = pick(...VALUES)),
      )();
    wanted.snarkjs = "file:new.tgz";
    writeFileSync(path, text);
    const edit = () =>
      editYaml(path, "overrides", (table) => {
        for (const key of KEYS) if (!(key in wanted)) delete table[key];
        return Object.keys(Object.assign(table, wanted));
      }).text;

    const about = `seed ${seed}:\n${text}\n`;
    if (isShared) {
      assert.throws(edit, /anchors and aliases/, about);
      continue;
    }
    assert.doesNotThrow(edit, about);
    const edited = edit();
    assert.deepEqual(parse(edited.replace("\uFEFF", "")), { ...data, overrides: wanted }, about + edited);
    for (const [comment, key] of text.matchAll(/# <\d+:(.*)>/g)) {
      assert.ok(edited.includes(comment) || (key && !(key in wanted)), `${comment} is lost with ${about}${edited}`);
    }
    assert.equal(edited.startsWith("\uFEFF"), text.startsWith("\uFEFF"), about);
    if (text.includes("\r\n")) assert.doesNotMatch(edited, /(?<!\r)\n/, about);
  }
});
