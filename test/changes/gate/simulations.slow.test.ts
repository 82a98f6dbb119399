/** The cache, the seed and the budget of the simulations of `dscheck ci`. */
import { expect, test } from "vitest";
import { configOf, LARGE, OVERFLOWING, queueRepository } from "./queue.ts";

const WALKS = { name: "walks", simulate: true, vary: true, maxStates: 50 };

test("a simulation is cached until its budget, its seed or its spec changes, and never with a time limit", {
  tags: "costly",
  timeout: 120_000,
}, () => {
  const repository = queueRepository([WALKS]);
  const resultWith = (fields: object) => {
    repository.write("dscheck.config.ts", configOf([{ ...WALKS, ...fields }]));
    return repository.checks(["--workers", "1"])[0];
  };
  const timed = { maxSeconds: 100 };
  const results = [{}, {}, { maxStates: 60 }, { seed: 2 }, timed, timed].map(resultWith);
  expect(results.map(({ cached }) => cached)).toEqual([false, true, false, false, false, false]);
  expect(results[1]).toMatchObject({ asExpected: true, verdict: "stopped" });
  repository.write("queue.ts", OVERFLOWING);
  for (const cached of [false, true])
    expect(resultWith({})).toMatchObject({ cached, asExpected: false, verdict: "violated" });
});

test("--seed and --effort change only the simulations that expect to find nothing", () => {
  const repository = queueRepository([LARGE]);
  repository.write("bug.ts", OVERFLOWING);
  const known = { ...WALKS, name: "known", spec: "bug.ts", expect: "violated" };
  repository.write("dscheck.config.ts", configOf([WALKS, known, LARGE]));
  const flagged = repository.checks(["--workers", "1", "--seed", "7", "--effort", "3"]);
  expect(flagged[0]).toMatchObject({ asExpected: true, command: expect.stringContaining("--seed 7") });
  repository.write("dscheck.config.ts", configOf([{ ...WALKS, seed: 7, maxStates: 150 }, known, LARGE]));
  expect(repository.checks().map(({ cached }) => cached)).toEqual([true, true, true]);
});

test.each([
  [WALKS, "--effort", "0", '--effort: expected a whole number from 1 to 9999, got "0"'],
  [WALKS, "--seed", "new", '"new" is not a whole number'],
  [LARGE, "--seed", "2", "--seed has no effect"],
])("a wrong or useless flag is refused: %#", (check, flag, value, message) => {
  expect(queueRepository([check]).ci([flag, value])).toMatchObject({
    code: 151,
    stderr: expect.stringContaining(message),
  });
});
