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

test("the search for a repair has the bound that the trace uses, and finds the failure", async () => {
  const { exhaustive } = (await checked(shortcut, { simulate: true, maxStates: 2000 })).simulation!;
  expect(exhaustive!.parameters).toEqual({ most: 7 });
  expect(reportOfCommand(exhaustive!.command).violations).toMatchObject([{ property: "Low", steps: 7 }]);
});

test("an interrupt while the bounds are lowered keeps the violation", async () => {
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
