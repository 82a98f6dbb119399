/** The search by paths at full size: the checks that need it, and mistakes that it must not pass. */
// Resumes at any test.
import { afterAll, expect, test } from "vitest";
import { MISTAKES, sourceOf } from "../../bench/find/paper/mistakes.js";
import { argumentsOf, CHECKS_BY_PATHS } from "../../bench/paths/checks.js";
import { objectionOfAttempt, resultOfAttempt } from "../../src/search/attempt/outcome.ts";
import { inNewProcess, Scratch } from "../cli/binary.ts";
import { type BundledSpec, bundledText } from "../support/engine.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const reportOf = (words: string[]) => JSON.parse(inNewProcess([...words, "--format", "json"]).stdout);

test.for(CHECKS_BY_PATHS)("$name: $verdict", (check) => {
  const report = reportOf([...argumentsOf(check, scratch.directory), "--reduce", "--no-deadlock"]);
  expect(report).toMatchObject({ verdict: check.verdict, error: null });
});

test("a suspicion about any number of terms gets a real trace", () => {
  const words = "examples/paper/raft-thesis.ts --set changes=0 --set maxTerm=any --set bug=drop-log";
  expect(reportOf(words.split(" "))).toMatchObject({ verdict: "violated", error: null });
});

const specs: BundledSpec[] = [];
afterAll(() => {
  for (const spec of specs) spec.dispose();
});

// A search that gives way or stops has not passed. The search of sets that follows it has its own tests.
test.for(MISTAKES.filter(({ size }) => size !== undefined))(
  "the mistake $name does not pass",
  async (mistake) => {
    const spec = await bundledText(sourceOf(mistake));
    specs.push(spec);
    const [fault, amount] = mistake.faults?.split("=") ?? [];
    const parameters = { ...mistake.size, ...(fault && { [fault]: Number(amount) }) };
    const options = {
      method: "paths",
      deadlock: false,
      workers: 1,
      statesMax: 20_000,
      secondsMax: 120,
    } as const;
    const outcome = await spec.searchOnce(options, parameters);
    const { violations, stopped } = resultOfAttempt(outcome);
    const hasGivenWay = objectionOfAttempt(outcome)?.reason === "unfit-paths";
    expect(violations.length > 0 || stopped !== null || hasGivenWay).toBe(true);
  },
);
