/** "any" covers the bounded models only if the parameter is only a limit. The check and diff ask the same question. */
import { createRequire } from "node:module";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { checkOptions } from "../../../src/check/options/options.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

// A thread needs the built package.
const require = createRequire(import.meta.url);
const built: typeof import("../../../src/check/load/spec-thread.ts") = require("../../../dist/check/load/spec-thread.js");
const DIFF = new URL("../../../dist/changes/diff/diff-worker.js", import.meta.url);

const scratch = new Scratch();
afterAll(() => scratch.remove());

const spec = (declarations: string, options = ""): string => `import { defineSpec, integer } from "dscheck";
import { Record } from "immutable";
const Server = Record({ term: 0 }, "Server");
export default defineSpec({
  name: "terms",
  parameters: { maxTerm: integer({ default: 5, max: 20, ${options} meaning: "the highest term" }) },
  model(m, p) {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode("server", nodes, Server());
    const net = m.network("net", nodes, { kind: "set" });
    const terms = m.bound("terms", p.maxTerm);
    m.action("Stand", { i: nodes }, (s, { i }) => {
      const term = s.get(server, i).term + 1;
      if (!s.within(terms, term)) return;
      return s.set(server, i, Server({ term })).send(net, nodes.others(i).map((to) => ({ type: "Ask", from: i, to, term })));
    });
    m.receive("OnAsk", net, "Ask", (s, { to, term }) => (term > s.get(server, to).term ? s.set(server, to, Server({ term })) : s));
    m.invariant("Natural", { i: nodes }, (s, { i }) => s.get(server, i).term >= 0);
    ${declarations}
  },
});`;

const IN_RANGE = 'm.invariant("InRange", { i: nodes }, (s, { i }) => s.get(server, i).term < terms.limit);';
const AT_LIMIT =
  'm.action("Wrap", { i: nodes }, (s, { i }) => s.get(server, i).term === p.maxTerm && s.set(server, i, Server({ term: -1 })));';

function run(text: string, words: string) {
  scratch.write("terms.ts", text);
  const ran = dscheck(
    ["terms.ts", "--workers", "1", "--no-deadlock", ...words.split(" ")],
    scratch.directory,
  );
  return { ...ran, text: (ran.stdout + ran.stderr).replaceAll(/\s+/g, " ") };
}

test.each(["", "allowsAny: true,"])("an invariant that reads its bound is not checked (%s)", (options) => {
  const { code, text } = run(spec(IN_RANGE, options), "--set maxTerm=any");
  expect(text).toMatch(
    /Checked Natural holds .* \[not-checked:InRange\] Verdict IN DOUBT: .* InRange was NOT CHECKED \(maxTerm=any\)/,
  );
  expect(text).toMatch(/terms\.ts:19: The spec uses maxTerm for more than a limit/);
  expect(code).toBe(EXIT.stopped);
});

test.each([
  ["an invariant", 'm.invariant("Room", { i: nodes }, (s, { i }) => fits(s, i));'],
  ["a step property", 'm.stepProperty("Room", { i: nodes }, (s, t, { i }) => fits(t, i));'],
  [
    "a late test",
    'm.invariant("Room", { i: nodes }, (s, { i }) => s.get(server, i).term === 0 || fits(s, i));',
  ],
])("%s is not checked if it tests a bound that a helper returns", (_, property) => {
  const text = spec(`const boundOf = () => terms;
    const fits = (s, i) => s.within(boundOf(), s.get(server, i).term + 1);
    ${property}`);
  expect(run(text, "--set maxTerm=1").text).toMatch(/VIOLATED: .* Room/);
  expect(run(text, "--set maxTerm=any").text).toMatch(/Checked Natural holds .* Room was NOT CHECKED/);
});

test("a spec that tests for Infinity is checked, with a doubt", () => {
  const { text } = run(
    spec('if (p.maxTerm === Infinity) m.invariant("Also", () => true);'),
    "--set maxTerm=any",
  );
  expect(text).toMatch(/Natural and Also hold .* tests whether maxTerm is Infinity.* Verdict IN DOUBT/);
});

test("no property is checked if a step depends on the bound", () => {
  expect(run(spec(AT_LIMIT), "--set maxTerm=1").code).toBe(EXIT.invariant);
  const { text } = run(spec(AT_LIMIT), "--set maxTerm=any");
  expect(text).toMatch(/Verdict IN DOUBT: .* Natural was NOT CHECKED/);
  expect(text).not.toContain("This covers any number");
});

test("a goal that reads the bound is not checked, and does not count as unreached", () => {
  const goal = 'm.reachable("Last", { i: nodes }, (s, { i }) => s.get(server, i).term === p.maxTerm);';
  expect(JSON.parse(run(spec(goal), "--set maxTerm=any --format json").stdout)).toMatchObject({
    exitCode: EXIT.stopped,
    conclusion: { kind: "in-doubt", notChecked: { properties: ["Last"] } },
  });
});

test("a property that reads the bound can still be violated", () => {
  const early = IN_RANGE.replace("< terms.limit", "< terms.limit && s.get(server, i).term === 0");
  expect(run(spec(early), "--set maxTerm=any").code).toBe(EXIT.invariant);
});

test("the name and the meaning of a parameter do not decide whether it may be any", () => {
  const reworded = spec(IN_RANGE).replaceAll("maxTerm", "top").replace("the highest term", "a number");
  expect(run(reworded, "--set top=any").code).toBe(EXIT.stopped);
  const unbounded = spec(IN_RANGE.replace("terms.limit", "p.maxTerm")).replace(
    '"terms", p.maxTerm',
    '"terms", 2',
  );
  const { code, text } = run(unbounded, "--set maxTerm=any");
  expect([code, text]).toEqual([EXIT.option, expect.stringContaining("it sets no m.bound or m.limit")]);
});

test("a property that counts up to the bound is refused", () => {
  const loop = 'm.invariant("All", () => { for (let term = 0; term < terms.limit; term++); return true; });';
  const { code, text } = run(spec(loop), "--set maxTerm=any");
  expect([code, text]).toEqual([EXIT.option, expect.stringContaining("a property counts up to it")]);
});

test.each([
  ["is only a limit", spec(""), 5, "maxTerm"],
  ["includes untested rounds", spec(""), 12, null],
  ["is read by an invariant", spec(IN_RANGE), 5, null],
  ["is read despite allowsAny", spec(IN_RANGE, "allowsAny: true,"), 5, null],
  ["changes a step", spec(AT_LIMIT), 5, null],
])("the parameter that diff lifts, if it %s", async (_, text, maxTerm, lifted) => {
  await using thread = new built.SpecThread<typeof import("../../../src/changes/diff/diff-worker.ts")>(DIFF);
  const { parameters } = checkOptions({ set: { maxTerm } }, "program");
  await thread.call("load", scratch.write("repair.ts", text));
  await thread.call("declare", parameters);
  expect(await thread.call("parameterOfRounds", parameters, null)).toBe(lifted);
});
