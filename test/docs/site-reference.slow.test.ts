/** The reference pages that are generated from the built package. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { siteOf } from "../../.vitepress/pages.js";
import { referencePages, shippedPages } from "../../.vitepress/reference/index.js";
import { prose, table } from "../../.vitepress/reference/markdown.js";
import { REFERENCE_TITLES } from "../../.vitepress/reference/titles.js";
import { readExports } from "../../.vitepress/reference/types.js";
import { OPTIONS } from "../../src/check/command-line/arguments.ts";
import { COMMANDS } from "../../src/check/options/option-table.ts";
import { ROOT } from "../cli/binary.ts";

let pages: Map<string, string>;
let shipped: Map<string, string>;
beforeAll(async () => {
  pages = await referencePages();
  shipped = shippedPages();
});

const textOf = (page: string) =>
  pages.get(`reference/${page}.md`) ?? shipped.get(`docs/reference/${page}.md`)!;

/** Returns the first word of each row in a section. */
function namesIn(page: string, heading: string): string[] {
  const sections = textOf(page).split(/^## /m);
  return sections.find((text) => text.startsWith(`${heading}\n`))!.match(/(?<=^\| `)[\w-]+/gm)!;
}

test("the pages in docs/reference are current", async () => {
  expect(shipped.size).toBe(5);
  for (const [path, text] of shipped) await expect(text).toMatchFileSnapshot(join(ROOT, path));
});

test("each page of the sidebar exists, and has no dead link", () => {
  const { files, deadLinks } = siteOf(ROOT, pages);
  expect(deadLinks).toEqual([]);
  expect(Object.keys(REFERENCE_TITLES).filter((path) => !files.has(path))).toEqual([]);
});

test.each(COMMANDS)("%s has exactly the options that the parser accepts", (command) => {
  const accepted = Object.keys(OPTIONS).filter((name) => OPTIONS[name].of.includes(command));
  expect(namesIn("commands", `dscheck ${command}`).sort()).toEqual(
    accepted.map((name) => `--${name}`).sort(),
  );
});

test.each([
  ["CONFIGURATION", "The configuration", "reportDirectory"],
  ["CONFIGURATION", "A check", "skipIdle"],
  ["ACTION", "Inputs", "upload-sarif"],
  ["parameters", "zab.ts", "lateJoin"],
  ["variants", "raft/reports/et-7331.ts", "readIndex"],
])("the page %s has a section %s with %s", (page, heading, name) => {
  expect(namesIn(page, heading)).toContain(name);
});

test("each field of the configuration has a meaning", () => {
  expect(textOf("CONFIGURATION").match(/^.*(\||\*\*) +\|$/gm)).toBeNull();
});

test("each type of the package has a meaning for the editor", () => {
  const types = readExports([]).filter(({ isValue }) => !isValue);
  expect(types.length).toBeGreaterThan(50);
  expect(types.filter(({ comment }) => comment === "").map(({ name }) => name)).toEqual([]);
});

test("the exports are those of the package and its specs", () => {
  const values = namesIn("EXPORTS", "Exports of dscheck");
  expect(values.sort()).toEqual(Object.keys(createRequire(import.meta.url)("../../dist/index.js")).sort());
  expect(textOf("EXPORTS")).toMatch(/specs\/raft\/library\.ts.*`fullRaftParameters`/);
  expect(textOf("EXPORTS")).not.toMatch(/specs\/(?:bugs|manifest|raft\/cluster)\//);
});

test("the signs of Markdown and HTML in a help text stay text", () => {
  expect(table(["text"], [[prose("a|b <spec> *\n`x<y`")]])).toContain("| a\\|b \\<spec\\> \\* `x<y` |");
});
