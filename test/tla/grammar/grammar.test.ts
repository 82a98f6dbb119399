/**
 * The TLA+ project's tree-sitter grammar judges our parser: both accept the same texts, with the same structure, except for
 * differences.ts. Where TLA_EXAMPLES is a checkout of tlaplus/Examples, all its modules are compared too.
 */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { TlaError } from "../../../src/tla/errors.ts";
import { INFIX, PREFIX, SPELLINGS } from "../../../src/tla/syntax/symbols.ts";
import { textOf } from "../../../src/tla/values/text.ts";
import { ROOT } from "../../cli/binary.ts";
import { CORNERS, moduleOfCorner } from "../corners.ts";
import { EXPRESSIONS, moduleOf } from "../expressions.ts";
import { filesOf, MODELS } from "../models.ts";
import { programOf, recorded } from "../support.ts";
import * as temporal from "../temporal/cases.ts";
import { moduleWith, TEXTS } from "../texts.ts";
import { DIFFERENCES, moduleOfDifference } from "./differences.ts";
import { generated } from "./generated.ts";
import { ourOutline } from "./ours.ts";
import { theirOutline } from "./theirs.ts";

type Named = readonly [name: string, module: string];

/** `conflicts` counts the texts in which only our parser asks for parentheses. */
function compared(texts: readonly Named[]): { conflicts: number; different: string[] } {
  expect(texts).not.toHaveLength(0);
  const found = { conflicts: 0, different: [] as string[] };
  for (const [name, text] of texts) {
    const [ours, theirs] = [ourOutline(text), theirOutline(text)];
    if (ours instanceof TlaError ? theirs === null : JSON.stringify(ours) === JSON.stringify(theirs))
      continue;
    if (ours instanceof TlaError && ours.message.startsWith("precedence conflict")) found.conflicts++;
    else found.different.push(name);
  }
  return found;
}

const SAME = { conflicts: 0, different: [] };
const inModule = (text: string): Named => [text, moduleWith(text)];
const modulesOf = (name: string, files: Record<string, string>): Named[] =>
  Object.entries(files).flatMap(([file, text]) => (file.endsWith(".tla") ? [[name, text]] : []));
const filesIn = (directory: string): Named[] =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".tla"))
    .sort()
    .map((file) => [basename(file), readFileSync(join(directory, file), "utf8")]);

describe("the grammar and our parser agree on", () => {
  test("our files", () => {
    expect(
      compared(["examples/tla", "bench/peers/tlc"].flatMap((path) => filesIn(join(ROOT, path)))),
    ).toEqual(SAME);
  });

  test("the models and expressions of our tests, except for tabs", () => {
    const all = [
      ...Object.entries(MODELS).flatMap(([name, one]) => modulesOf(name, filesOf(one))),
      ...Object.entries(temporal.CASES).flatMap(([name, one]) => modulesOf(name, temporal.filesOf(one))),
      ...Object.entries(CORNERS).map(([name, one]): Named => [name, moduleOfCorner(one)]),
      ...Object.keys(EXPRESSIONS).map((name): Named => [name, moduleOf(name)]),
    ];
    expect(compared(all)).toEqual({ conflicts: 0, different: ["lists end by their column, with tabs"] });
  });

  test("the texts that SANY has judged, except for PlusCal", () => {
    expect(compared(TEXTS.map(([text]) => inModule(text)))).toEqual({
      conflicts: 4,
      different: [expect.stringContaining("--algorithm")],
    });
  });

  test("every spelling of an infix operator", () => {
    const spellings = [...SPELLINGS].filter(([, symbol]) => INFIX.has(symbol));
    expect(compared(spellings.map(([one]) => inModule(`A == x ${one} x`)))).toEqual(SAME);
  });

  test("the precedence of every pair of operators", () => {
    const prefixes = [...PREFIX.keys()].filter((one) => one !== "-.");
    const pairs = [...INFIX.keys()].flatMap((a) => [
      ...[...INFIX.keys()].map((b) => `x ${a} x ${b} x`),
      ...prefixes.flatMap((b) => [`${b} x ${a} x`, `x ${a} ${b} x`]),
    ]);
    expect(pairs).toHaveLength(8944);
    expect(compared(pairs.map((one) => inModule(`A == ${one}`)))).toEqual({ conflicts: 2721, different: [] });
  });

  test("random expressions with lists of bullets", async () => {
    const texts = (await generated(1500)).filter((text) => !text.includes("~ ("));
    const { conflicts, different } = compared(texts.map(inModule));
    expect(different).toEqual([]);
    expect(texts.length - conflicts).toBeGreaterThan(1300);
  });

  test.runIf(process.env.TLA_EXAMPLES)("tlaplus/Examples, except for ~(P)'", { timeout: 300_000 }, () => {
    expect(compared(filesIn(process.env.TLA_EXAMPLES!))).toEqual({
      conflicts: 0,
      different: ["MCRealTime.tla", "RealTime_SS.tla"],
    });
  });
});

test.each(Object.entries(DIFFERENCES))("SANY agrees with our parser where %s", (name, text) => {
  const module = moduleOfDifference(text);
  expect(compared([[name, module]])).not.toEqual(SAME);
  const program = ourOutline(module) instanceof TlaError ? null : programOf(module);
  const value = program && textOf(program.constant(program.expression({ file: "input", text: "A" })));
  expect(value ?? "refused").toBe(recorded("differences")[name]);
});
