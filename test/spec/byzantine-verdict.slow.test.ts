/** The assumptions that byzantineQuorum() adds to a verdict. */
import { afterAll, expect, test } from "vitest";
import { Scratch, specText } from "../cli/binary.ts";
import { type CheckOptions, checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const ENABLES = "no step needs a byzantineQuorum() test to be false";

test.each<[string, string, CheckOptions, string[] | undefined]>([
  [
    "liveness and deadlock",
    "byzantineQuorum(honest, 1)",
    {},
    [ENABLES, "faulty nodes always vote (for Ends, the deadlock check)"],
  ],
  [
    "safety, with a test that an action creates",
    "(votes) => byzantineQuorum(honest, 1)(votes)",
    { deadlock: false, properties: ["Safe"] },
    [ENABLES],
  ],
  ["a quorum without faulty nodes", "byzantineQuorum(honest, 0)", {}, undefined],
  ["an ordinary quorum", "(votes) => votes > 1", {}, undefined],
])("the assumptions for %s", async (_, quorum, options, assumed) => {
  const model = `const honest = m.scalarset("node", 3);
    const done = m.cell("done", false);
    const isQuorum = ${quorum};
    m.action("Decide", (s) => isQuorum(3) && s.set(done, true));
    m.fair("weak", "Decide");
    m.invariant("Safe", () => true);
    m.eventually("Ends", (s) => s.get(done));`;
  const file = scratch.write(
    "quorum.ts",
    specText({ before: 'import { byzantineQuorum } from "dscheck";', model }),
  );
  const report = await checked(file, options);
  expect([report.exitCode, report.assumed]).toEqual([0, assumed]);
});
