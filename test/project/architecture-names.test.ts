/** One name has one meaning: a reader who searches for a type finds one definition. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const SOURCE = new URL("../../src/", import.meta.url);

const DEFINITION = /^export (?:declare |abstract |default )*(?:type|interface|class) (\w+)/gm;

/** Returns each name that several files export as a type, with those files. */
function repeatedNames(texts: ReadonlyMap<string, string>): Record<string, string[]> {
  const filesByName = new Map<string, Set<string>>();
  for (const [file, text] of texts)
    for (const [, name] of text.matchAll(DEFINITION))
      filesByName.set(name, (filesByName.get(name) ?? new Set<string>()).add(file));
  const repeated = [...filesByName].filter(([, files]) => files.size > 1);
  return Object.fromEntries(repeated.map(([name, files]) => [name, [...files]]));
}

test("no two files of src export a type, an interface or a class with the same name", () => {
  const files = readdirSync(SOURCE, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.tsx?$/.test(name),
  );
  expect(files).toContain("index.ts");
  const texts = new Map(files.map((file) => [file, readFileSync(new URL(file, SOURCE), "utf8")]));
  expect(repeatedNames(texts)).toEqual({});
});

test("a repeated name is found in any kind of definition, but not in a re-export or a private type", () => {
  const texts = new Map([
    ["a.ts", "export type Step = number;\nexport interface Trace {}"],
    ["b.ts", 'export abstract class Step {}\nexport type { Trace } from "./a.ts";'],
    ["c.ts", "export interface Step {}\ninterface Trace {}"],
  ]);
  expect(repeatedNames(texts)).toEqual({ Step: ["a.ts", "b.ts", "c.ts"] });
});
