/** The explanation of a violated Availability, and the rule that repairs such a violation by refusing a change. */
import { expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import type { RulesWith } from "../../specs/raft/feature.ts";
import type { PreVote } from "../../specs/raft/modules/pre-vote.ts";
import ratis from "../../specs/raft/reports/ratis-1912.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";
import { explore } from "../support/engine.ts";

type Replaced = Partial<RulesWith<PreVote>>;

const never = (): boolean => false;

function reasonsWith(replaced: Replaced, values: Values): string[] {
  const spec = defineRaft<PreVote>({ name: "mine", change: { rules: () => replaced } });
  const model = spec.instantiate(spec.resolve({ nodes: 2, ...values }));
  const { violations } = explore(model, { properties: ["Availability"] });
  return violations[0]!.explanation!.split("\n").slice(1);
}

test.each<[string, Replaced, Values]>([
  ["n1 may not campaign (mayStand).", { mayStand: never }, {}],
  ["n1 loses the election (isQuorum): n2 refuses (mayVoteFor).", { mayVoteFor: never }, {}],
  ["n1 loses the election (isQuorum): n2 refuses (isUpToDate).", { isUpToDate: never }, {}],
  ["n1 loses the election (isQuorum): n2 refuses (takes).", { takes: never }, {}],
  [
    "n1 loses the election (isQuorum): n1 ignores the vote of n2 (countsVoteOf).",
    { countsVoteOf: never },
    {},
  ],
  ["n1 loses the election (isQuorum): n2 votes for it.", { isQuorum: never }, {}],
  [
    "n1 loses the pre-vote (wouldStand): n2 refuses (grantsPreVote).",
    { grantsPreVote: never },
    { preVote: true },
  ],
])("%s", (reason, replaced, values) => {
  expect(reasonsWith(replaced, values)).toEqual([reason, expect.stringMatching(/^n2 /)]);
});

test("mayChange can refuse only the changes that would make a new peer's vote necessary", () => {
  const values = { nodes: 2, maxElections: 1, stepDown: 1 };
  expect(firstFailure(ratis, values)).toBe("Availability");
  expect(firstFailure(ratis, { ...values, fixed: true })).toBeNull();
});
