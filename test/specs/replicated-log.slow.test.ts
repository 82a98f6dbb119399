/** The packaged Raft and Zab refine the replicated log, and a seeded bug of each does not. */
import { expect, test } from "vitest";
import { type CheckOptions, type CheckReport, checked } from "../support/check.ts";

function refine(protocol: string, options: CheckOptions = {}): Promise<CheckReport> {
  const files = { refines: "specs/replicated-log.ts", map: `specs/replicated-log/${protocol}.ts` };
  return checked(`specs/${protocol}.ts`, { ...files, ...options });
}

// The counts are those of the specs' own checks (specs/manifest): refinement adds no states.
test.each([
  ["raft", 3449],
  ["zab", 2558],
])("%s refines the replicated log", { tags: "costly" }, async (protocol, distinct) => {
  expect(await refine(protocol)).toMatchObject({
    verdict: "holds-within",
    exitCode: 0,
    states: { distinct },
  });
});

// The lengths are those of StateMachineSafety and NoDeliveredTruncation, in the headers of the specs.
test.each([
  ["raft", "log-not-checked-on-vote", 11, "After: log = [1], learned[n1] = [2]"],
  ["zab", "own-history", 18, "After: log = [1], learned[n1] = [0]"],
])("%s with the bug %s does not", { tags: "costly" }, async (protocol, bug, steps, after) => {
  expect(await refine(protocol, { set: { bug } })).toMatchObject({
    exitCode: 13,
    violations: [{ property: "Refines", steps, message: expect.stringContaining(after) }],
  });
});
