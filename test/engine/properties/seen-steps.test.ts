/** Step properties that see the action and the arguments of a step. Random specs test them too (support/written). */
import { Record, Set } from "immutable";
import { describe, expect, test } from "vitest";
import { withNeededMessages } from "../../../src/engine/step/ignore-off.ts";
import type { Model, ModelValue } from "../../../src/index.ts";
import { exploreOnCluster } from "../../support/cluster.ts";
import { type Explored, explore, modelOf } from "../../support/engine.ts";
import { lasting, onDisk, resumed } from "../../support/resumption.ts";
import { exploreSplit } from "../../support/split.ts";

type Node = ModelValue<"node">;

/** Returns each violated instance, followed by the steps of its trace. */
const tracesOf = ({ violations }: Explored): string[] =>
  violations.map(({ property, instance, trace }) =>
    [property + instance, ...trace.slice(1).map(({ action }) => action)].join(" "),
  );
const check = (declare: (m: Model) => void): string[] =>
  tracesOf(explore(modelOf(declare), { deadlock: false }));

/** Both actions, with all their arguments, have the same successor. */
function counter(m: Model) {
  const nodes = m.scalarset("node", 3);
  const count = m.cell("count", 0);
  for (const name of ["Up", "Also"])
    m.action(name, { i: nodes }, { k: () => [1, 2, 3] }, (s) => s.set(count, Math.min(3, s.get(count) + 1)));
  return { nodes, count };
}

describe("steps with the same successor", () => {
  const model = modelOf((m) => {
    const { count } = counter(m);
    m.stepProperty("P", (before, _, { Also }) => Also?.k !== 2 || before.get(count) < 2, {
      sees: { Up: ["k"], Also: ["k"] },
    });
  });
  const traces = ["P Up(n1, 1) Up(n1, 1) Also(n1, 2)"];

  test.each([true, false])("are distinguished by action and argument, with symmetry %s", (symmetry) => {
    expect(tracesOf(explore(model, { symmetry }))).toEqual(traces);
  });

  test("are distinguished on disk, after a resume and on a cluster", async () => {
    const options = { audit: false, crossCheck: false };
    const expected = lasting(explore(model, options));
    expect(lasting(onDisk(model, options, 2))).toEqual(expected);
    expect(lasting(resumed(model, options, { depthMax: 2 }))).toEqual(expected);
    expect(
      tracesOf(await exploreOnCluster(model, {}, { partitions: 2, blockStates: 2, isWarm: false })),
    ).toEqual(traces);
  });
});

test("a step is checked although it changes nothing that the property reads", () => {
  const traces = check((m) => {
    const { nodes } = counter(m);
    m.stepProperty("P", { j: nodes }, (_, __, { j, Also }) => Also === null || Also.i === j, {
      sees: { Also: ["i"] },
    });
  });
  expect(traces).toEqual(["P(n2) Also(n1, 1)"]);
});

test("a step of an unseen action is checked, with null for the seen one", () => {
  const traces = check((m) => {
    counter(m);
    m.stepProperty("P", (_, __, { Up }) => Up !== null, { sees: { Up: [] } });
  });
  expect(traces).toEqual(["P Also(n1, 1)"]);
});

test.each([
  [{}, []],
  [{ restart: 1, partition: 1 }, []],
  [{ restart: 1, amnesia: 1 }, ["Kept(n1) Raise(n1) LoseDisk(n1)"]],
])("a property sees the built-in faults %o", (faults, expected) => {
  const traces = check((m) => {
    const nodes = m.scalarset("node", 3);
    const level = m.perNode("level", nodes, 0, { persistent: false });
    m.perNode("disk", nodes, 0, { persistent: true });
    m.receive("Take", m.network<{ to: Node }>("net", nodes, { kind: "bag" }), (s) => s);
    m.faults(nodes, faults);
    m.action("Raise", { i: nodes }, (s, { i }) => s.set(level, i, 1));
    m.stepProperty(
      "Kept",
      { i: nodes },
      (before, after, { i, Restart }) => Restart?.i === i || before.get(level, i) <= after.get(level, i),
      { sees: { Restart: ["i"] } },
    );
    m.stepProperty(
      "Small",
      (_, __, { Partition }: { Partition: { side: Set<Node> } }) => Partition.side.size === 1,
      {
        only: ["Partition"],
        sees: { Partition: ["side"] },
      },
    );
  });
  expect(traces).toEqual(expected);
});

