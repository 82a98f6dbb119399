/** The commands in the headers of examples/paper. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { inNewProcess, ROOT } from "../cli/binary.ts";

const FOLDER = "examples/paper";

function commandsOf(name: string): string[] {
  const text = readFileSync(join(ROOT, FOLDER, name), "utf8");
  const commands = [...text.matchAll(/^ \* +npx dscheck (.+)$/gm)].map(([, words]) => words);
  if (commands.length === 0) throw new Error(`the header of ${name} has no command`);
  return commands;
}

function verdictOf(command: string): string {
  return command.includes("bug=") ? "VIOLATED" : "HOLDS WITHIN BOUNDS";
}

const SPECS = readdirSync(join(ROOT, FOLDER)).filter((name) => name.endsWith(".ts"));

test.for(SPECS.flatMap(commandsOf))("dscheck %s", (command) => {
  expect(inNewProcess(command.split(" ")).stdout).toContain(`Verdict   ${verdictOf(command)}`);
});

test("Zab holds without options, and gets no advice to add m.ignore, which would slow it down", () => {
  const { code, stdout } = inNewProcess([`${FOLDER}/zab.ts`, "--verbose"]);
  expect(code).toBe(0);
  expect(stdout).toContain("2,561,961 distinct");
  expect(stdout).not.toContain("m.ignore");
});

test("the seeded bug of Raft is repaired for any number of terms", () => {
  const words = `diff ${FOLDER}/raft.ts --set old:bug=true --set maxTerm=any --max-nodes 3 --max-states 1000000`;
  expect(inNewProcess(words.split(" ")).stdout).toContain("Verdict   REPAIRED");
});
