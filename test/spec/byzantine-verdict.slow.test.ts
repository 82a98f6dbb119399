/** What a verdict says about the silence of the faulty nodes of byzantineQuorum(), which the search never tries. */
import { afterAll, expect, test } from "vitest";
import { Scratch, specText } from "../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const ENABLES = "no step needs a byzantineQuorum() test to be false";

function checkedWith(quorum: string, options: CheckOptions = {}): Promise<CheckReport> {
  const model = `const honest = m.scalarset("node", 3);
    const done = m.cell("done", false);
    const isQuorum = ${quorum};
    m.action("Decide", (s) => isQuorum(3) && s.set(done, true));
    m.fair("weak", "Decide");
    m.invariant("Safe", () => true);
    m.eventually("Ends", (s) => s.get(done));`;
  const text = specText({ before: 'import { byzantineQuorum } from "dscheck";', model });
  return checked(scratch.write("quorum.ts", text), options);
}

test.each<[string, string, CheckOptions, string[] | undefined]>([
  [
    "liveness and deadlock",
    "byzantineQuorum(honest, 1)",
    {},
    [
      ENABLES,
      "faulty nodes always vote (for Ends)",
      "faulty nodes never vote, or always do (for the deadlock check)",
    ],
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
  const report = await checkedWith(quorum, options);
  expect([report.violations, report.assumed]).toEqual([[], assumed]);
});

test.each([
  ["byzantineQuorum(honest, 1)", "not-checked"],
  ["byzantineQuorum(honest, 0)", "holds"],
  ["(votes) => !byzantineQuorum(honest, 1)(votes)", "violated"],
])("with %s, a temporal property is %s", async (quorum, verdict) => {
  const { properties } = await checkedWith(quorum);
  expect(properties.at(-1)).toMatchObject({ name: "Ends", verdict });
});

test.each<[number, CheckOptions, string[]]>([
  [4, {}, ["quorum:node"]],
  [4, { deadlock: false }, []],
  [3, {}, []],
])("a quorum of %i with three honest nodes, and %j, has the notes %j", async (size, options, ids) => {
  const { notes = [] } = await checkedWith(`byzantineQuorum(honest, 1, ${size})`, {
    ...options,
    only: "safety",
  });
  expect(notes.map(({ kind, name }) => `${kind}:${name}`)).toEqual(ids);
});
