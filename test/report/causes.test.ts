/** What a counterexample says of its causes, and that no verdict depends on it. */
import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { dscheck, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function spec(model: string): string {
  return scratch.write(
    "story.ts",
    `import { defineSpec } from "dscheck";
import { List, Map } from "immutable";
export default defineSpec({ name: "story", parameters: {}, model(m) {
  const nodes = m.orderedIds("node", 2);
  const a = m.cell("a", 0);
  const b = m.cell("b", 0);
  const seen = m.perNode("seen", nodes, 0);
  ${model}
} });
`,
  );
}

function violation(path: string): CheckReport["violations"][number] {
  return (JSON.parse(dscheck([path, "--format", "json"]).stdout) as CheckReport).violations[0]!;
}

const FORGOTTEN = `
  const crashes = m.faultBudget("crashes", 1);
  const net = m.network("net", nodes, { kind: "bag" });
  m.action("Noise", {}, (s) => (s.get(b) === 0 ? s.set(b, 1) : undefined));
  m.action("Take", { n: nodes }, (s, { n }) => {
    if (s.get(a) !== 0) return;
    return s.set(a, n.number).send(net, { type: "Granted", to: n });
  });
  m.action("Crash", {}, (s) => (s.get(a) === 0 ? undefined : s.spend(crashes).set(a, 0)), { fault: true });
  m.receive("Learn", net, "Granted", (s, { to }) => s.set(seen, to, 1));
  m.final("Learnt", (s) => nodes.some((n) => s.get(seen, n) === 1));
  m.invariant("One", (s) => nodes.count((n) => s.get(seen, n) === 1) <= 1);`;

test("the summary names the values that the property read, and the fault that enabled a step", () => {
  const path = spec(FORGOTTEN);
  expect(dscheck([path]).stdout.replaceAll(/\s+/g, " ")).toContain(
    "Cause Step 4, Take(n2), was enabled only because step 3, Crash, set a to 0. States",
  );
  const { stdout } = dscheck([path, "--verbose"]);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    "Read Step 5, Learn(n2), set seen[n2] to 1. Step 2, Learn(n1), set seen[n1] to 1. One read these values. " +
      "Step 4, Take(n2), was enabled only because step 3, Crash, set a to 0.",
  );
});

test("a step is a cause only if it affects the failure, possibly through a message", () => {
  const { causes, trace } = violation(spec(FORGOTTEN));
  const action = (step: number | null): string | null => (step === null ? null : trace[step]!.action);
  expect(causes!.map(({ step, what, by }) => [action(step), what, action(by)])).toEqual([
    ["Learn(n1)", "seen[n1]", null],
    ["Learn(n2)", "seen[n2]", null],
    ["Take(n2)", "net[n2]", "Learn(n2)"],
    ["Crash", "a", "Take(n2)"],
    ["Take(n1)", "a", "Crash"],
    ["Take(n1)", "net[n1]", "Learn(n1)"],
  ]);
  expect(trace.filter(({ relevant }) => relevant).map((step) => step.action)).toEqual([
    "Learn(n1)",
    "Crash",
    "Learn(n2)",
  ]);
});

test("both events of a count are named and marked, although another key was counted between them", () => {
  const { story, trace } = violation(
    spec(`
    const wins = m.history("wins", Map(), (all, term) => all.update(term, 0, (count) => count + 1));
    const [first, second] = nodes;
    const at = (name, turn, step) => m.action(name, (s) => s.get(a) === turn && step(s.set(a, turn + 1)));
    at("FirstWins", 0, (s) => s.set(seen, first, 1).record(wins, 1));
    at("Resign", 1, (s) => s.set(seen, first, 0));
    at("OtherTerm", 2, (s) => s.record(wins, 2));
    at("Wait", 3, (s) => s);
    at("SecondWins", 4, (s) => s.set(seen, second, 1).record(wins, 1));
    m.invariant("Once", { n: nodes }, (s, { n }) => s.get(seen, n) === 0 || s.get(wins).get(1) === 1);`),
  );
  expect(story!.slice(0, 3)).toEqual([
    "Step 1, FirstWins, changed wins[1].",
    "Step 5, SecondWins, changed it again.",
    "Both set seen[n1] and seen[n2] to 1.",
  ]);
  expect([trace[1].relevant, trace[5].relevant]).toEqual([true, true]);
});

test("every step that wrote a value which the property read is marked, however many there are", () => {
  const { trace } = violation(
    spec(`
    const cells = [1, 2, 3, 4, 5, 6].map((at) => m.cell("c" + at, 0));
    cells.forEach((cell, at) => m.action("Set" + at, (s) => s.get(a) === at && s.set(a, at + 1).set(cell, 1)));
    m.invariant("NotAll", (s) => cells.some((cell) => s.get(cell) === 0));`),
  );
  expect(trace.filter(({ relevant }) => relevant).map(({ step }) => step)).toEqual([1, 2, 3, 4, 5, 6]);
});

test("the steps that wrote the earlier items of a list are marked too", () => {
  const { trace, reads } = violation(
    spec(`
    const log = m.cell("log", List([7]));
    const edits = [(l) => l.push(1), (l) => l.set(1, 2), (l) => l, (l) => l.push(3), (l) => l.push(4)];
    edits.forEach((edit, at) => m.action("Edit" + at, (s) => s.get(a) === at && s.set(a, at + 1).update(log, edit)));
    m.invariant("Short", (s) => s.get(log).size < 4);`),
  );
  expect(reads).toMatchObject([{ what: "log", writtenAt: 5, itemsWrittenAt: [0, 2, 4, 5] }]);
  expect([2, 4, 5].map((step) => trace[step].relevant)).toEqual([true, true, true]);
});

test("a function that hangs in an unreachable state does not block the verdict", () => {
  // Equal in every state that is reached; a search for causes tries others.
  const path = spec(`m.action("Both", {}, (s) => {
    for (let n = s.get(a); n !== s.get(b); n++);
    return s.get(a) < 3 ? s.set(a, s.get(a) + 1).set(b, s.get(b) + 1) : undefined;
  });
  m.invariant("Small", (s) => s.get(a) < 3);`);
  const { code, stdout } = dscheck([path]);
  expect(stdout).toContain("Verdict   VIOLATED: invariant Small after 3 steps.");
  expect(code).toBe(12);
});
