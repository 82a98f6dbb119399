/** Before a refusal, a check looks for a counterexample. test/nightly/paper-raft.test.ts has the mistakes in Raft. */
import { expect, test } from "vitest";
import {
  expectShortSearch,
  LONG_SEARCH,
  mayGiveWay,
} from "../../../../src/reduce/rounds/relaxed/long-search.ts";
import { refutingInWords, suspicionBlocks } from "../../../../src/report/text/unlimited-text.ts";
import type { Plan } from "../../../../src/search/plan/plan.ts";
import { result } from "../../../report/results.ts";
import { tracedIn } from "../../agreement.ts";
import type { Reduced, ReducedOptions } from "../../reduced.ts";
import { hearing, holding, lease, type More, outcomeOf } from "./lease.ts";

function check(more: readonly More[], options: ReducedOptions = { mayRefute: true }) {
  const plans: Plan[] = [];
  const outcome = outcomeOf(lease(more, { kind: "set" }), { ...options, onPlan: (plan) => plans.push(plan) });
  return { outcome, first: plans[0], last: plans.at(-1)! };
}

/** A holder notes how old a stale grant is. */
const staleGrant = hearing(
  "Grant",
  ({ me, become }, { epoch }) =>
    epoch < me.epoch && me.role === "holder" && become({ data: me.epoch - epoch }),
);
const noData = holding((me) => me.data === 0);

test.for([1, 4])("a grant that is %i epochs old gets its trace from the bug finder", (age) => {
  const { outcome, last } = check([staleGrant, holding((me) => me.data < age)]);
  expect(last.method).toBe("simulation");
  expect(outcome).toMatchObject({
    violations: [{ property: "Safe" }],
    properties: [{ verdict: "undecided" }, { verdict: "violated" }],
  });
});

test.for<[string, ReducedOptions]>([
  ["the violated property is not selected", { properties: ["OneHolder"] }],
  ["the limit on states comes first", { statesMax: 40 }],
])("the refusal stays if %s", ([, options]) => {
  const { outcome, last } = check([staleGrant, holding((me) => me.data < 4)], {
    mayRefute: true,
    ...options,
  });
  expect(last.method).toBe("simulation");
  expect(outcome).toMatch(/action HearGrant .*has an effect/);
});

test("--continue gives a trace for each property", () => {
  const recent: More = (m, { nodes, server }) =>
    m.invariant("Recent", { i: nodes }, (s, { i }) => s.get(server, i).data < 2);
  const { outcome } = check([staleGrant, noData, recent], { mayRefute: true, keepGoing: true });
  expect(tracedIn(outcome as Reduced).toSorted()).toEqual(["Recent", "Safe"]);
});

test("only the first large search gives way to the bug finder", () => {
  const { first, last } = check([staleGrant], {});
  const none = { boxes: 0, localStates: 0, deliveries: 0, closureSize: 0 };
  for (const [name, limit] of Object.entries(LONG_SEARCH))
    expect(() => expectShortSearch(first, { ...none, [name]: limit })).toThrow("the search is large");
  expect(() => expectShortSearch(last, LONG_SEARCH)).not.toThrow();
});

test("a search that has to decide further properties never gives way to the bug finder", () => {
  expect(mayGiveWay({ keepGoing: false })).toBe(true);
  expect(mayGiveWay({ keepGoing: true })).toBe(false);
  expect(mayGiveWay({ keepGoing: false, expectedFailure: "Safe" })).toBe(false);
});

test("a suspicion shows its path, and marks the added step", () => {
  const twice = hearing(
    "Grant",
    ({ me, become }, { epoch }) => epoch === me.epoch && me.role === "holder" && become({ data: 1 }),
  );
  const suspicion = check([twice, noData], {}).last.postponed!.objection.suspicion!;
  const failure = { kind: "rule", message: "", action: null, location: null, suspicion } as const;
  expect(suspicionBlocks(result({ failure }), 80)[0]).toEqual([
    "Safe fails at the end of this path, or in one more step. The path is NOT a",
    "counterexample: the search has added the steps with a +.",
    "",
    "round 1",
    "   1  Start(n1)",
    "   2  OnAsk(n1->n2) {epoch: 1}",
    "   3  OnGrant(n2->n1) {epoch: 1}",
    "+  4  HearGrant(n2->n1) {epoch: 1}",
    "      added: this message has already arrived",
  ]);
});

test("a handler that adopts an epoch and adds 1 is refused, and passes with the remedy", () => {
  const taking = (adoptsFirst: boolean): More =>
    hearing("Ask", ({ me, net, become }, message) => {
      const { epoch } = message;
      if (adoptsFirst && epoch > me.epoch) return become({ epoch, role: "idle" }).send(net, message);
      return epoch >= me.epoch && become({ epoch: epoch + 1, role: "idle" });
    });
  expect(check([taking(false)], {}).outcome).toContain("Handle that message only in its own round");
  expect(check([taking(true)], {}).outcome).toMatchObject({ properties: [{ verdict: "holds" }] });
});

test("a refusal says if a limit has cut the search for a counterexample short", () => {
  const failure = { kind: "rule", message: "", action: null, location: null } as const;
  const textFor = (because: string) =>
    refutingInWords(
      result({
        failure,
        attempts: [{ method: "simulation", objection: { reason: "nothing-found", because } }],
      }),
    )[0];
  expect(textFor("it found no violation")).toContain("found no violation");
  expect(textFor("it reached the limit on seconds")).toMatch(/did not finish.*Raise that limit/);
});
