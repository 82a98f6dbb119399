/** The remedies for a search that has stopped. Each spec has six counters, whose states a bound of 50 makes far too many. */
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/system/errors.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const COUNTERS = `
  const top = m.bound("top", p.top);
  const nodes = m.orderedIds("node", 6);
  const counters = m.perNode("counters", nodes, 0);
  m.action("Count", { i: nodes }, (s, { i }) =>
    s.within(top, s.get(counters, i) + 1) && s.update(counters, i, (count) => count + 1));`;

const HOLDS = 'm.invariant("Natural", { i: nodes }, (s, { i }) => s.get(counters, i) >= 0);';

function write(model: string, integers: Record<string, number> = {}): void {
  const parameters = Object.entries({ ...integers, top: integers.top ?? 50 })
    .map(([name, value]) => `${name}: integer({ default: ${value}, meaning: "a limit" })`)
    .join(", ");
  scratch.write("spec.ts", specText({ model: COUNTERS + model, parameters }));
}

function run(words: string) {
  const { code, stdout } = dscheck([...words.split(" "), "--workers", "1"], scratch.directory);
  return { code, text: stdout.replaceAll(/\s+/g, " ") };
}

const stopped = () => run("spec.ts --max-states 110000 --no-deadlock");

test("a stopped search leads with the violation that a simulation finds within its bounds", () => {
  write('m.invariant("Low", { i: nodes }, (s, { i }) => s.get(counters, i) < 25);');
  const { code, text } = stopped();
  const found =
    /top=50 Found A simulation within the same bounds .* Low\S+ is violated .*: npx dscheck (.*?) Checked/;
  expect(text).toMatch(found);
  expect(text).toContain("Verdict STOPPED");
  expect(text).not.toContain("Lower top");
  expect(code).toBe(EXIT.stopped);
  expect(run(found.exec(text)![1]).code).toBe(EXIT.invariant);
});

test("the simulation keeps a bound that has another default in a simulation", { tags: "costly" }, () => {
  const parameters = 'top: integer({ default: 8, simulate: 50, meaning: "a limit" })';
  const model = `${COUNTERS} m.invariant("Low", { i: nodes }, (s, { i }) => s.get(counters, i) <= 8);`;
  scratch.write("spec.ts", specText({ model, parameters }));
  expect(stopped().text).toMatch(/^(?!.*Found).*Next Lower top/);
});

test("a budget stays high enough for every action", { tags: "costly" }, () => {
  const model = `
    const writes = m.budget("writes", p.writes);
    const written = m.cell("written", 0);
    m.action("Write", {}, (s) => s.spend(writes).update(written, (n) => n + 1));
    m.action("Compact", {}, (s) => s.get(written) === 3 && s);`;
  write(model + HOLDS, { top: 50, writes: 9 });
  // With top=4, only two writes fit in a trial. With top=3, all do: 2 * 10 * 4^6 states.
  expect(stopped().text).toMatch(
    /Next Lower top\. .* 81,920 states\. Every action ran\. .* --set top=3 --no-deadlock /,
  );
});

test("no size is advised if an action needs one that is too large", { tags: "costly" }, () => {
  write(`m.action("Wrap", { i: nodes }, (s, { i }) => s.get(counters, i) === 9 && s);${HOLDS}`);
  const { text } = stopped();
  expect(text).toMatch(/Next dscheck found no smaller model .* a trial with top=8 had no end .* --simulate/);
  expect(text).not.toContain("--set top");
});

test("an action that the asked size cannot run either is named", { tags: "costly" }, () => {
  write(`m.action("Wrap", { i: nodes }, (s, { i }) => s.get(counters, i) === 99 && s);${HOLDS}`);
  expect(stopped().text).toMatch(/Every action ran except Wrap, .* --set top=4 /);
});

test("no size with only one round is advised", { tags: "costly" }, () => {
  // Terms count from 1, so maxTerm=2 has one round. Two rounds have over 400^2 states.
  const model = `
    const maxTerm = m.bound("maxTerm", p.maxTerm);
    const [term, low, high] = [m.cell("term", 1), m.cell("low", 0), m.cell("high", 0)];
    m.action("Elect", { choice: [...Array(400).keys()] }, (s, { choice }) =>
      s.within(maxTerm, s.get(term) + 1) &&
      s.update(term, (n) => n + 1).set(s.get(term) === 1 ? low : high, choice));
    m.invariant("Natural", (s) => s.get(term) >= 0);`;
  const parameters = 'maxTerm: integer({ default: 9, meaning: "the highest term" })';
  scratch.write("spec.ts", specText({ model, parameters }));
  expect(stopped().text).toMatch(/Next dscheck found no smaller model .* a trial with maxTerm=3 had no end/);
});

test("two nodes are advised if three are too many", { tags: "costly" }, () => {
  const model = `
    const nodes = m.orderedIds("node", p.nodes);
    const counters = m.perNode("counters", nodes, 0);
    m.action("Count", { i: nodes }, (s, { i }) => s.get(counters, i) < 99 && s.update(counters, i, (n) => n + 1));`;
  const parameters = 'nodes: integer({ default: 5, min: 1, meaning: "servers" })';
  scratch.write("spec.ts", specText({ model: model + HOLDS, parameters }));
  expect(stopped().text).toMatch(/Next Lower nodes\. .* 20,000 states\. .* --nodes 2 /);
});

test("the gate advises a value that it has tried", { tags: "costly" }, () => {
  write(HOLDS);
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck";
    export default defineConfig({ checks: [{ spec: "spec.ts", deadlock: false, maxSeconds: 1 }] });`,
  );
  // 2 * 5^6 states. The next trial has top=8.
  expect(run("ci --no-cache").text).toContain(
    "to make this check smaller, set parameters.top to 4. A trial of this model has ended with 31,250 states.",
  );
});
