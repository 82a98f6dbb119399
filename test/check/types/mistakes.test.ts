/** Which of the compiler's diagnostics a check reports. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { withVariance } from "../../../scripts/build/immutable-types.js";
import { checkTypes } from "../../../src/check/types/check-types.ts";
import { type TypeCheck, typeDoubts } from "../../../src/report/type-check.ts";
import { ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

async function typesOf(...roots: string[]): Promise<TypeCheck> {
  return (await checkTypes({ mode: "note", roots }, new AbortController().signal)).types;
}

const CLEAN = { mode: "note", mistakes: [], unresolved: [], notChecked: null };

const inModel = (
  code: string,
): string => `import { changed, defineSpec, type ModelValue, type State, value } from "dscheck";
import Immutable, { List, Map, Record, Set } from "immutable";
import { EventEmitter } from "node:events";
declare const s: State, i: ModelValue<"node">, log: List<number>, terms: Map<ModelValue<"node">, number>;
declare const msg: { type: "Ask" | "Grant"; term: number };
export default defineSpec({ name: "one", model(m) {
  const nodes = m.scalarset("node", 2);
  const term = m.cell("term", 0);
  ${code}
} });`;

const MISTAKES: readonly (readonly [text: string, code: number])[] = [
  ["msg.trem", 2339],
  ["msg.object", 2339],
  ["interface Addressed { to: 1 }; (ask: Addressed & { term: 1 }) => ask.trem", 2339],
  ["log.length", 2339],
  ["Immutable.List([1]).length", 2339],
  ["log[0]", 7053],
  ['Map<string, number>()["a"] = 1', 7052],
  ["terms[i]", 2538],
  ['msg.type === "Grnat"', 2367],
  ['i === "n1"', 2367],
  ['switch (msg.type) { case "Grnat": }', 2678],
  ["term > 1", 2365],
  ["if (log.isEmpty) s.get(term)", 2774],
  ['Record({ by: null, term: 0 })().merge({ term: "1" })', 2322],
  ["Record({ term: 0 })({ trem: 1 })", 2353],
  ["Set<number>().has(i)", 2345],
  ["log.push(undefined)", 2345],
  ["((a: number, b: number) => a > b)(1)", 2554],
];

const CORRECT = [
  "const max = (a, { b }) => Math.max(a, b)",
  "const table = { a: 1 }; table[String(1)]",
  "log.last() > 1; Math.abs(log.get(0))",
  's.set(m.cell("leader", null), i)',
  "Record({ by: null })().merge({ by: i })",
  "Record({ by: null })({ by: i }).set('by', i).update('by', () => i)",
  "Record({ by: null })().merge({ by: log.isEmpty() ? i : null })",
  "Record({ last: { by: null } })().merge({ last: { by: i } })",
  "Record({ by: null })().merge({ by: log.first() })",
  "s.set(m.cell('last', value({ by: null })), changed(value({ by: null }), { by: i }))",
  "Record({ seen: List([null]) })().merge({ seen: List([i]) })",
  "Record({ seen: Map([[1, null]]), all: [] })().merge({ seen: Map([[1, i]]), all: [i] })",
  's.get(m.cell("votes", Set())).map((vote) => vote.term)',
  's.send(m.network("net", nodes, { kind: "bag" }), { type: "Ask", from: i, to: i })',
  'm.receive("Ask", m.network("net", nodes, { kind: "bag" }), "Ask", (s, ask) => s.set(term, ask.term))',
  "console.log(process.env.N, new URL(import.meta.url), structuredClone(1))",
  'class Node extends EventEmitter {}; new Node().emit("up"); let other: EventEmitter',
  "// @ts-expect-error\nmsg.trem",
];

describe("in a spec without tsconfig.json and node_modules", () => {
  const texts = [...MISTAKES.map(([text]) => text), ...CORRECT];
  let types: TypeCheck;
  beforeAll(async () => {
    types = await typesOf(...texts.map((text, at) => scratch.write(`a (1) é/${at}.ts`, inModel(text))));
  });
  const mistakesIn = (text: string) =>
    types.mistakes.filter(({ location }) => basename(location.file) === `${texts.indexOf(text)}.ts`);

  test.each(MISTAKES)("%s is a mistake", (text, code) => {
    expect(mistakesIn(text)).toMatchObject([{ code, location: { line: 9 } }]);
  });

  test.each(CORRECT)("%s is accepted", (text) => {
    expect({ ...types, mistakes: mistakesIn(text) }).toEqual(CLEAN);
  });
});

test("the aliases of tsconfig.json are followed, and an import that is not found is named", async () => {
  scratch.write(
    "aliased/tsconfig.json",
    '{ /* own */ "compilerOptions": { "baseUrl": "lib", "paths": { "@/*": ["*"] } } }',
  );
  scratch.write("aliased/lib/entry.ts", "export type Entry = { term: number };");
  const text =
    'import type { Entry } from "@/entry"; import type { B } from "./gone.ts"; (e: Entry) => e.trem;';
  expect(await typesOf(scratch.write("aliased/specs/spec.ts", text))).toMatchObject({
    mistakes: [{ code: 2339 }],
    unresolved: ["./gone.ts"],
  });
});

