/** The packaged Raft and Zab refine the replicated log, and a seeded bug of each does not. */
import { expect, test } from "vitest";
import type { CheckReport } from "../../src/index.ts";
import { dscheck } from "../cli/binary.ts";

function refine(protocol: string, ...words: string[]): CheckReport {
  const files = ["--refines", "specs/replicated-log.ts", "--map", `specs/replicated-log/${protocol}.ts`];
  const ran = dscheck([
    "diff",
    `specs/${protocol}.ts`,
    ...files,
    "--workers",
    "1",
    "--format",
    "json",
    ...words,
  ]);
  return JSON.parse(ran.stdout);
}

// The counts are those of the specs' own checks (specs/manifest): refinement adds no states.
test.each([
  ["raft", 3449],
  ["zab", 2558],
])("%s refines the replicated log", (protocol, distinct) => {
  expect(refine(protocol)).toMatchObject({ verdict: "holds-within", exitCode: 0, states: { distinct } });
});

// The lengths are those of StateMachineSafety and NoDeliveredTruncation, in the headers of the specs.
test.each([
  ["raft", "log-not-checked-on-vote", 11, "After: log = [1], learned[n1] = [2]"],
  ["zab", "own-history", 18, "After: log = [1], learned[n1] = [0]"],
])("%s with the bug %s does not", (protocol, bug, steps, after) => {
  expect(refine(protocol, "--set", `bug=${bug}`)).toMatchObject({
    exitCode: 13,
    violations: [{ property: "Refines", steps, message: expect.stringContaining(after) }],
  });
});
