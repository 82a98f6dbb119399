/** The keys of `--repeat` from earlier releases still give their counterexamples. In 0.6.0, walks had no turns. */
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../cli/binary.ts";
import { checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The invariant needs a crash before the first campaign. Turns postpone faults, so a walk with turns cannot violate it. */
const RIVALS = `import { anyOf, defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "rivals",
  parameters: { campaigns: integer({ default: 2, min: 1, meaning: "campaigns" }) },
  model(m, p) {
    const nodes = m.scalarset("node", 2);
    const net = m.network("net", nodes, { kind: "bag" });
    const campaigns = m.budget("campaigns", p.campaigns);
    const isEarly = m.cell("isEarly", false);
    m.cell("pad", anyOf(Array.from({ length: 101 }, (_, at) => at)));
    m.action("Campaign", { i: nodes, j: nodes }, (s, { i, j }) => s.spend(campaigns).send(net, { type: "Ask", from: i, to: j }));
    m.receive("HandleAsk", net, "Ask", (s) => s);
    m.action("Crash", (s) => s.left(campaigns) === p.campaigns && s.set(isEarly, true), { fault: "crash" });
    m.invariant("NotEarly", (s) => !s.get(isEarly));
  },
});`;

test.each(["n2", "w2g.8"])("the key %s repeats its violation", async (repeat) => {
  const options = { simulate: true, vary: true, deadlock: false, maxStates: 100, repeat };
  const { violations, simulation } = await checked(scratch.write("rivals.ts", RIVALS), options);
  expect(violations).toMatchObject([{ property: "NotEarly", steps: 1 }]);
  expect(simulation?.isNotRepeated).toBeUndefined();
});

test("a key of 0.10.0 that names a depth repeats its violation", async () => {
  const options = { simulate: true, deadlock: false, maxStates: 100, repeat: "x2" };
  const { violations, simulation, command } = await checked(scratch.write("rivals.ts", RIVALS), options);
  expect(violations).toMatchObject([{ property: "NotEarly", steps: 1 }]);
  expect(simulation?.isNotRepeated).toBeUndefined();
  expect(command).toContain("--repeat x2");
});