test("an import through baseUrl is followed", async () => {
  scratch.write("based/tsconfig.json", '{ "compilerOptions": { "baseUrl": "." } }');
  scratch.write("based/lib/log.ts", 'import { List } from "immutable"; export const log = List([1]);');
  scratch.write("based/node_modules/other/index.d.ts", "export const size: number;");
  const text = `import { log } from "lib/log"; import { size } from "other"; size.trem;
    log.length;`;
  const { mistakes, unresolved } = await typesOf(scratch.write("based/specs/spec.ts", text));
  expect(unresolved).toEqual([]);
  expect(mistakes).toMatchObject([
    { code: 2339, location: { line: 1 } },
    { code: 2339, location: { line: 2 } },
  ]);
});

test("syntax that only the compiler rejects does not make the other code look clean", async () => {
  const text = 'import data from "./data.json" assert { type: "json" }; export const size = data;';
  const doubt = { name: "syntax", location: { file: expect.stringContaining("index.ts"), line: 1 } };
  const own = await typesOf(scratch.write("asserting/node_modules/other/index.ts", text));
  expect(own.mistakes).toMatchObject([{ code: 2880 }]);
  expect(typeDoubts(own)[0]).toMatchObject(doubt);
  const using = await typesOf(scratch.write("asserting/spec.ts", 'export * from "other"; [1].size;'));
  expect(typeDoubts(using)).toMatchObject([doubt]);
});

test("mistakes in a package are reported only for a spec of that package", async () => {
  const installed = scratch.write("using/node_modules/other/index.ts", "export const size = [1].size;");
  expect(await typesOf(scratch.write("using/spec.ts", 'export { size } from "other";'))).toEqual(CLEAN);
  expect((await typesOf(installed)).mistakes).toHaveLength(1);
});

test("a package that the compiler cannot parse does not make a spec look clean", async () => {
  scratch.write("unparsed/node_modules/other/index.d.ts", "export const size: = ;");
  const types = await typesOf(scratch.write("unparsed/spec.ts", 'export { size } from "other"; [1].size;'));
  expect(types.notChecked).toMatch(/cannot parse .*other\/index.d.ts:1$/);
});

test("an interrupted compiler does not make a spec look clean", async () => {
  const roots = [scratch.write("interrupted.ts", "[1].size;")];
  const { types } = await checkTypes({ mode: "note", roots }, AbortSignal.abort());
  expect(types.notChecked).toBe("the compiler was interrupted");
});

test("the packaged specs have no mistakes", async () => {
  const roots = readdirSync(join(ROOT, "specs"), { recursive: true, encoding: "utf8" })
    .map((name) => join(ROOT, "specs", name))
    .filter((file) => file.endsWith(".ts") && readFileSync(file, "utf8").includes("defineSpec("));
  expect(roots.length).toBeGreaterThan(50);
  expect(await typesOf(...roots)).toEqual(CLEAN);
});

test("the collections of Immutable.js are annotated once, and other declarations fail the build", () => {
  const built = readFileSync(join(ROOT, "dist/check/types/immutable.d.cts"), "utf8");
  expect(built).toContain("interface Map<out K, out V>");
  expect(withVariance(built)).toBe(built);
  expect(() => withVariance("interface List<T> {}")).toThrow("instead of 15");
});
