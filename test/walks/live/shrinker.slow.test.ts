/** The shrinker of a library's traces deletes steps that change the content of all later messages. */
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A node counts only the votes for its current term. Its third win is the failure. */
const SPEC = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "wins", model(m) {
  const driver = ({ node, send }) => {
    const me = { term: 0, wins: 0 };
    return {
      inputs: { timeout: () => send({ to: 3 - node, type: "Ask", term: ++me.term }) },
      deliver({ type, term }, from) {
        if (type === "Ask") send({ to: from, type: "Vote", term });
        else if (term === me.term) me.wins++;
      },
      view: () => ({ ...me }),
    };
  };
  const nodes = m.orderedIds("node", 2);
  const { input, view } = m.implementation("s", nodes, { driver, network: m.network("net", nodes, { kind: "bag" }) });
  m.action("Timeout", { i: nodes }, (s, { i }) => input(s, i, "timeout"));
  m.invariant("FewWins", { i: nodes }, (s, { i }) => view(s, i).wins < 3);
} });`;

test("a trace keeps only the elections that it needs", async () => {
  const report = await checked(scratch.write("wins.ts", SPEC), { simulate: true, seed: 2, maxStates: 5000 });
  expect(report.simulation!.steps).toBe(65);
  // Each win needs a timeout, a request and a vote.
  expect(report.violations).toMatchObject([{ property: "FewWins", steps: 9 }]);
});
