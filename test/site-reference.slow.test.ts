/** The reference pages that the site generates from the built package. */
import { createRequire } from "node:module";
import { beforeAll, expect, test } from "vitest";
import { siteOf } from "../.vitepress/pages.js";
import { referencePages } from "../.vitepress/reference/index.js";
import { prose, table } from "../.vitepress/reference/markdown.js";
import { REFERENCE_TITLES } from "../.vitepress/reference/titles.js";
import { COMMANDS } from "../src/check/options/option-table.ts";
import { OPTIONS } from "../src/io/arguments.ts";
import { ROOT } from "./cli/binary.ts";

let pages: Map<string, string>;
beforeAll(async () => {
  pages = await referencePages();
});

/** Returns the first word of each row in a section. */
function namesIn(page: string, heading: string): string[] {
  const sections = pages.get(`reference/${page}.md`)!.split(/^## /m);
  return sections.find((text) => text.startsWith(`${heading}\n`))!.match(/(?<=^\| `)[\w-]+/gm)!;
}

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
  ["configuration", "The configuration", "reportDirectory"],
  ["configuration", "A check", "skipIdle"],
  ["action", "Inputs", "upload-sarif"],
  ["parameters", "zab.ts", "lateJoin"],
  ["variants", "raft/reports/et-7331.ts", "readIndex"],
])("the page %s has a section %s with %s", (page, heading, name) => {
  expect(namesIn(page, heading)).toContain(name);
});

test("each field of the configuration has a meaning", () => {
  expect(pages.get("reference/configuration.md")!.match(/^.*(\||\*\*) +\|$/gm)).toBeNull();
});

test("the exports are those of the package and its specs", () => {
  const values = namesIn("exports", "Exports of dscheck").filter((name) => name !== "type");
  expect(values.sort()).toEqual(Object.keys(createRequire(import.meta.url)("../dist/index.js")).sort());
  expect(pages.get("reference/exports.md")).toMatch(/specs\/raft\/library\.ts.*`fullRaftParameters`/);
});

test("the signs of Markdown and HTML in a help text stay text", () => {
  expect(table(["text"], [[prose("a|b <spec> *\n`x<y`")]])).toContain("| a\\|b \\<spec\\> \\* `x<y` |");
});
