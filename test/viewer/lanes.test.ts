/** Which lanes there are besides nodes, and what a reader would call the role of a node. */
import { describe, expect, test } from "vitest";
import type { Itf, TraceStep } from "../../src/engine/step/trace.ts";
import type { PageHeader } from "../../src/report/formats/page-data.ts";
import { roleAt, rolesOf, sharedVariables, valueChange } from "../../src/viewer/app/diagram/lanes.ts";
import * as results from "../report/results.ts";
import { diagram, FAILURE, NODES, SUBJECT } from "./by-hand.ts";

const withVariables = (variables: PageHeader["declared"]["variables"], members = NODES): PageHeader => ({
  ...SUBJECT,
  networks: [],
  declared: { ...SUBJECT.declared, idSets: [{ name: "node", ordered: false, members }], variables },
});

const trace = (...states: readonly Readonly<Record<string, Itf>>[]): TraceStep[] =>
  states.map((state, at) => results.step(at, at === 0 ? null : `Step${at}`, state));

const lanes = (steps: readonly TraceStep[], subject: PageHeader): string[] =>
  diagram(steps, null, subject).lanes.map(({ name }) => name);

describe("lanes", () => {
  test("nodes are those with mailboxes; without a network, those that own anything", () => {
    const idSets = [
      { name: "node", ordered: false, members: ["n1", "n2"] },
      { name: "value", ordered: false, members: ["v1", "v2"] },
    ];
    const of = (variables: PageHeader["declared"]["variables"]): string[] =>
      lanes([results.step(0, null, {})], {
        ...SUBJECT,
        declared: { ...SUBJECT.declared, idSets, variables },
      });
    expect(
      of([
        { name: "net", role: "mailbox", owners: ["node"] },
        { name: "chosen", role: "perNode", owners: ["value"] },
      ]),
    ).toEqual(["n1", "n2"]);
    expect(of([{ name: "phase", role: "perNode", owners: ["value"] }])).toEqual(["v1", "v2"]);
  });

  const CELLS = ["holder", "stored", "idle"].map((name) => ({ name, role: "cell" as const, owners: [] }));
  const steps = trace(
    { holder: null, stored: 0, idle: 0 },
    { holder: "n1", stored: 0, idle: 0 },
    { holder: "n1", stored: 1, idle: 0 },
  );

  test("a global variable gets a lane if it changes; after a failure, only if it affected that failure", () => {
    const subject = withVariables(CELLS);
    expect(sharedVariables(steps, subject, null)).toEqual(["holder", "stored"]);
    const causes = [{ step: 2, what: "stored", by: null }];
    expect(sharedVariables(steps, subject, { ...FAILURE, causes })).toEqual(["stored"]);
  });

  test("a step that names a node but changes such a variable alone is on the lane of the variable", () => {
    const grant = { ...steps[1]!, arguments: { to: "n1" } };
    const marks = diagram([steps[0]!, grant, steps[2]!], null, withVariables(CELLS)).marks;
    expect(marks.map(({ lane }) => lane)).toEqual([null, "holder", "stored"]);
  });

  test("a step without a node or such a variable is in the last lane", () => {
    const budget = { name: "left", role: "budget" as const, owners: [] };
    const server = { name: "server", role: "perNode" as const, owners: ["node"] };
    const quiet = trace({ left: 2 }, { left: 1 });
    const subject = { ...withVariables([server, budget]), budgets: ["left"] };
    expect(lanes(quiet, subject)).toEqual([...NODES, "environment"]);
    const faults = quiet.map((step) => ({ ...step, fault: step.step > 0 }));
    expect(lanes(faults, subject)).toEqual([...NODES, "network"]);
  });
});

test("a short changed value is shown whole, and a long one by its new parts", () => {
  const change = (before: Itf, after: Itf): string | null => {
    const [one, other] = trace({ x: before }, { x: after });
    return valueChange("x", one!, other!);
  };
  expect(change(null, "n1")).toBe("n1");
  expect(change(1, 1)).toBeNull();
  expect(change({ "#set": ["n1"] }, { "#set": ["n2"] })).toBe("+n2 −n1");
  expect(change({ epoch: 1, master: null, slots: true }, { epoch: 1, master: "R", slots: true })).toBe(
    "master R",
  );
  expect(valueChange("x", null, trace({ x: null })[0]!)).toBe("null");
});

describe("the role of a node", () => {
  const server = { name: "server", role: "perNode" as const, owners: ["node"] };
  const of = (...values: readonly (readonly Itf[])[]): TraceStep[] =>
    trace(...values.map((all) => ({ server: { "#map": all.map((value, at): Itf => [NODES[at]!, value]) } })));

  test("is a changing field with a few string values that are not ids", () => {
    const steps = of(
      [
        { term: 0, vote: "n1", role: "follower", host: "a" },
        { term: 0, vote: "n2", role: "follower", host: "b" },
      ],
      [
        { term: 1, vote: "n2", role: "leader", host: "a" },
        { term: 0, vote: "n2", role: "follower", host: "b" },
      ],
    );
    const roles = rolesOf(steps, withVariables([server]), NODES)!;
    expect([roles.what, [...roles.bands.keys()]]).toEqual(["server.role", ["follower", "leader"]]);
    expect([roleAt(roles, "n1", 0), roleAt(roles, "n1", 1), roleAt(roles, "n2", 1)]).toEqual([
      "follower",
      "leader",
      "follower",
    ]);
  });

  test("has the band of a leader or a candidate only with such a name", () => {
    const bandsOf = (...names: readonly string[]) => {
      const steps = of(...names.map((role) => [{ role }]));
      return Object.fromEntries(rolesOf(steps, withVariables([server]), NODES)!.bands);
    };
    expect(bandsOf("follower", "candidate", "leader")).toEqual({ follower: 0, candidate: 1, leader: 2 });
    expect(bandsOf("none", "leader", "truncating")).toEqual({ none: 0, leader: 2, truncating: 3 });
    expect(bandsOf("Primary", "backup")).toEqual({ Primary: 2, backup: 0 });
    expect(bandsOf("idle", "waiting", "done")).toEqual({ idle: 0, waiting: 1, done: 2 });
  });

  test("is chosen by its name if several fields qualify", () => {
    const steps = of([{ colour: "red", state: "LOOKING" }], [{ colour: "blue", state: "LEADING" }]);
    expect(rolesOf(steps, withVariables([server]), NODES)!.what).toBe("server.state");
  });

  test("may be the variable itself; there may be none", () => {
    expect(rolesOf(of(["idle"], ["busy"]), withVariables([server]), NODES)!.what).toBe("server");
    expect(rolesOf(of([1], [2]), withVariables([server]), NODES)).toBeNull();
    const texts = Array.from({ length: 9 }, (_, at) => [`text ${at}`]);
    expect(rolesOf(of(...texts), withVariables([server]), NODES)).toBeNull();
  });
});
