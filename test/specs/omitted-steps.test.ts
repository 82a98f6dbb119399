/**
 * Raft omits the refusals that carry no later term, and Zab the restarts that change nothing. A variant's step property
 * must see these steps, and the cause must not blame them on the variant.
 */
import { expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { defineZab } from "../../specs/zab/define.ts";
import { firstDifference } from "../../src/check/compare/first-difference.ts";
import type { Model, Spec } from "../../src/index.ts";
import { explore } from "../support/engine.ts";

/** Returns each violated property, and the step at which the spec without the change differs. */
function findingsOf(spec: Pick<Spec, "instantiate" | "resolve">): unknown[] {
  const model = spec.instantiate(spec.resolve({}));
  const unchanged = spec.instantiate(spec.resolve({ changed: false }), [...model.shortcutsOff]);
  const { violations } = explore(model, { audit: false });
  return violations.flatMap(({ property, trace }) => [property, firstDifference(unchanged, trace)]);
}

function violated(declare: (m: Model) => void, preVote: boolean, startAfter: string[]): unknown[] {
  const defaults = { nodes: 2, requests: 0, preVote };
  return findingsOf(defineRaft({ name: "mine", defaults, startAfter, change: { declare } }));
}

test("a property sees that two candidates refuse each other", () => {
  const declare = (m: Model): void =>
    m.stepProperty("Granted", (_, __, seen) => seen.HandleRequestVoteResponse?.granted !== false, {
      sees: { HandleRequestVoteResponse: ["granted"] },
    });
  expect(violated(declare, false, ["Timeout(n1)", "Timeout(n2)"])).toEqual(["Granted", null]);
});

test("a property sees that a leader refuses a pre-vote", () => {
  const declare = (m: Model): void =>
    m.stepProperty("Granted", (_, __, seen) => seen.HandlePreVoteResponse?.grantedFor !== null, {
      sees: { HandlePreVoteResponse: ["grantedFor"] },
    });
  const poll = ["AskPreVotes(n1)", "HandlePreVote(n1->n2)", "HandlePreVoteResponse(n2->n1)"];
  expect(violated(declare, true, [...poll, "HandleRequestVote(n1->n2)"])).toEqual(["Granted", null]);
});

test("a property sees the restart of a Zab server that has nothing to lose", () => {
  const declare = (m: Model): void =>
    m.stepProperty("NoRestart", (_, __, { Restart }) => Restart === null, { sees: { Restart: [] } });
  const spec = defineZab({ name: "mine", defaults: { nodes: 2, restart: 1 }, change: { declare } });
  expect(findingsOf(spec)).toEqual(["NoRestart", null]);
});

test("a variant with its own declarations assumes that they need no refused vote", () => {
  const spec = defineRaft({
    name: "own",
    change: {
      declare: (m, { nodes, net }) =>
        m.invariant("Own", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 9),
    },
  });
  const assumed = (unreduced: string) => spec.instantiate(spec.resolve({ unreduced })).assumed.join();
  expect(assumed("nothing")).toContain("refused vote");
  expect(assumed("all")).not.toContain("refused vote");
});
