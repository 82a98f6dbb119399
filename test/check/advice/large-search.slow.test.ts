/** The advice for a search that is too large. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function nextAt(states: number, file: string, ...options: string[]): string {
  const { stdout } = dscheck([file, "--workers", "1", "--max-states", String(states), ...options]);
  expect(stdout).toContain("STOPPED at --max-states");
  return stdout.slice(stdout.indexOf("\nNext"), stdout.indexOf("\nVerdict")).replaceAll(/\s+/g, " ");
}

test("the default report advises m.ignore for Paxos, and several sizes", { tags: "costly" }, () => {
  const text = nextAt(120_000, "examples/paper/paxos.ts");
  expect(text).toMatch(/^ Next If old messages can have no effect, add m\.ignore\(net\)/);
  expect(text).toMatch(/To search smaller sizes too, .*: npx dscheck examples\/paper\/paxos\.ts/);
});

test("a stop of one model advises the command without its limit on states", () => {
  const model = `
    const nodes = m.orderedIds("node", 6);
    const counters = m.perNode("counters", nodes, 0);
    m.action("Count", { i: nodes }, (s, { i }) => s.get(counters, i) < p.top && s.update(counters, i, (count) => count + 1));
    m.invariant("Positive", {}, () => true);`;
  const parameters = 'top: integer({ default: 50, meaning: "the highest count" })';
  const file = scratch.write("counters.ts", specText({ model, parameters }));
  expect(nextAt(110_000, file, "--set", "top=40", "--one-model")).toMatch(
    /^ Next To search smaller sizes too, .*?: npx dscheck \S+ --set top=40(?! --)/,
  );
});

test("a short search gets no advice on its size", () => {
  expect(nextAt(1000, "examples/paper/vr.ts", "--verbose")).not.toMatch(/m\.ignore|--reduce/);
});

const LATE_BUG = `
  const [sent, asked] = [m.budget("sent", p.sent), m.budget("asked", p.asked)];
  const nodes = m.orderedIds("node", p.nodes);
  const counters = m.perNode("counters", nodes, 0);
  m.action("Count", { i: nodes }, (s, { i }) => s.left(sent) > 0 && s.spend(sent).update(counters, i, (count) => count + 1));
  m.action("Ask", {}, (s) => s.left(asked) > 0 && s.spend(asked));
  m.invariant("Low", { i: nodes }, (s, { i }) => s.get(counters, i) < LIMIT);`;

function afterSimulation(limit: number): string {
  const integers = { nodes: 3, sent: 200, asked: 2 };
  const parameters = Object.entries(integers)
    .map(([name, value]) => `${name}: integer({ default: ${value}, meaning: "${name}" })`)
    .join(", ");
  scratch.write("late.ts", specText({ model: LATE_BUG.replace("LIMIT", String(limit)), parameters }));
  const { stdout } = dscheck(
    ["late.ts", "--simulate", "--workers", "1", "--max-depth", "400"],
    scratch.directory,
  );
  return stdout.replaceAll(/\s+/g, " ");
}

test("a simulation says how to check a repair", { tags: "costly" }, () => {
  expect(afterSimulation(20)).toMatch(
    /Next To check a repair, make it in a copy, .*: npx dscheck diff late\.ts late-repaired\.ts .*--repeat w\S+ /,
  );
});
