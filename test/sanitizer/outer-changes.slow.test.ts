/** Variables that outlive the evaluations that change them. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { bundledText } from "../support/engine.ts";

const directory = realpathSync(mkdtempSync(join(tmpdir(), "dscheck-package-")));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** A package with a cache for its callers' functions, and one that only the package itself uses. */
const PACKAGE = join(directory, "node_modules/helpers/index.js");
mkdirSync(join(PACKAGE, ".."), { recursive: true });
writeFileSync(
  PACKAGE,
  `export function memoize(compute) {
  const results = new Map();
  return (key) => {
    if (!results.has(key)) results.set(key, compute(key));
    return results.get(key);
  };
}
const namesOf = memoize((path) => path.split("."));
export const get = (object, path) => namesOf(path).reduce((inner, name) => inner[name], object);
`,
);

/** What is said of a spec with some lines before it, and a guard. */
async function told(before: string, guard: string): Promise<readonly string[]> {
  const spec = await bundledText(`import { defineSpec } from "dscheck";
import { Map as ImmutableMap } from "immutable";
${before}
export default defineSpec({ name: "test", parameters: {}, model(m) {
  const x = m.cell("x", 0);
  m.action("Up", (s) => (s.get(x) < 2 && ${guard} ? s.set(x, s.get(x) + 1) : undefined));
  m.final("End", () => true);
} });
export const unused = ImmutableMap;`);
  try {
    const { specWarnings, failure } = await spec.search({ audit: false, crossCheck: false });
    expect(failure).toBeNull();
    return specWarnings.map(({ name, location }) => `${name} ${location === null ? "nowhere" : "somewhere"}`);
  } finally {
    spec.dispose();
  }
}

describe("is reported", () => {
  test.each([
    ["one that is assigned", "let isOpen = true;", "(isOpen = true)"],
    ["one that is counted up", "let isOpen = 1;", "isOpen++ > 0"],
    [
      "a native Map that is a memory",
      "const isOpen = new Map<number, boolean>();",
      "isOpen.set(s.get(x), true).size > 0",
    ],
    ["an array that grows", "const isOpen: number[] = [];", "isOpen.push(1) > 0"],
    ["a field of an object", "const isOpen = { now: false };", "(isOpen.now = true)"],
    ["an array behind an optional link", "const isOpen = { all: [0] };", "isOpen?.all.push(1)"],
    ["a table in a field", "const isOpen = { memo: {} };", "(isOpen.memo.a ??= 1)"],
    ["a field deleted behind an optional link", "const isOpen = { now: 1 };", "delete isOpen?.now"],
  ])("%s", async (_, before, guard) => {
    expect(await told(before, guard)).toEqual(["isOpen somewhere"]);
  });
});

describe("a closure is reported", () => {
  test.each([
    ["a counter", "const next = (() => { let calls = 0; return () => ++calls; })();", "next() > 0", "calls"],
    ["a parameter", "const next = ((calls) => () => ++calls)(0);", "next() > 0", "calls"],
    [
      "a Map with one key",
      "const ask = (() => { const memo = new Map(); return () => memo.has(1) || memo.set(1, 1); })();",
      "ask()",
      "memo",
    ],
    [
      "an object",
      "const ask = (() => { const memo = Object.create(null); return () => (memo.a ??= 1); })();",
      "ask()",
      "memo",
    ],
    [
      "a field of an instance",
      "class Ids { last = 0; next() { return ++this.last; } } const ids = new Ids();",
      "ids.next()",
      "this.last",
    ],
    [
      "an array that is passed on",
      "const seen = []; const note = (all) => all.push(1);",
      "note(seen)",
      "all",
    ],
    ["a generator", "const ask = ((ids) => () => ids.next())((function* () {})());", "ask()", "ids"],
    [
      "memoize of a package",
      `import { memoize } from ${JSON.stringify(PACKAGE)}; const ask = memoize(() => true);`,
      "ask(1)",
      "memoize",
    ],
  ])("%s", async (_, before, guard, name) => {
    expect(await told(before, guard)).toEqual([`${name} somewhere`]);
  });
});

describe("is no mistake", () => {
  test.each([
    ["a constant that is compared", "let isOpen = 1;", "isOpen === 1"],
    [
      "an Immutable Map, whose set() gives another",
      "const isOpen = ImmutableMap([[1, 2]]);",
      "isOpen.set(2, 3).size > 0",
    ],
    [
      "another variable of the same name",
      "const isOpen = 1;",
      "((isOpen: number) => (isOpen += 1))(isOpen) > 0",
    ],
    [
      "a local accumulator",
      "const sum = () => { let n = 0; const all = []; [1].forEach((k) => all.push((n += k))); return n; };",
      "sum() > 0",
    ],
    [
      "a table that is filled while loading",
      "const table = new Map(); [1].forEach((k) => table.set(k, k));",
      "table.has(1)",
    ],
    [
      "an instance of one evaluation",
      "class Ids { last = 0; next() { return ++this.last; } }",
      "new Ids().next()",
    ],
    ["an optional chain", "const none = null;", "none?.list.push(1).size === undefined"],
    [
      "a package's own cache",
      `import { get } from ${JSON.stringify(PACKAGE)};`,
      'get({ a: { b: 1 } }, "a.b")',
    ],
    ["a field of the same name", "const isOpen = 1;", "({ isOpen: 0 }).isOpen++ === isOpen - 1"],
  ])("%s", async (_, before, guard) => {
    expect(await told(before, guard)).toEqual([]);
  });
});
