/** The advice for a search that is too large. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function nextAt(states: number, file: string, ...options: string[]): string {
  const { stdout } = dscheck([file, "--workers", "1", "--max-states", String(states), ...options]);
  expect(stdout).toContain("STOPPED at --max-states");
  return stdout.slice(stdout.indexOf("\nNext"), stdout.indexOf("\nCommand")).replaceAll(/\s+/g, " ");
}

test("the default report advises m.ignore for Paxos, and several sizes", { tags: "costly" }, () => {
  const text = nextAt(120_000, "examples/paper/paxos.ts");
  expect(text).toMatch(/^ Next Add m\.ignore\(net\).* saved a factor of \d/);
  expect(text).toMatch(/To search smaller sizes too, .*: npx dscheck examples\/paper\/paxos\.ts/);
});

test("m.ignore is not advised if every message can have an effect later", { tags: "costly" }, () => {
  const model = `
    const nodes = m.orderedIds("node", 3);
    const level = m.perNode("level", nodes, 0);
    const net = m.network("net", nodes, { kind: "set" });
    m.action("Send", { to: nodes, at: [0, 1, 2, 3] }, (s, { to, at }) => s.send(net, { type: "Raise", to, at }));
    m.receive("OnRaise", net, "Raise", (s, { to, at }) => s.get(level, to) === at ? s.set(level, to, (at + 1) % 4) : s);`;
  expect(nextAt(120_000, scratch.write("cycle.ts", specText({ model })), "--verbose")).not.toContain(
    "m.ignore",
  );
});

test("a handler that refuses with a bare return is named with its line", { tags: "costly" }, () => {
  const file = "test/fixtures/stale-replies.ts";
  const line = readFileSync(file, "utf8")
    .split("\n")
    .findIndex((text) => text.includes("round <= s.get(server, to).round"));
  const text = nextAt(110_000, file, "--verbose");
  expect(text).toContain(`write "return s" in OnAsk (${file}:${line + 1}) and OnPromise`);
  expect(text).not.toContain("Add m.ignore");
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

test("a simulation says what its failure needs, and how to check a repair", { tags: "costly" }, () => {
  expect(afterSimulation(20)).toMatch(
    /needs sent=20\. To check a repair, make it in a copy, .*: npx dscheck diff late\.ts late-repaired\.ts .*--repeat w\S+ /,
  );
});
