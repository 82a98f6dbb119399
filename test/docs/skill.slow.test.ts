/** Follows SKILL.md as an agent would, in a project that has only its spec. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { CHECK_FLAGS } from "../../src/check/options/option-table.ts";
import { ROOT } from "../cli/binary.ts";
import { DocumentProject } from "./document-project.ts";

const FILE = join(ROOT, "SKILL.md");
const text = readFileSync(FILE, "utf8");

function section(heading: string): string {
  const [, rest] = text.split(`\n## ${heading}\n`);
  return rest!.split("\n## ")[0]!;
}

/** The commands whose output the section does not show. */
function commandsIn(heading: string): string[] {
  return section(heading)
    .match(/(?<=^npx dscheck )[^#\n]+/gm)!
    .map((command) => command.trim());
}

function newProject(): DocumentProject {
  const project = new DocumentProject(text, { hasSizes: true });
  onTestFinished(() => project.remove());
  return project;
}

test("the skill has the header by which agents find it, and stays short", () => {
  const [, header] = /^---\n(.*?)\n---\n/s.exec(text)!;
  expect(parse(header!)).toEqual({ name: "dscheck", description: expect.stringContaining("Use it to") });
  expect(text.match(/\S+/g)!.length).toBeLessThanOrEqual(1500);
});

test("the options and the files that the skill names exist, and a copy needs no link", () => {
  const flags = text.match(/(?<=--)[a-z][a-z-]+/g)!;
  expect(flags.filter((flag) => !(flag in CHECK_FLAGS))).toEqual([]);
  const pages = text.match(/(?<=`)language\/[A-Z]+\.md/g)!.map((page) => `docs/${page}`);
  const paths = [...text.match(/(?<=node_modules\/dscheck\/)[\w/.]+/g)!, ...pages];
  expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  expect(text).not.toMatch(/\]\(/);
});

test("the skill's spec compiles and fails, with the fields of JSON that the skill names", () => {
  const project = newProject();
  expect(project.compile()).toBe("");
  const runs = commandsIn("Check it").map((command) => project.run(command));
  expect(runs.map(({ code }) => code)).toEqual([0, 12, 12]);
  const some = expect.anything();
  expect(JSON.parse(runs[2]!.stdout)).toMatchObject({
    exitCode: 12,
    conclusion: { kind: "violated" },
    summary: some,
    violations: [{ title: some, trace: some, reads: some, story: some }],
    advice: expect.arrayContaining([{ reason: some, commands: [expect.stringContaining("dscheck diff")] }]),
    error: null,
  });
});

test("the skill's repair holds, and passes the steps after a pass", { timeout: 400_000 }, async () => {
  const project = newProject();
  await expect(project.withOutput(text)).toMatchFileSnapshot(FILE);
  const { exitCode, conclusion, sizes } = project.check(["specs/replicate.ts", "--workers", "1"]);
  expect([exitCode, conclusion.allSizes?.faults.on]).toEqual([0, ["restart", "duplication"]]);
  expect(sizes).toContainEqual(expect.objectContaining({ outcome: "nothing-found" }));
  expect(commandsIn("After a pass").map((command) => project.run(command).code)).toEqual([0, 152]);

  project.write("dscheck.config.ts", /```ts\n(.*?)```/s.exec(section("After a pass"))![1]!);
  const { code, stdout, stderr } = project.run("ci");
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).toContain("older-copy.yaml");
});
