/** The lower bounds that a simulation chooses for checking a repair. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function written(name: string, parameters: string, body: string): string {
  return scratch.write(
    `${name}.ts`,
    `import { defineSpec, integer } from "dscheck";
const count = (value) => integer({ default: value, meaning: "a count" });
export default defineSpec({ name: "${name}", parameters: { ${parameters} }, model(m, p) { ${body} } });`,
  );
}

const reportOfCommand = (command: string) =>
  JSON.parse(dscheck([...command.split(" ").slice(2), "--format", "json"]).stdout);

const VARYING = { simulate: true, vary: true, deadlock: false, maxStates: 500 };

/** The counter fails at 7, which is near, or at 3 after a long and rare path. Only `m.bound` limits it. */
const shortcut = written(
  "shortcut",
  "nodes: count(3), most: count(9)",
  `const nodes = m.orderedIds("node", p.nodes);
  const [at, noise] = [m.cell("at", 0), m.perNode("noise", nodes, 0)];
  const [right, most] = [m.cell("right", 0), m.bound("most", p.most)];
  m.action("Count", (s) => (s.within(most, s.get(at) + 1) ? s.update(at, (n) => n + 1) : undefined));
  m.action("Noise", { i: nodes }, (s, { i }) => s.update(noise, i, (n) => (n + 1) % 3));
  m.action("Dial", { d: [0, 1, 2, 3, 4, 5, 6, 7] }, (s, { d }) =>
    s.get(right) < 0 || s.get(right) >= 12 ? undefined : s.set(right, d === s.get(right) % 8 ? s.get(right) + 1 : -1));
  m.invariant("Low", (s) => s.get(at) < (s.get(right) === 12 ? 3 : 7));`,
);

test("the printed search has fewer nodes and a lower bound than the trace needs", {
  tags: "costly",
}, async () => {
  const { exhaustive } = (await checked(shortcut, { simulate: true, nodes: 5, maxStates: 2000 })).simulation!;
  expect(exhaustive).toMatchObject({ parameters: { nodes: 3, most: 3 }, ofTrace: { nodes: 5, most: 7 } });
  expect(reportOfCommand(exhaustive!.command).violations).toMatchObject([{ property: "Low", steps: 15 }]);
});

test("an interrupt during the search for lower bounds keeps the violation", async () => {
  const interrupt = new AbortController();
  const report = await checked(shortcut, {
    nodes: 5,
    simulate: true,
    maxStates: 2000,
    signal: interrupt.signal,
    onProgress: ({ found }) => found?.stage === "lowering" && interrupt.abort(),
  });
  expect(interrupt.signal.aborted).toBe(true);
  expect(report).toMatchObject({ verdict: "violated", violations: [{ property: "Low" }] });
});

test("the printed search is a neighbour of the defaults, although the walk needs more nodes and no try", {
  tags: "costly",
}, async () => {
  const file = written(
    "crowd",
    "nodes: count(3), tries: count(1)",
    `const nodes = m.orderedIds("node", p.nodes);
    const [right, noise, tries] = [m.cell("right", 0), m.perNode("noise", nodes, 0), m.budget("tries", p.tries)];
    m.action("Noise", { i: nodes }, (s, { i }) => s.set(noise, i, 1));
    m.action("Dial", { d: [0, 1, 2, 3, 4, 5, 6, 7] }, (s, { d }) =>
      s.get(right) < 0 || s.get(right) >= 12 ? undefined : s.set(right, d === s.get(right) % 8 ? s.get(right) + 1 : -1));
    m.action("Try", (s) => (s.get(right) >= 12 ? s.spend(tries).update(right, (n) => n + 1) : undefined));
    m.invariant("Shut", (s) => s.get(right) < 14 && nodes.count((i) => s.get(noise, i) === 1) < 5);`,
  );
  const { exhaustive } = (await checked(file, VARYING)).simulation!;
  expect(exhaustive).toMatchObject({ parameters: { nodes: 3, tries: 2 }, ofTrace: { nodes: 5, tries: 0 } });
  expect(exhaustive!.cutShortBy).toBeUndefined();
  expect(reportOfCommand(exhaustive!.command).violations).toMatchObject([{ property: "Shut", steps: 14 }]);
});

test("the report says that the search for lower bounds was cut short", { tags: "costly" }, () => {
  // Each of the 26 budgets takes one search.
  const names = [..."abcdefghijklmnopqrstuvwxyz"];
  const file = written(
    "many",
    names.map((name) => `${name}: count(1)`).join(", "),
    `const at = m.cell("at", 0);
    const budgets = ${JSON.stringify(names)}.map((name) => m.budget(name, p[name]));
    m.action("Spend", (s) => budgets.reduce((next, one) => next.spend(one), s).set(at, 1));
    m.action("Grow", { d: [0, 1, 2, 3, 4, 5, 6, 7] }, (s, { d }) => s.get(at) > 0 && s.set(at, 8 * s.get(at) + d));
    m.invariant("Small", (s) => s.get(at) < 8 ** 9);`,
  );
  const { stdout } = dscheck([file, "--simulate", "--max-states", "500", "--workers", "1"]);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    "Lower values may suffice: the search for them was cut short by its limit on attempts.",
  );
});

/** Three coins violate the invariant. `body` may make the model with two coins too large to search. */
function adviceAfterCoins(name: string, body: string, ...words: string[]): string {
  const file = written(
    name,
    "coins: count(3), keys: count(1)",
    `const [paid, noise, isOpen] = [m.cell("paid", 0), m.cell("noise", 1), m.cell("isOpen", false)];
    const [coins, keys] = [m.budget("coins", p.coins), m.budget("keys", p.keys)];
    m.action("Open", (s) => s.spend(keys).set(isOpen, true));
    m.action("Pay", (s) => s.get(isOpen) && s.spend(coins).update(paid, (n) => n + 1));
    m.action("Grow", { d: [0, 1, 2, 3, 4, 5, 6, 7] }, (s, { d }) => ${body} && s.set(noise, 8 * s.get(noise) + d));
    m.invariant("Small", (s) => s.get(paid) < 3 || s.get(noise) < 8 ** 9);`,
  );
  const limits = ["--max-states", "500", "--no-deadlock", "--workers", "1"];
  return dscheck([file, "--simulate", ...limits, ...words]).stdout.replaceAll(/\s+/g, " ");
}

const AFTER_THREE = "s.get(paid) === 3";

test("a failure needs the values below which a search has ended", () => {
  expect(adviceAfterCoins("settled", AFTER_THREE)).toContain("Next The failure needs coins=3, keys=1");
});

test("a trace only uses a value below which the search is too large", { tags: "costly" }, () => {
  expect(adviceAfterCoins("open", "s.get(isOpen) && s.get(noise) < 8 ** 9")).toContain(
    "Next This trace uses coins=3, keys=1. Of these, the failure needs keys=1",
  );
});

test("a failure needs nothing if no lower value is searched", () => {
  const report = adviceAfterCoins("expected", AFTER_THREE, "--expect", "violated");
  expect(report).toContain("Next This trace uses coins=3, keys=1. To check");
});
