/**
 * What the documents show is what happens. Their commands are run with the real binary, and the output takes the place of what the
 * page prints; their tables are made from specs/patterns; their files are type-checked, and their tests run. If a page
 * differs from the result, its test fails; `npx vitest run test/docs/documents.slow.test.ts -u` writes the page anew, and the change is
 * reviewed as prose. docs/language/REFERENCE.md and docs/guides/RECIPES.md have a test of their own, and so have the samples
 * of `repl` and `explore`.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { EXIT } from "../../src/base/errors.ts";
import { CHECK_FLAGS, COMMANDS, OPTION_TABLE } from "../../src/check/options/option-table.ts";
import { ROOT } from "../cli/binary.ts";
import { skipPacking } from "../support/no-packing.ts";
import { DocumentProject, LARGE_SAMPLES, sampleInRoot } from "./document-project.ts";
import { CHAPTERS, PAGES } from "./pages.ts";
import { patternTable } from "./spec-tables.ts";

skipPacking();

function pageOf(name: string): { name: string; file: string; text: string } {
  const file = join(ROOT, name);
  return { name, file, text: readFileSync(file, "utf8") };
}

const pages = ["README.md", ...PAGES].map(pageOf);

/** These have a test of their own. */
const OTHERS = [
  "docs/language/REFERENCE.md",
  "docs/reference/MODULES.md",
  "docs/guides/RECIPES.md",
  ...CHAPTERS,
];

/** The commands of these pages always search several sizes, as a user's do. */
const WITH_SIZES = ["README.md", "docs/commands/LARGE-MODELS.md"];

const SEARCHES_MS = 400_000;

/** Output that is compared: of commands that end by themselves. */
const SAMPLE = /^```console\n\$ npx dscheck (?!repl |explore )/m;

/** Before a table that is made. */
const MARK = /^<!-- [a-z-]+ -->$/m;

describe.each(
  pages.filter(({ name, text }) => !OTHERS.includes(name) && (SAMPLE.test(text) || MARK.test(text))),
)("$name", { tags: "costly" }, ({ name, file, text }) => {
  const project = new DocumentProject(text, { hasSizes: WITH_SIZES.includes(name) });
  afterAll(() => project.remove());

  test("its commands print what it says, and its tables are those of the specs", {
    timeout: SEARCHES_MS,
  }, async () => {
    await expect(withPatterns(project.withOutput(text))).toMatchFileSnapshot(file);
  });

  test.runIf(text.includes("```ts file="))(
    "its files are accepted by the compiler, and its tests pass",
    () => {
      expect(project.compile()).toBe("");
      if (!/^```ts file=\S+\.test\.ts$/m.test(text)) return;
      const { status, output } = project.test();
      expect(status, output).toBe(0);
      expect(output).toMatch(/1 passed/);
    },
  );
});

test("the variant in specs/zab/README.md is accepted by the compiler", { tags: "costly" }, ({
  onTestFinished,
}) => {
  const project = new DocumentProject(pageOf("specs/zab/README.md").text);
  onTestFinished(() => project.remove());
  expect(project.compile()).toBe("");
});

test("reproduce shows the snapshot and the abort of mallory-11 in at most 200 lines", {
  tags: "costly",
  timeout: SEARCHES_MS,
}, () => {
  const { stdout } = sampleInRoot(["reproduce", "mallory-11"]);
  expect(stdout.match(/^Verdict {3}VIOLATED/gm)).toHaveLength(3);
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(
    /Cause Step 15, .* could if disk\[n1\]\.taking were still 0/,
  );
  const second = stdout.slice(stdout.indexOf("Run 2 of 3"), stdout.indexOf("Run 3 of 3"));
  expect(second).toMatch(
    /Partition.*Crash.*LoseSegment.*assertion in action HandleAppendEntries after 10 steps/s,
  );
  expect(stdout.trimEnd().split("\n").length, stdout).toBeLessThanOrEqual(200);
});

test("the command for the tests is on a line of its own in README.md, where .ci/run finds it", () => {
  expect(pages[0]!.text).toContain("\nnpm ci && npm test\n");
});

test.each(pages)("the samples of $name are marked as such, so that a test runs them", ({ text }) => {
  expect(text.match(/^```(?!console$).*\n\$ .*/gm)).toBeNull();
});

test.each(LARGE_SAMPLES)("a page has the large sample %s", (words) => {
  expect(pages.some(({ text }) => text.includes(`$ npx dscheck ${words}\n`))).toBe(true);
});

test("the code in SPECS.md is from the paper's Raft", () => {
  const code = (text: string): string => text.replaceAll(/\/\/.*|\s/g, "");
  const [, shown] = /```ts\n(.*?)```/s.exec(pageOf("docs/protocols/SPECS.md").text)!;
  expect(code(readFileSync(join(ROOT, "examples/paper/raft.ts"), "utf8"))).toContain(code(shown!));
});

