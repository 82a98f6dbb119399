/** Small specs whose faults break something, each with what is known of it by hand. */
import { expect, test } from "vitest";
import type { Spec } from "../../../src/spec/define-spec.ts";
import type { ParameterValue } from "../../../src/spec/parameters.ts";
import crashedNodeActs from "../../fixtures/faults/crashed-node-acts.ts";
import deadlockAfterFault from "../../fixtures/faults/deadlock-after-fault.ts";
import exceptRestart from "../../fixtures/faults/except-restart.ts";
import faultThatRescues from "../../fixtures/faults/fault-that-rescues.ts";
import lossOfRequests from "../../fixtures/faults/loss-of-requests.ts";
import partitionWithoutSender from "../../fixtures/faults/partition-without-sender.ts";
import restartPerPair from "../../fixtures/faults/restart-per-pair.ts";
import { type Explored, explore } from "../../support/engine.ts";

type AnySpec = Pick<Spec, "name" | "resolve" | "instantiate">;
type Given = Readonly<Record<string, ParameterValue>>;

const run = (spec: AnySpec, given: Given): Explored =>
  explore(spec.instantiate(spec.resolve(given)), { keepGoing: true });

test.each<[AnySpec, Given, Readonly<Record<string, number>>]>([
  [restartPerPair, { as: "pair" }, { VotesOnce: 3 }],
  [restartPerPair, { as: "set" }, { VotesOnce: 3 }],
  [lossOfRequests, {}, {}],
  [lossOfRequests, { lost: 1 }, { deadlock: 6 }],
  [lossOfRequests, { loss: 1 }, { deadlock: 6 }],
  [partitionWithoutSender, { from: true }, { AllKnow: 2 }],
  [crashedNodeActs, { computed: false }, { AllWork: 2 }],
  [crashedNodeActs, { computed: true }, { AllWork: 2 }],
  [exceptRestart, { restart: 0 }, {}],
  [exceptRestart, { restart: 1 }, {}],
])("$name with %j breaks %j", (spec, given, broken) => {
  const found = run(spec, given).violations.map(({ property, trace }) => [property, trace.length - 1]);
  expect(Object.fromEntries(found)).toEqual(broken);
});

test("a partition is refused where messages do not say who sends them", () => {
  expect(() => run(partitionWithoutSender, { from: false })).toThrow(
    'receives a message whose "from" is missing or is not a node',
  );
});

test("a stuck state that a fault could end is reported, whether or not that fault is still possible", () => {
  expect(run(deadlockAfterFault, { volatile: false }).violations).toHaveLength(1);
  expect(run(deadlockAfterFault, { volatile: true }).violations).toMatchObject([{ kind: "deadlock" }]);
  expect(run(faultThatRescues, { restart: 0 }).violations).toHaveLength(1);
  expect(run(faultThatRescues, { restart: 1 }).violations).toMatchObject([{ kind: "deadlock" }]);
});
