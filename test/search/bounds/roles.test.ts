/** The roles of parameters, and how far dscheck may change them. No test here searches. */
import { expect, test } from "vitest";
import { defineSpec, faultBudget, integer } from "../../../src/index.ts";
import { declaredWith } from "../../../src/search/bounds/declare.ts";
import { resizingsOf } from "../../../src/search/bounds/resizing.ts";
import { classify, limitsOnRounds } from "../../../src/search/bounds/roles.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";
import type { IntegerParameter } from "../../../src/spec/parameters.ts";

type Values = Record<string, number | string>;

const count = (value: number, range = {}) => integer({ default: value, meaning: "a count", ...range });
const fault = (value: number, range = {}) => faultBudget({ default: value, meaning: "a fault", ...range });

function specWith(changed: Record<string, IntegerParameter> = {}): Spec {
  const usual = { servers: count(5), clients: count(2), top: count(4), requests: count(3) };
  return defineSpec({
    name: "sized",
    parameters: { ...usual, slips: count(0), wipe: fault(0), quorum: count(0), ...changed },
    model(m, p) {
      if (p.servers === 6) throw new Error("six servers");
      const servers = m.scalarset("server", p.servers);
      const isOn = m.perNode("isOn", servers, false);
      m.action("Start", { i: servers }, (s, { i }) => s.set(isOn, i, true));
      m.scalarset("client", p.clients);
      m.bound("terms", p.top);
      m.budget("commands", p.requests);
      m.faultBudget("mistakes", p.slips);
      m.faultBudget("wipe", p.wipe);
    },
  }) as unknown as Spec;
}

function resizings(changed: Record<string, IntegerParameter>, values: Values = {}) {
  const spec = specWith(changed);
  const all = resizingsOf(spec, declaredWith(spec, values)!);
  return Object.fromEntries(all.map((one) => [one.name, one]));
}

test("each integer has a role, with the limits and sets that it changes", () => {
  const spec = specWith();
  const all = classify({ spec, given: declaredWith(spec, { wipe: 1, quorum: 3, crash: 1 })! });
  expect(
    all.map(({ name, role, limits, sets }) => [name, role, ...limits, ...sets.map(({ set }) => set)]),
  ).toEqual([
    ["servers", "cluster", "server"],
    ["clients", "ids", "client"],
    ["top", "bound", "terms"],
    ["requests", "bound", "commands"],
    ["slips", "fault", "mistakes"],
    ["wipe", "fault", "wipe"],
    ["quorum", "unknown"],
    ["crash", "fault", "crash"],
  ]);
});

test.each<Values>([{}, { top: "any" }, { requests: "any" }])(
  "a bound may limit the rounds, and a budget does not: %o",
  (values) => {
    expect(limitsOnRounds(specWith(), values)).toEqual(["top"]);
  },
);

test("allowsAny declares that a budget limits the rounds", () => {
  expect(resizings({ requests: count(3, { allowsAny: true }) }).requests.lowest).toBe(2);
});

test("no description changes a role or a range", () => {
  const described = (meaning: string) =>
    resizings({ wipe: fault(1, { max: 2, meaning }), requests: count(3, { meaning }) });
  expect(described("faulty disks in each term")).toEqual(described("disks"));
});

test("a bound or budget rises without a written max, and falls to two rounds or one step", () => {
  expect(resizings({})).toMatchObject({ top: { step: 1, lowest: 2 }, requests: { step: 1, lowest: 1 } });
  expect(resizings({}, { top: "any" }).top).toMatchObject({ step: null, lowest: 2, usual: 4 });
  expect(resizings({}, { requests: "any" }).requests.lowest).toBe(2);
});

test.each([
  ["has no written max", fault(1), null],
  ["is a copy of one without a max", fault(1, { ...fault(1) }), null],
  ["is below its max", fault(1, { max: 2 }), 1],
  ["is at its max", fault(2, { max: 2 }), null],
  ["is off", fault(0, { max: 2 }), null],
])("the step of a fault that %s", (_, wipe, step) => {
  expect(resizings({ wipe }).wipe.step).toBe(step);
});

test("a standard fault that the spec does not declare falls to 1, and does not rise", () => {
  expect(resizings({}, { crash: 2 }).crash).toMatchObject({ role: "fault", step: null, lowest: 1, least: 1 });
});

test("a number of ids rises only within a written max, to the next value that the spec accepts", () => {
  expect(resizings({})).toMatchObject({ servers: { step: null }, clients: { step: null } });
  const limited = { servers: count(5, { max: 7 }), clients: count(2, { max: 3 }) };
  expect(resizings(limited)).toMatchObject({ servers: { step: 2 }, clients: { step: 1 } });
});

test("a number of ids falls below its default only within a written min", () => {
  expect(resizings({}, { servers: 7 })).toMatchObject({
    servers: { lowest: 5, least: 5 },
    clients: { lowest: 2 },
  });
  expect(resizings({}, { servers: 4 }).servers).toMatchObject({ lowest: 4, least: 4 });
  const open = { servers: count(5, { min: 1 }), clients: count(2, { min: 1 }) };
  expect(resizings(open)).toMatchObject({ servers: { lowest: 3, least: 2 }, clients: { lowest: 1 } });
});

test.each<Values>([{ wipe: 2 }, { quorum: 4 }])("a cluster keeps its size with %o", (values) => {
  expect(resizings({ servers: count(5, { min: 1 }) }, values).servers).toMatchObject({ lowest: 5, least: 5 });
});

test.each<Values>([{ top: -1 }, { servers: 6 }, { other: 1 }])(
  "a spec that refuses %o declares no model",
  (values) => {
    expect(declaredWith(specWith(), values)).toBeNull();
  },
);
