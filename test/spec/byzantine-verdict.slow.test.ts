/** The assumptions that byzantineQuorum() adds to a verdict. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const ENABLES = "no step needs a byzantineQuorum() test to be false";

test.each([
  [
    "liveness and deadlock",
    "byzantineQuorum(honest, 1)",
    [],
    [ENABLES, "faulty nodes always vote (for Ends, the deadlock check)"],
  ],
  [
    "safety, with a test that an action creates",
    "(votes) => byzantineQuorum(honest, 1)(votes)",
    ["--no-deadlock", "--property", "Safe"],
    [ENABLES],
  ],
  ["a quorum without faulty nodes", "byzantineQuorum(honest, 0)", [], undefined],
  ["an ordinary quorum", "(votes) => votes > 1", [], undefined],
])("the assumptions for %s", (_, quorum, words, assumed) => {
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
  const { code, stdout } = dscheck([file, ...words, "--format", "json", "--workers", "1"]);
  expect([code, JSON.parse(stdout).assumed]).toEqual([0, assumed]);
});
