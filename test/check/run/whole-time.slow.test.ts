/** The time of a report covers the work after the search. */
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const GROWING = `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "growing",
  parameters: { starts: integer({ default: 1 }) },
  model(m, p) {
    const [at, starts] = [m.cell("at", 0), m.budget("starts", p.starts)];
    m.action("Start", (s) => s.spend(starts).set(at, 1));
    m.action("Grow", { d: [0, 1, 2, 3, 4, 5, 6, 7] }, (s, { d }) => s.get(at) > 0 && s.set(at, 8 * s.get(at) + d));
    m.invariant("Small", (s) => s.get(at) < 8 ** 9);
  },
});`;

test("the time of a check includes the search for lower bounds", async () => {
  const stages: { readonly stage: string | undefined; readonly at: number }[] = [];
  const { time } = await checked(scratch.write("growing.ts", GROWING), {
    simulate: true,
    maxStates: 500,
    onProgress: ({ found }) => stages.push({ stage: found?.stage, at: performance.now() }),
  });
  expect(stages.at(-1)?.stage).toBe("lowering");
  // These compare two readings of one run, so they hold at any speed.
  expect(1000 * time.wallSeconds).toBeGreaterThan(stages.at(-1)!.at - stages[0].at);
  expect(time.wallSeconds).toBeGreaterThan(time.searchSeconds!);
});
