/** Raft omits the refusals that carry no later term. A step property that sees the responses must get them. */
import { expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import type { Model } from "../../src/index.ts";
import { explore } from "../support/engine.ts";

function violated(declare: (m: Model) => void, preVote: boolean, startAfter: string[]): string[] {
  const defaults = { nodes: 2, requests: 0, preVote };
  const spec = defineRaft({ name: "mine", defaults, startAfter, change: { declare } });
  const { violations } = explore(spec.instantiate(spec.resolve({})), { audit: false });
  return violations.map(({ property }) => property);
}

test("a property sees that two candidates refuse each other", () => {
  const declare = (m: Model): void =>
    m.stepProperty("Granted", (_, __, seen) => seen.HandleRequestVoteResponse?.granted !== false, {
      sees: { HandleRequestVoteResponse: ["granted"] },
    });
  expect(violated(declare, false, ["Timeout(n1)", "Timeout(n2)"])).toEqual(["Granted"]);
});

test("a property sees that a leader refuses a pre-vote", () => {
  const declare = (m: Model): void =>
    m.stepProperty("Granted", (_, __, seen) => seen.HandlePreVoteResponse?.grantedFor !== null, {
      sees: { HandlePreVoteResponse: ["grantedFor"] },
    });
  const poll = ["AskPreVotes(n1)", "HandlePreVote(n1->n2)", "HandlePreVoteResponse(n2->n1)"];
  expect(violated(declare, true, [...poll, "HandleRequestVote(n1->n2)"])).toEqual(["Granted"]);
});
