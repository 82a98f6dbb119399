/** Modules and configurations: what is accepted, and what errors say. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Program } from "../../src/tla/program.ts";
import { collectModules } from "../../src/tla/sources.ts";
import { parseConfig } from "../../src/tla/syntax/config.ts";
import { parseModule } from "../../src/tla/syntax/parser.ts";
import { KEYWORDS, SPELLINGS } from "../../src/tla/syntax/symbols.ts";
import { filesOf, MODELS } from "./models.ts";
import { errorOf, programOf, recorded } from "./support.ts";
import { CONFIG, moduleWith, TEXTS } from "./texts.ts";

const SANY = recorded("texts");
const SEEDED = { seed: 28, numRuns: 600 };
const FILES = Object.values(MODELS).map(filesOf);

test.each(TEXTS)("as in SANY: %s", (text, error) => {
  expect(errorOf(() => programOf(moduleWith(text), CONFIG))).toBe(error);
  expect(SANY[text]).toBe(error === null ? "accepted" : "refused");
});

test("the error for a function with the wrong arrow names the arrow", () => {
  expect(errorOf(() => programOf(moduleWith("A == [n \\in {1} -> 0]"), CONFIG))).toBe(
    "2:7 n is not defined; to define a function, write |-> instead of ->",
  );
});

test("CRLF, a byte order mark and text after the module change nothing", () => {
  const windows = (text: string) => ({ file: "M", text: `\uFEFF${text.replaceAll("\n", "\r\n")}` });
  for (const { "M.tla": text = "", "M.cfg": config = "" } of FILES) {
    expect(parseModule(windows(`${text}" ; (*`)).module).toEqual(parseModule({ file: "M", text }).module);
    expect(parseConfig(windows(config))).toEqual(parseConfig({ file: "M", text: config }));
  }
});

test("a module may stand below the root, unless it has a file", () => {
  const text = "---- MODULE M ----\nEXTENDS N\n====\n---- MODULE N ----\n====";
  expect(
    collectModules({ file: "M", text }, () => null).map((one) => parseModule(one).module.place.line),
  ).toEqual([1, 4]);
  const beside = { file: "N", text: "---- MODULE N ----\n====" };
  expect(collectModules({ file: "M", text }, () => beside)[1]).toBe(beside);
});

test("a file decides before a community module of its name, and two modules may declare one variable", () => {
  const modules = [
    "M ---- EXTENDS Graphs, Other Go == x = 0",
    "Graphs ---- VARIABLE x SimplePath(g) == g",
    "Other ---- VARIABLE x",
  ];
  const program = new Program({
    modules: modules.map((text) => ({ file: "M", text: `---- MODULE ${text}\n====` })),
    config: { file: "M.cfg", text: CONFIG },
  });
  expect(program.variables).toHaveLength(1);
  expect(program.constant(program.expression({ file: "input", text: "SimplePath(7)" }))).toBe(7);
});

test("a damaged module or configuration is loaded, or refused in one line with a place", async () => {
  const word = fc.oneof(
    fc.constantFrom("", "\n", "x", "<1>", ...KEYWORDS, ...SPELLINGS.keys()),
    fc.string({ unit: "binary", maxLength: 2 }),
  );
  const damaged = fc.property(
    fc.constantFrom(...FILES),
    fc.constantFrom("M.tla", "M.tla", "M.cfg"),
    fc.nat(),
    fc.nat(6),
    word,
    (files, name, where, length, put) => {
      const at = where % files[name]!.length;
      const texts = { ...files, [name]: files[name]!.slice(0, at) + put + files[name]!.slice(at + length) };
      const error = errorOf(() => programOf(texts["M.tla"]!, texts["M.cfg"]));
      if (error !== null) expect(error).toMatch(/^\d+:\d+ [^\n]+$/);
    },
  );
  await fc.assert(damaged, SEEDED);
});

test("nested lists of /\\ and \\/ have the value of their tree", async () => {
  type Tree = boolean | { readonly isAnd: boolean; readonly gap: number; readonly items: readonly Tree[] };
  const { tree } = fc.letrec<{ tree: Tree }>((tie) => ({
    tree: fc.oneof(
      { maxDepth: 4 },
      fc.boolean(),
      fc.record({
        isAnd: fc.boolean(),
        gap: fc.nat(2),
        items: fc.array(tie("tree"), { minLength: 1, maxLength: 3 }),
      }),
    ),
  }));
  const holds = (one: Tree): boolean =>
    typeof one === "boolean" ? one : one.isAnd ? one.items.every(holds) : one.items.some(holds);
  const linesOf = (one: Tree): string[] =>
    typeof one === "boolean"
      ? [String(one).toUpperCase()]
      : one.items.flatMap((item) =>
          linesOf(item).map(
            (line, at) => (at > 0 ? "" : one.isAnd ? "/\\" : "\\/").padEnd(3 + one.gap) + line,
          ),
        );
  const program = programOf(moduleWith(""), CONFIG);
  await fc.assert(
    fc.property(
      tree,
      (one) =>
        program.constant(program.expression({ file: "input", text: linesOf(one).join("\n") })) === holds(one),
    ),
    SEEDED,
  );
});

describe("a wrong configuration", () => {
  const module = moduleWith("CONSTANT N ASSUME Some == N > 0 Init == x = 0 Next == x' = x F(a) == a");
  test.each([
    ["", "2:10 the constant N has no value; add CONSTANT N = ... to the configuration"],
    ["CHECK_DEADLOCK TRUE CHECK_DEADLOCK FALSE", "1:21 CHECK_DEADLOCK is given twice; keep one"],
    ["CONSTANT N", "1:11 expected = or <- after N, found the end of the file"],
    ["CONSTANT N = 4294967296", "1:14 expected a number <= 2147483647, found 4294967296"],
    ["CONSTANT N = 1", "1:46 the configuration must have either SPECIFICATION, or both INIT and NEXT"],
    ["CONSTANT N <- Init", "2:10 the constant N is replaced by a definition that depends on a variable"],
    ["CONSTANT N = 0 INIT Init NEXT Next", "2:12 the assumption Some is false"],
    ["CONSTANT N <- F", "1:15 F cannot replace N, because their parameters differ; N takes 0 arguments"],
    [
      "CONSTANT N = 1 INIT Init",
      "1:21 the configuration must have either SPECIFICATION, or both INIT and NEXT",
    ],
    ["CONSTANT N = 1 INIT Init INIT Init", "1:26 INIT is given twice; keep one"],
    [
      "CONSTANT N = 1 INVARIANT Next",
      "1:26 INVARIANT requires a state-level expression, but Next is an action",
    ],
    [
      "INVARIENT Init",
      "1:1 expected a keyword such as CONSTANT, SPECIFICATION or INVARIANT, found INVARIENT; did you mean INVARIANT?",
    ],
  ])("%s", (config, error) =>
    expect(errorOf(() => programOf(module, config).checkAssumptions())).toBe(error),
  );
});
