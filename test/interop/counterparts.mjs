// Each command and each function of snarkjs has a counterpart, and a line in the tables of the guide.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as snarkjs from "snarkjs";
import { top } from "../harness/files.mjs";
import { realSnarkjs } from "../harness/programs.mjs";
import { check, zkp } from "./tools.mjs";

const guide = () => readFileSync(join(top, "docs/guides/from-snarkjs.md"), "utf8");

/** The words in backticks of each row of the guide's tables, by column. @returns {string[][][]} */
const rows = () =>
  guide()
    .split("\n")
    .filter((line) => line.startsWith("| "))
    .map((line) =>
      line
        .slice(1)
        .split("|")
        .map((cell) => Array.from(cell.matchAll(/`([^`]+)`/g), ([, name]) => name)),
    );

/** The name of each command of snarkjs, followed by its aliases. @returns {string[][]} */
export function commandsOfSnarkjs() {
  const source = readFileSync(join(realSnarkjs, "cli.js"), "utf8");
  const table = source.slice(source.indexOf("const commands = ["), source.indexOf("clProcessor(commands)"));
  return Array.from(table.matchAll(/cmd: (".*"),[^}]*alias: (\[.*\])/g), ([, name, aliases]) =>
    [JSON.parse(name), ...JSON.parse(aliases)].map((line) => line.replace(/ [-<[].*/, "")),
  );
}

/** Such as "zKey.newZKey". @param {object} library @returns {string[]} */
export const functionsOf = (library) =>
  Object.entries(library).flatMap(([space, members]) =>
    Object.keys(members)
      .filter((name) => typeof members[name] === "function")
      .map((name) => `${space}.${name}`),
  );

export async function checkCounterparts() {
  const table = rows();
  await check("each command of snarkjs is one of zkp, under all its names, and is in the guide", () => {
    const commands = commandsOfSnarkjs();
    assert.equal(commands.length, 42);
    for (const [name, ...aliases] of commands) {
      const [, group, rest] = name.match(/(\S+) (.*)/);
      const listed = guide().match(new RegExp(`^\\| \`${group}\` \\|.* \`${rest}\` \\((.*?)\\)`, "m"))?.[1];
      assert.deepEqual(listed?.replaceAll("`", "").split(", ").sort(), aliases.sort(), `${name} in the guide`);
      const [help, ...others] = [name, ...aliases].map((words, i) => zkp(...words.split(" "), "a.file", i ? "-h" : "--help"));
      assert.equal(help.status, 0, `${name}: ${help.stderr}`);
      assert.ok(help.stdout.includes(`zkp ${name.replace("verify r1cs", "verify")} `), `${name}: ${help.stdout}`);
      for (const other of others) assert.equal(other.stdout, help.stdout, `an alias of ${name}`);
    }
  });
  // like_snarkjs/functions.mjs calls them all.
  await check("each function of snarkjs is in the guide", () => {
    const listed = table.flatMap(([spaces, names]) => spaces.flatMap((space) => names.map((name) => `${space}.${name}`)));
    assert.deepEqual(
      functionsOf(snarkjs).filter((name) => !listed.includes(name)),
      [],
    );
  });
}
