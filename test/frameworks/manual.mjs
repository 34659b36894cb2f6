// The recipes of the manual for JavaScript, which tests run as they stand.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const manual = readFileSync(new URL("../../clients/js/README.md", import.meta.url), "utf8");
const blocks = [...manual.matchAll(/^```\w+\n(.*?)^```/gms)].map((match) => match[1]);

/** The block that starts with these words. @param {string} start */
export function recipe(start) {
  const found = blocks.filter((text) => text.startsWith(start));
  assert.equal(found.length, 1, `blocks that start with ${start}`);
  return found[0];
}

/** The blocks whose first lines name these files, by those names. @param {string[]} names */
export const recipeFiles = (...names) => Object.fromEntries(names.map((name) => [name, recipe(`// ${name}\n`)]));
