/** Compares the states and steps of a spec under faults with those of an independent model (world.ts). */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { MemoizedSteps } from "../../../../src/changes/diff/memoized-steps.ts";
import { Stepper } from "../../../../src/engine/step/stepper.ts";
import { explore, modelOf } from "../../../support/engine.ts";
import { sweepOf } from "../../../support/full.ts";
import { declareProtocol, type Protocol, visible } from "./protocol.ts";
import {
  FAULTS,
  type Fault,
  initialWorld,
  KINDS,
  mergesSends,
  type Setting,
  successors,
  supports,
  type Visible,
} from "./world.ts";
import { WRITTEN } from "./written-faults.ts";

function textOf({ nodes, links, time, maySend, left }: Visible): string {
  return [
    ...nodes.map(({ status, data, isWarm, heard, clock }) => [
      status,
      data.hasSent,
      data.value,
      isWarm,
      heard,
      clock,
    ]),
    ...links.map(
      ({ from, to, values, isCut, isCutOneWay }) =>
        `${from}${isCut || isCutOneWay ? "|" : ">"}${to}:${values}`,
    ),
    `time=${time} maySend=${maySend}`,
    ...FAULTS.filter((fault) => left[fault]).map((fault) => `${fault}=${left[fault]}`),
  ].join(" ");
}

/** Returns the number of reachable states, and the text of each step that changes something visible. */
function graphOf<S>(first: S, next: (state: S) => S[], see: (state: S) => Visible) {
  const states = new Map([[JSON.stringify(first), { state: first, text: textOf(see(first)) }]]);
  const steps = new Set<string>();
  for (const before of states.values())
    for (const state of next(before.state)) {
      const key = JSON.stringify(state);
      const after = states.get(key) ?? { state, text: textOf(see(state)) };
      states.set(key, after);
      if (after.text !== before.text) steps.add(`${before.text}  ->  ${after.text}`);
    }
  return { count: states.size, steps };
}

function expectSameSteps(setting: Setting): void {
  let protocol: Protocol;
  const model = modelOf((m) => {
    protocol = declareProtocol(m, setting);
    for (const fault of setting.own)
      WRITTEN[fault]!(m, protocol, m.faultBudget(fault, setting.budgets[fault]!));
  });
  const budgets = model.variables.filter(({ fault }) => fault).map((kind) => ({ kind, limit: kind.limit }));
  const stepper = new Stepper(model);
  const memoized = new MemoizedSteps(stepper);
  const found = graphOf(
    memoized.numbersOf(stepper.initialStates()[0]),
    (state) => memoized.expand(state).map(({ numbers }) => numbers),
    (state) => stepper.look(memoized.partsOf(state), (s) => visible(s, protocol, budgets)),
  );
  const wanted = graphOf(
    initialWorld(setting),
    (world) => successors(world, setting.own),
    (world) => world,
  );
  const missing = [...wanted.steps].find((step) => !found.steps.has(step));
  const extra = [...found.steps].find((step) => !wanted.steps.has(step));
  expect(
    [missing && `missing ${missing}`, extra && `extra ${extra}`].filter(Boolean),
    JSON.stringify(setting),
  ).toEqual([]);
  // The graph above already is a cross-check, on all states.
  const searched = explore(model, { symmetry: false, deadlock: false, audit: false, crossCheck: false });
  expect(searched.distinct, JSON.stringify(setting)).toBe(found.count);
}

/** A built-in fault cannot see the spec's variables. So it would pause a stopped node, or start a second partition. */
const UNSEEN_BY: Partial<Record<Fault, Fault>> = { crash: "pause", isolation: "partition" };

/** Returns each choice of the faults that the spec writes itself. */
function authorsOf(faults: readonly Fault[]): Fault[][] {
  let choices: Fault[][] = [[]];
  for (const fault of new Set(faults))
    if (fault in WRITTEN) choices = choices.flatMap((own) => [own, [...own, fault]]);
  return choices.filter(
    (own) => !faults.some((other) => !own.includes(other) && own.some((one) => UNSEEN_BY[one] === other)),
  );
}

function settingsOf(faults: readonly Fault[], nodes: number): Setting[] {
  const budgets = Object.fromEntries(
    faults.map((one) => [one, faults.filter((other) => other === one).length]),
  );
  const kinds = KINDS.filter((kind) => faults.every((fault) => supports(kind, fault)));
  // A spec's own fault uses `send`, with which it can neither add nor keep a second copy on these networks.
  const sendsCopies = (own: readonly Fault[]): boolean =>
    faults.includes("duplication") && (own.includes("duplication") || own.includes("loss"));
  return authorsOf(faults).flatMap((own) =>
    kinds
      .filter((kind) => !(mergesSends(kind) && sendsCopies(own)))
      .map((kind) => ({ nodes, kind, budgets, own })),
  );
}

/** The usual form tries each pair with a fifth of the networks and authors. */
function settingsOfPair(one: Fault, other: Fault, nodes: number): readonly Setting[] {
  return sweepOf(5, settingsOf([one, other], nodes), FAULTS.indexOf(one) + FAULTS.indexOf(other));
}

const pairsOf = (faults: readonly Fault[]) =>
  faults.flatMap((one, at) => faults.slice(at).map((other) => [one, other] as const));

test.each(pairsOf(FAULTS))("two nodes with %s and %s", { tags: "costly" }, (one, other) => {
  for (const setting of settingsOfPair(one, other, 2)) expectSameSteps(setting);
});

test.each(pairsOf(["restart", "isolation", "oneWayPartition", "disconnect"]))(
  "a third node is spared by %s and %s",
  (one, other) => {
    for (const setting of settingsOfPair(one, other, 3)) expectSameSteps(setting);
  },
);

test.each(["partition", "isolation"] as const)(
  "four nodes have the sides of a %s",
  { tags: "costly" },
  (fault) => {
    for (const setting of settingsOf([fault], 4)) expectSameSteps(setting);
  },
);

test("the independent model imports nothing", () => {
  expect(readFileSync(new URL("world.ts", import.meta.url), "utf8")).not.toMatch(/^import /m);
});
