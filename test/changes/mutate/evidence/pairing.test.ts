/** The same mutant in two versions of a spec, and a mutant as a patch. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { mutatedSource, patchOf } from "../../../../src/changes/mutate/evidence/mutant-text.ts";
import { pairedMutants } from "../../../../src/changes/mutate/evidence/pairing.ts";
import { mutantsIn } from "../../../../src/changes/mutate/mutants.ts";
import { Scratch } from "../../../cli/binary.ts";

const placedIn = (source: string) =>
  mutantsIn(source).map((mutant) => ({ path: "a.ts", file: "a.ts", source, mutant }));

/** Returns each old mutant's function and replacement, with those of its partner. */
function pairsOf(before: string, after: string): string[] {
  const [olds, news] = [before, after].map(placedIn);
  const textOf = ({ mutant }: (typeof olds)[number]): string => `${mutant.owner} ${mutant.text}`;
  return [...pairedMutants(olds, news)]
    .map(([old, now]) => `${textOf(olds[old])} = ${textOf(news[now])}`)
    .sort();
}

test("names and layout do not matter", () => {
  expect(
    pairsOf("const f = (me) => me.term + 1;", "function g(self) {\n  return (self\n.term + 1)\n}"),
  ).toEqual(["f me.term = g self\n.term"]);
});

test("a comparison keeps its partner if its operand becomes an argument", () => {
  const [before, after] = ["s.get(server, i)", "me"].map(
    (me) => `const f = () => ${me}.votes.size >= nodes.majority;`,
  );
  expect(pairsOf(before, after)).toHaveLength(3);
  expect(pairsOf(before, after.replace(">=", ">"))).toEqual([]);
});

test("another field is other code", () => {
  expect(pairsOf("const f = (me) => me.term + 1;", "const f = (me) => me.index + 1;")).toEqual([]);
});

test("a call that is added to a chain is no partner, even with the same shape", () => {
  const cells = 'const a = m.cell("a"); const b = m.cell("b");';
  const [before, after] = ["s.set(a, n)", "s.set(b, n).set(a, n)"].map(
    (code) => `${cells} const f = (s) => ${code};`,
  );
  expect(pairsOf(before, after)).toEqual(["f s = f s.set(b, n)"]);
  expect(pairsOf(before, before.replace("set(a", "set(b"))).toEqual([]);
});

test("a copy in a new function is no partner", () => {
  const [f, g] = ["f", "g"].map((name) => `m.action("${name}", (me) => me.term + 1);`);
  expect(pairsOf(f, g + f)).toEqual(["f me.term = f me.term"]);
});

test("a constant is recognized by its field", () => {
  expect(pairsOf("const f = () => ({ a: 0, b: 0 });", "const f = () => ({ c: 0, b: 0 });")).toHaveLength(1);
});

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LINES = [
  "const f = (a, b) =>",
  "  a &&",
  "  b < 2;",
  "",
  "",
  "",
  "",
  "const g = (c) => (c ? { d: 1 } : c);",
];

test.each([
  ["plain lines", `${LINES.join("\n")}\n`],
  ["CRLF", `${LINES.join("\r\n")}\r\n`],
  ["a BOM and no last line break", `\ufeff${LINES.join("\n")}`],
])("git applies the patch of each mutant to a file with %s", (_, source) => {
  expect(placedIn(source).length).toBeGreaterThan(4);
  for (const placed of placedIn(source)) {
    const file = scratch.write("a.ts", source);
    const input = patchOf(placed, "a.ts");
    execFileSync("git", ["-c", "core.autocrlf=false", "apply"], {
      cwd: scratch.directory,
      input,
      stdio: "pipe",
    });
    expect(readFileSync(file, "utf8")).toBe(mutatedSource(placed));
  }
});

test("a mutant keeps its partner if only the code that it removes is edited", () => {
  const [before, after] = ["s", "s.refuse()"].map(
    (refused) => `const f = () => isOld ? ${refused} : s.write(x);`,
  );
  expect(pairsOf(before, after)).toEqual(["f s.write(x) = f s.write(x)"]);
});
