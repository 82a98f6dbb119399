/** ARCHITECTURE.md, the list of folders and the table of objections follow the source. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readText } from "../../.vitepress/links.js";
import { ROOT } from "../cli/binary.ts";

const foldersOf = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

const matchesIn = (file: string, pattern: RegExp): string[] => readText(ROOT, file).match(pattern) ?? [];

test("ARCHITECTURE.md fits on two screens before its tables of reductions and decisions", () => {
  const [text] = matchesIn("ARCHITECTURE.md", /^.*?(?=\n\| reduction \|)/s);
  expect(text.split("\n").length).toBeLessThanOrEqual(90);
});

test("the picture of the layers has exactly the folders of src", () => {
  const drawn = matchesIn("docs/images/layers.svg", /(?<="bold">)[a-z-]+(?=<)/g);
  expect(drawn.sort()).toEqual(foldersOf("src").sort());
});

test("the list of folders has every folder of src and specs", () => {
  const listed = matchesIn("docs/internals/source.md", /(?<= )[a-z-]+(?=\/)/g);
  expect(["src", "specs"].flatMap(foldersOf).filter((name) => !listed.includes(name))).toEqual([]);
});

test("the table of plans explains exactly the objections that nextPlan distinguishes", () => {
  const distinguished = matchesIn("src/search/plan/next-plan.ts", /(?<=reason [!=]== ")[a-z-]+/g);
  const [table] = matchesIn("docs/internals/search.md", /^\| objection \|.*?\n\n/gms);
  const firstColumn = table.match(/^\|.*?\|/gm)!.join();
  expect(new Set(firstColumn.match(/(?<=`)[a-z-]+(?=`)/g))).toEqual(new Set(distinguished));
});
