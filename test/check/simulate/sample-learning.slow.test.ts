/** The samples of a simulation learn an `m.ignore` test only if they can give a verdict. */
import { afterAll, expect, test } from "vitest";
import { FINAL, pingText } from "../../changes/gate/ping.ts";
import { Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LEARNING = `m.ignore(net); ${FINAL} const pad = m.cell("pad", anyOf(Array.from({ length: 300 }, (_, at) => at)));`;
const SIMULATION = { simulate: true, maxStates: 5000 };

test("a sample that gives HOLDS learns, and one of --vary does not", async () => {
  const file = scratch.write("ping.ts", pingText({ before: "", after: LEARNING }));
  const plain = await checked(file, { ...SIMULATION, expect: "nothing-found" });
  expect(plain).toMatchObject({
    verdict: expect.stringMatching(/^holds/),
    ignoreLearned: { networks: ["net"] },
  });
  const varied = await checked(file, { ...SIMULATION, vary: true });
  expect([varied.states.distinct, varied.ignoreLearned]).toEqual([4 * 300, undefined]);
});

test("the key of a sample says whether it learns", async () => {
  const after = `${LEARNING} m.invariant("Rare", (s) => s.get(pad) !== 7 || !isIn("done")(s));`;
  const file = scratch.write("rare.ts", pingText({ before: "", after }));
  for (const repeat of ["s1000", "u1000"]) {
    const { verdict, ignoreLearned } = await checked(file, { ...SIMULATION, repeat });
    expect([verdict, ignoreLearned !== undefined]).toEqual(["violated", repeat === "s1000"]);
  }
});
