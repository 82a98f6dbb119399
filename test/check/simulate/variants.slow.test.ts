/** The variants of `--vary` may lack a skipped property, or an action that progress needs. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function simulated(text: string, ...words: string[]) {
  const options = "--simulate --vary --seed 1 --max-states 500 --workers 1 --format json".split(" ");
  return JSON.parse(dscheck([scratch.write("spec.ts", text), ...options, ...words]).stdout);
}

test("a skipped property does not exclude the sizes that lack it", () => {
  const text = specText({
    parameters: 'nodes: integer({ default: 3, min: 1, max: 9, meaning: "voters" })',
    model: `const nodes = m.scalarset("node", p.nodes);
    const vote = m.perNode("vote", nodes, 0);
    m.action("Vote", { i: nodes, choice: [1, 2] }, (s, { i, choice }) => s.set(vote, i, choice));
    const wins = (s, choice) => 2 * nodes.count((i) => s.get(vote, i) === choice) >= p.nodes;
    m.invariant("OneWinner", (s) => !(wins(s, 1) && wins(s, 2)));
    if (p.nodes % 2 === 1) m.reachable("Won", (s) => wins(s, 1));`,
  });
  expect(simulated(text, "--skip-property", "Won", "--max-depth", "20").violations).toMatchObject([
    { property: "OneWinner" },
  ]);
});

const RETRYING = `import { defineSpec, faultBudget } from "dscheck";
export default defineSpec({
  name: "retrying",
  parameters: {
    loss: faultBudget({ default: 1, meaning: "lost messages" }),
    retry: faultBudget({ default: 1, meaning: "repeated messages" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", 1);
    const net = m.network("net", nodes, { kind: "bag", loss: m.faultBudget("loss", p.loss) });
    const [sent, got] = [m.cell("sent", false), m.cell("got", false)];
    const retries = m.budget("retries", p.retry);
    m.action("Send", { i: nodes }, (s, { i }) => !s.get(sent) && s.set(sent, true).send(net, { from: i, to: i }));
    m.receive("Get", net, (s) => s.set(got, true));
    m.action("Idle", (s) => s);
    m.fair("weak", ["Get", "Send"]);
    if (p.retry > 0) {
      m.action("Retry", (s) => s.get(sent) && !s.get(got) && s.spend(retries).set(sent, false));
      m.fair("weak", "Retry");
    }
    m.eventually("Got", (s) => s.get(got));
  },
});`;

test("the variants with fewer faults test no progress", () => {
  expect(simulated(RETRYING, "--require-progress", "--no-deadlock")).toMatchObject({
    violations: [],
    error: null,
  });
});
