/** What a failure goes back to, and how much of that is shown. */
import { expect, test } from "vitest";
import type { ShownFailure } from "../../src/report/formats/page-data.ts";
import { chainOf, mostRelevant } from "../../src/viewer/app/diagram/chain.ts";
import { shownSteps } from "../../src/viewer/app/diagram/diagram.ts";
import * as results from "../report/results.ts";
import { diagram, FAILURE, holding, message, START, sending } from "./by-hand.ts";

const because = (...links: readonly (readonly [step: number, by: number | null])[]): ShownFailure => ({
  ...FAILURE,
  causes: links.map(([step, by]) => ({ step, what: "x", by })),
});

const steps = (count: number, faults: readonly number[] = []) =>
  Array.from({ length: count + 1 }, (_, at) =>
    results.step(at, at === 0 ? null : `Step${at}`, {}, { fault: faults.includes(at) }),
  );

test("the chain has indirect causes, with their distances", () => {
  const chain = chainOf(steps(9), [], because([6, null], [3, 6], [1, 3], [2, 5]));
  expect([...chain].sort(([a], [b]) => a - b)).toEqual([
    [1, 2],
    [3, 1],
    [6, 0],
    [9, 0],
  ]);
});

test("the chain has the step that sent a message which a cause received", () => {
  const ping = message("Ping", "n1", "n2");
  const trace = [
    START,
    sending([ping]),
    results.step(2, "Handle(n1->n2)", holding([]), { received: [ping] }),
    results.step(3, "Fail(n2)", holding([])),
  ];
  expect([...diagram(trace, because([2, null])).chain.keys()].sort()).toEqual([1, 2, 3]);
});

test("a long chain shows its nearest steps, and all its faults", () => {
  const trace = steps(60, [2, 30]);
  const links = Array.from({ length: 59 }, (_, at): readonly [number, number] => [at + 1, at + 2]);
  const failure = because(
    [60, null],
    ...links.filter(([step]) => step !== 30 && step !== 29),
    [31, 60],
    [28, 31],
  );
  const chain = chainOf(trace, [], failure);
  const shown = [...mostRelevant(trace, chain, failure)].sort((a, b) => a - b);
  expect(chain.has(30)).toBe(false);
  expect(shown).toContain(2);
  expect(shown).not.toContain(30);
  expect(shown).toContain(60);
  expect(shown.length).toBeLessThan(chain.size / 2);
});

test("if the causes are unknown, the chain has the steps that wrote the values which the property read", () => {
  const trace = steps(9).map((step) => ({ ...step, relevant: step.step === 4 }));
  const filter = { hiddenLanes: new Set<string>(), causeOnly: true };
  expect(shownSteps(trace, diagram(trace, FAILURE), filter)).toEqual([0, 4, 9]);
  expect(shownSteps(trace, diagram(trace, because([7, null])), filter)).toEqual([0, 4, 7, 9]);
});

test("the key steps include each step that wrote a value which was read, and the step that differs", () => {
  const trace = steps(30);
  const reads = [{ what: "x", side: "after", value: 1, writtenAt: 9 }] as const;
  const failure = { ...because([25, null]), reads, differsAt: 17 };
  const filter = { hiddenLanes: new Set<string>(), causeOnly: true };
  expect(shownSteps(trace, diagram(trace, failure), filter)).toEqual([0, 9, 17, 25, 30]);
});