test("an argument that is a record shows the fields that the action did not read", () => {
  const Box = Record({ n: 0 }, "SeenBox");
  const traces = check((m) => {
    const box = m.cell("box", Box());
    const looks = m.budget("looks", 1);
    m.action("Fill", (s) => s.set(box, Box({ n: 1 })));
    m.action("Look", {}, { at: (s) => [s.get(box)] }, (s) => s.spend(looks));
    m.stepProperty("P", (_, __, { Look }: { Look: { at: { n: number } } | null }) => Look?.at.n !== 1, {
      sees: { Look: ["at"] },
    });
  });
  expect(traces).toEqual([expect.stringMatching(/^P Fill Look/)]);
});

test("a property sees a member of a split collection", () => {
  const model = modelOf((m) => {
    const all = m.cell("all", Set([1, 2, 3]));
    m.action("Drop", { n: all }, (s, { n }) => s.update(all, (old) => old.delete(n)));
    m.stepProperty("P", (_, after, { Drop }) => Drop?.n !== 2 || after.get(all).has(3), {
      sees: { Drop: ["n"] },
    });
  });
  const plans = { 0: { by: "member", isMap: false, buckets: [[]] } } as const;
  expect(tracesOf(exploreSplit(model, {}, plans))).toEqual(["P Drop(3) Drop(2)"]);
});

describe("an asymmetry is refused", () => {
  test("in the property", () => {
    const declare = (m: Model): void => {
      const { nodes } = counter(m);
      m.stepProperty("P", (_, __, { Up }) => Up?.i !== nodes.toSet().first(), { sees: { Up: ["i"] } });
    };
    expect(() => check(declare)).toThrow("P is not symmetric");
  });

  test("in an argument that affects no successor", () => {
    const declare = (m: Model): void => {
      const { nodes, count } = counter(m);
      m.action("Pick", {}, { i: () => [nodes.toSet().first()] }, (s) => s.set(count, 1));
      m.stepProperty("P", () => true, { sees: { Pick: ["i"] } });
    };
    expect(() => check(declare)).toThrow("action Pick is not symmetric");
  });
});

/** Every message is ignored. */
function ignoring(m: Model, isLearned: boolean): void {
  const nodes = m.scalarset("node", 1);
  const term = m.perNode("term", nodes, 1);
  const net = m.network<{ to: Node; term: number }>("net", nodes, { kind: "set" });
  m.action("Raise", { to: nodes }, (s, { to }) => s.set(term, to, 2));
  m.action("Send", { to: nodes }, (s, { to }) => s.send(net, { to, term: 0 }));
  m.receive("Take", net, (s) => s);
  if (isLearned) m.ignore(net);
  else m.ignore(net, term, (own, message) => message.term < own);
}

test.each([
  ["Take", "P Send(n1) Take(n1)", 1],
  ["Send", "P Send(n1)", 1],
  ["Raise", "P Raise(n1)", 0],
])("m.ignore hides no step of %s", (action, trace, offCount) => {
  const modelWith = (isLearned: boolean): Model =>
    modelOf((m) => {
      ignoring(m, isLearned);
      m.stepProperty("P", (_, __, seen) => seen[action] === null, { sees: { [action]: ["to"] } });
    });
  for (const model of [modelWith(false), modelWith(true)]) {
    expect(tracesOf(explore(model))).toEqual([trace]);
    expect(model.ignoreOff).toHaveLength(offCount);
  }
  expect(withNeededMessages(modelWith(false), { properties: null, statesMax: 10 }).ignoreOff).toHaveLength(
    offCount,
  );
});

test.each<[object, string, string]>([
  [{ sees: { Sned: [] } }, "Send.to", "names the action Sned, which does not exist; did you mean Send?"],
  [{ sees: { Send: ["too"] } }, "Send.to", "names the parameter too, which Send does not have"],
  [{ sees: ["Send"] }, "Send.to", "must list the arguments of each action"],
  [{ sees: { Send: [] }, only: ["Take"] }, "Send.to", "exempts its steps"],
  [{ sees: { Send: ["to"] } }, "Sned.to", "reads Sned, which is neither one of its parameters nor an action"],
  [{ sees: { Take: ["to"] } }, "Take.term", 'reads Take.term, which the option "sees" does not list'],
  [{ sees: { Take: ["trem"] } }, "Take.trem", "the message has no field trem"],
  [{}, "Send.to", "reads Send, which is not one of its parameters"],
])("with the options %j, reading %s is refused", (options, path, message) => {
  const [action, name] = path.split(".");
  const declare = (m: Model): void => {
    ignoring(m, false);
    m.stepProperty("P", (_, __, seen) => Reflect.get(seen, action)?.[name] !== 7, options);
  };
  expect(() => check(declare)).toThrow(message);
});
