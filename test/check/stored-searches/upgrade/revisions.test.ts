/** With which texts of a packaged spec a stored search continues. */
import { expect, test } from "vitest";
import { hashOf } from "../../../../src/check/load/content-hash.ts";
import {
  changedFile,
  type SearchedSpec,
} from "../../../../src/check/stored-searches/checkpoints/same-spec.ts";
import {
  hashesOf,
  revisionOf,
  rowOf,
  textHashOf,
} from "../../../../src/check/stored-searches/upgrade/revision-rows.ts";
import { withRevisions } from "../../../../src/check/stored-searches/upgrade/revisions.ts";

const RELEASED = 'export const url = String("a://" + "b");';
const RECORDED = 'export const url = String("a://b");';
const HELPER = "export const size = 3;";

const ROWS = [
  { file: "0.ts", ...hashesOf(RECORDED), released: [{ text: textHashOf(RELEASED), engine: 15 }] },
  { file: "1.ts", ...hashesOf(HELPER), released: [] },
].map(rowOf);

function search(version: string, engine: number, sources: readonly string[]): SearchedSpec {
  const files = sources.map((source, at) => [`${at}.ts`, hashOf(source)] as const);
  const rest = { path: "/0.ts", code: "", settings: "", environment: [], readers: [], words: [] };
  return { ...rest, version, tool: version, engine, files };
}

function continues(sources: readonly string[], { stored = [RELEASED], from = 15, to = 15 } = {}): boolean {
  const now = search("new", to, sources);
  const installed = () => sources.map((source, at) => ({ source, revision: revisionOf(ROWS[at]) }));
  return (
    changedFile(withRevisions({ about: search("old", from, stored) }, now, installed).about, now) === null
  );
}

test.each([
  RECORDED,
  `/** A comment. */\n${RECORDED} // Another one.`,
  'export const url: string = String(\n  /* inside */ "a://b",\n);',
])("a search continues with the recorded code: %j", (source) => {
  expect(continues([source])).toBe(true);
  expect(continues([source], { to: 16 })).toBe(true);
});

test.each([
  'export const url = String("a://c");',
  'export const url = /* @__PURE__ */ String("a://b");',
  `import { unused } from "./effects.ts"; ${RECORDED}`,
])("a search does not continue with other code: %j", (source) => {
  expect(continues([source])).toBe(false);
});

test("the stored text must be that of a release, with no later engine", () => {
  expect(continues([RECORDED], { stored: ["edited"] })).toBe(false);
  expect(continues([RECORDED], { from: 14, to: 16 })).toBe(true);
  expect(continues([RECORDED], { from: 16, to: 17 })).toBe(false);
});

test("every imported module must have its recorded code, even if the search was stored with its present text", () => {
  const other = "export const size = 4;";
  expect(continues([RECORDED, HELPER])).toBe(true);
  expect(continues([RECORDED, other])).toBe(false);
  expect(continues([RECORDED, other], { stored: [RELEASED, other] })).toBe(false);
});