test("the spec in README.md holds once its votes are persistent", ({ onTestFinished }) => {
  const project = new DocumentProject(pages[0]!.text.replace("persistent: false", "persistent: true"), {
    hasSizes: true,
  });
  onTestFinished(() => project.remove());
  const { exitCode, sizes } = project.check(["examples/election.ts", "--workers", "1"]);
  expect(exitCode).toBe(0);
  expect(sizes).toContainEqual(expect.objectContaining({ label: "restart=any", outcome: "holds" }));
});

test("the spec in README.md is the file that it names", () => {
  const spec = readFileSync(join(ROOT, "examples/election.ts"), "utf8");
  expect(pages[0]!.text).toContain(`file=examples/election.ts\n${spec}\`\`\``);
});

test("the project of README.md fails after its edit", { tags: "costly", timeout: SEARCHES_MS }, ({
  onTestFinished,
}) => {
  const steps = /--pattern ([\w-]+)` creates.*?delete `(.*?)`.*?`npx dscheck (.*?)` then reports `(.*?)`/s;
  const [, pattern, deleted, command, verdict] = steps.exec(pages[0]!.text)!;
  const project = new DocumentProject("", { hasSizes: true });
  onTestFinished(() => project.remove());
  project.initWithout(pattern!, deleted!);
  const { code, stdout } = project.run(command!);
  expect([code, stdout]).toEqual([1, expect.stringContaining(verdict!)]);
});

test("the driver in REAL-CODE.md is the one that its commands run", () => {
  const driver = readFileSync(join(ROOT, "examples/drivers/toy/module.mjs"), "utf8");
  expect(pageOf("docs/real-code/REAL-CODE.md").text).toContain(driver);
});

test("no two samples share a file name", () => {
  const names = pages.flatMap(({ text }) => text.match(/(?<=^```ts file=(?:\S+\/)?)[^\s/]+$/gm) ?? []);
  expect(names.length).toBeGreaterThan(10);
  expect(names.filter((name, at) => names.indexOf(name) < at)).toEqual([]);
});

test("each message that ROUNDS.md explains is in the source", () => {
  const folder = join(ROOT, "src/reduce/rounds");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    name.endsWith(".ts"),
  );
  const source = files.map((name) => readFileSync(join(folder, name), "utf8")).join("\n");
  const keys = pageOf("docs/reference/ROUNDS.md").text.match(/(?<=^\| )`[^|]+/gm)!;
  const messages = keys.flatMap((key) => [...key.matchAll(/(`+)(.+?)\1(?!`)/g)].map(([, , text]) => text!));
  // The source builds this one from the kind of the network.
  const lacking = messages.filter((text) => !source.replaceAll("\\`", "`").includes(text));
  expect(lacking).toEqual(["is a fifo network"]);
});

test("docs/reference/CONFIGURATION.md has every option of check()", () => {
  const textOf = (name: string): string => pages.find((page) => page.name === name)!.text;
  const isIn = (text: string, name: string): boolean =>
    [...text.matchAll(/^\|(.*?)\|/gm)].some(([, cell]) => cell!.includes(`\`${name}\``));
  expect(
    Object.keys(OPTION_TABLE).filter((name) => !isIn(textOf("docs/reference/CONFIGURATION.md"), name)),
  ).toEqual([]);
});

test("docs/commands/CLI.md has every flag of a check, every command and every exit code", () => {
  const { text } = pages.find(({ name }) => name === "docs/commands/CLI.md")!;
  const flags = Object.entries(CHECK_FLAGS).filter(([, { of }]) => of.includes("check"));
  expect(flags.filter(([name]) => !text.includes(`\`--${name}`))).toEqual([]);
  expect(COMMANDS.filter((name) => name !== "check" && !text.includes(`npx dscheck ${name}`))).toEqual([]);
  expect(
    Object.values(EXIT).filter((code) => !new RegExp(`^\\|.*\\b${code}\\b.*\\|`, "m").test(text)),
  ).toEqual([]);
});

test("only docs/commands/CLI.md has tables of exit codes, apart from those of verdicts", () => {
  const header = /^(?!\| verdict \|)(?:\|.*)?\| (?:exit )?code \|.*\n\|[-:| ]+$/im;
  expect(pages.filter(({ text }) => header.test(text)).map(({ name }) => name)).toEqual([
    "docs/commands/CLI.md",
  ]);
});

/** A page with the table of patterns between its marks made anew. */
function withPatterns(text: string): string {
  return text.replace(/(?<=<!-- patterns -->\n).*?(?=<!-- \/patterns -->)/s, patternTable);
}
