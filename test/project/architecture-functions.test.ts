/** Limits the length of functions in src. A function's length includes the functions that it contains. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseAst } from "vitest/node";

const LINES_MAX = 150;

/** These stages of the hot loop must be closures, as their headers explain. */
const HOT_LOOPS = [
  "engine/loop/entries.ts: createEntries",
  "engine/loop/representatives.ts: createRepresentatives",
  "engine/loop/successors.ts: createSuccessors",
];

const SOURCES = new URL("../../src/", import.meta.url);
const FUNCTIONS = new Set(["FunctionDeclaration", "FunctionExpression", "ArrowFunctionExpression"]);

interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly id?: { readonly name: string } | null;
}

function outermostFunctions(tree: unknown): SyntaxNode[] {
  if (typeof tree !== "object" || tree === null) return [];
  const node = tree as SyntaxNode;
  return FUNCTIONS.has(node.type) ? [node] : Object.values(tree).flatMap(outermostFunctions);
}

/** Returns the name, or else the first line, of each function that is too long. */
function longFunctions(file: string, text: string): string[] {
  const lineAt = (offset: number): number => text.slice(0, offset).split("\n").length;
  return outermostFunctions(parseAst(text, { lang: file.endsWith(".tsx") ? "tsx" : "ts" }))
    .filter(({ start, end }) => text.slice(start, end).split("\n").length > LINES_MAX)
    .map(({ id, start }) => `${file}: ${id?.name ?? `line ${lineAt(start)}`}`);
}

test.each([
  ["a function", "function f() {", "}", "f"],
  ["an arrow function", "const f = () => {", "};", "line 1"],
  ["a method", "class A {\n#f(): void {", "}\n}", "line 2"],
])("%s is too long from one line above the limit", (_, opening, closing, place) => {
  const withLines = (count: number): string => opening + "\n".repeat(count - 1) + closing;
  expect(longFunctions("a.ts", withLines(LINES_MAX))).toEqual([]);
  expect(longFunctions("a.ts", withLines(LINES_MAX + 1))).toEqual([`a.ts: ${place}`]);
});

test(`only the stages of the hot loop have more than ${LINES_MAX} lines`, () => {
  const long = readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(tsx?|js)$/.test(file))
    .map((file) => file.replaceAll("\\", "/"))
    .flatMap((file) => longFunctions(file, readFileSync(new URL(file, SOURCES), "utf8")));
  expect(long.sort()).toEqual(HOT_LOOPS);
});
