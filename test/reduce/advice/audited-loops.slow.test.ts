/** The advice on a loop over ids whose audit makes a reduced search slow. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const IN_ACTION = 'm.action("Look", (s) => isFull(s) && s.set(on, true));';
const IN_PROPERTY = 'm.invariant("Look", (s) => isFull(s) || true);';
const LOOP = "reduce((all, i) => s.get(count, i) === max && all, true)";

/** Checks five counters. Returns the text after the label `Next`, and the place of `isFull`. */
function advice(isFull: string, use: string, max = 7) {
  const model = `const max = ${max};
    const nodes = m.scalarset("node", 5);
    const count = m.perNode("count", nodes, 0);
    m.action("Count", { i: nodes }, (s, { i }) => s.get(count, i) < max && s.set(count, i, s.get(count, i) + 1));
    const isFull = (s) => ${isFull};
    ${use}`;
  const lines = readFileSync(scratch.write("loop.js", specText({ model })), "utf8").split("\n");
  const { code, stdout } = dscheck(
    ["loop.js", "--reduce", "--no-deadlock", "--no-strict", "--workers", "1"],
    scratch.directory,
  );
  expect(code).toBe(0);
  return {
    text: stdout.split(/^Next/m)[1]?.replaceAll(/\s+/g, " ") ?? "",
    place: `loop.js:${1 + lines.findIndex((line) => line.includes(isFull))}:`,
  };
}

test.for([
  ["the nodes in an action", `nodes.${LOOP}`, IN_ACTION],
  ["a Set in a property", `nodes.toSet().${LOOP}`, IN_PROPERTY],
])("a loop over %s is named with its line", ([, isFull, use]) => {
  const { text, place } = advice(isFull, use);
  expect(text).toContain(`Look loops over ids at ${place}`);
});

test("a loop in a short search gets no advice", () => {
  expect(advice(`nodes.${LOOP}`, IN_ACTION, 2).text).toBe("");
});
