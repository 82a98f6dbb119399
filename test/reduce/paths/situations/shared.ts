/** Lemmas 13 to 15: histories, constraints and shared cells. */
import { Set } from "immutable";
import type { ModelValue } from "../../../../src/index.ts";
import { type Situations, twoNodes } from "./situation.ts";

type Node = ModelValue<"node">;

export const SHARED = {
  "a property needs an event to be in the history at once": {
    fails: [],
    declare(m) {
      const { a, at, move } = twoNodes(m);
      const led = m.history("led", Set<number>(), (all, term: number) => all.add(term));
      move("Lead", a, [0, 1], (s) => s.record(led, 1));
      m.invariant("IsRecorded", (s) => s.get(at, a) === 0 || s.get(led).has(1));
    },
  },
  "a violation needs one event, and the absence of another": {
    fails: ["FirstComesFirst"],
    declare(m) {
      const { a, b, move } = twoNodes(m);
      const events = m.history("events", Set<number>(), (all, event: number) => all.add(event));
      move("First", a, [0, 1], (s) => s.record(events, 1));
      move("Second", b, [0, 1], (s) => s.record(events, 2));
      m.invariant("FirstComesFirst", (s) => !s.get(events).has(2) || s.get(events).has(1));
    },
  },
  "a step records an event that the history already has": {
    fails: ["OneLeader"],
    declare(m) {
      const { a, at, move } = twoNodes(m);
      const hasLed = m.history("hasLed", false, (_, event: boolean) => event);
      move("Follow", a, [0, 1], (s) => s.record(hasLed, false));
      m.invariant("OneLeader", (s) => s.get(at, a) === 0 || s.get(hasLed));
    },
  },
  "one step records two events, and their order matters": {
    fails: ["NotSecond"],
    declare(m) {
      const { a, move } = twoNodes(m);
      const last = m.history("last", 0, (_, event: number) => event);
      move("Both", a, [0, 1], (s) => s.record(last, 1).record(last, 2));
      m.invariant("NotSecond", (s) => s.get(last) !== 2);
    },
  },
  "only a state outside the constraint fails": {
    fails: ["BelowTwo"],
    declare(m) {
      const { a, at } = twoNodes(m);
      m.action("Count", (s) => s.update(at, a, (n) => n + 1));
      m.constraint("Small", (s) => s.get(at, a) < 2);
      m.invariant("BelowTwo", (s) => s.get(at, a) < 2);
      m.invariant("BelowThree", (s) => s.get(at, a) < 3);
    },
  },
  "two nodes visit vertices that a constraint forbids together, one after the other": {
    fails: ["NotBothDone"],
    declare(m) {
      const { nodes, at } = twoNodes(m);
      m.action("Next", { i: nodes }, (s, { i }) => s.get(at, i) < 2 && s.update(at, i, (n) => n + 1));
      m.constraint("OneAtATime", (s) => nodes.count((i) => s.get(at, i) === 1) <= 1);
      m.invariant("NotBothDone", (s) => nodes.some((i) => s.get(at, i) < 2));
    },
  },
  "a vertex is inside the constraint only after another node has moved": {
    fails: ["NotDone"],
    declare(m) {
      const { a, b, at, move } = twoNodes(m);
      move("Start", a, [0, 1]);
      move("Finish", a, [1, 2]);
      move("Allow", b, [0, 1]);
      m.constraint("Allowed", (s) => s.get(at, a) === 0 || s.get(at, b) === 1);
      m.invariant("NotDone", (s) => s.get(at, a) < 2);
    },
  },
  "a constraint reads a budget, and holds only before the case's last spend": {
    fails: ["NotDone"],
    declare(m) {
      const { a, at, move } = twoNodes(m);
      const timeouts = m.budget("timeouts", 1);
      move("Start", a, [0, 1]);
      move("Finish", a, [1, 2], (s) => s.spend(timeouts));
      m.constraint("Early", (s) => s.get(at, a) !== 1 || s.left(timeouts) === 1);
      m.invariant("NotDone", (s) => s.get(at, a) < 2);
    },
  },
  "a constraint throws": {
    fails: ["Named"],
    objection: "there may be an error in the constraint Named",
    declare(m) {
      const { a, at, move } = twoNodes(m);
      move("Start", a, [0, 1]);
      m.constraint("Named", (s) => ["first"][s.get(at, a)].length > 0);
    },
  },
  "a lock in a cell is taken in one step": {
    fails: [],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const isLocked = m.cell<boolean>("isLocked", false);
      const holds = m.perNode("holds", nodes, false);
      m.action(
        "Lock",
        { i: nodes },
        (s, { i }) => !s.get(isLocked) && s.set(isLocked, true).set(holds, i, true),
      );
      m.action(
        "Unlock",
        { i: nodes },
        (s, { i }) => s.get(holds, i) && s.set(isLocked, false).set(holds, i, false),
      );
      m.invariant("OneHolder", (s) => nodes.count((i) => s.get(holds, i)) <= 1);
    },
  },
  "one move of a cell serves the steps of two nodes": {
    fails: ["NotBoth"],
    declare(m) {
      const { nodes, at } = twoNodes(m);
      const isLocked = m.cell<boolean>("isLocked", false);
      m.action("Lock", { i: nodes }, (s, { i }) => !s.get(isLocked) && s.set(isLocked, true).set(at, i, 1));
      m.action("Expire", (s) => s.set(isLocked, false));
      m.invariant("NotBoth", (s) => nodes.some((i) => s.get(at, i) === 0));
    },
  },
  "a step needs a value that a cell has only for a while": {
    fails: ["NotSeen"],
    declare(m) {
      const { a, b, at, move } = twoNodes(m);
      const mode = m.cell<number>("mode", 0);
      move("Look", a, [0, 1], (s) => s.get(mode) === 1 && s);
      move("Open", b, [0, 1], (s) => s.set(mode, 1));
      move("Close", b, [1, 2], (s) => s.set(mode, 2));
      m.invariant("NotSeen", (s) => s.get(at, a) === 0 || s.get(mode) !== 2);
    },
  },
  "only the first value of a cell distinguishes the nodes": {
    fails: ["OnlyFirstStands"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const first = m.cell<Node | null>("first", null);
      const stands = m.perNode("stands", nodes, false);
      const elections = m.budget("elections", 1);
      m.initial((s, arrange) => s.set(first, arrange(nodes)[0]));
      m.action("Stand", { i: nodes }, (s, { i }) => s.spend(elections).set(stands, i, true));
      m.invariant("OnlyFirstStands", { i: nodes }, (s, { i }) => !s.get(stands, i) || s.get(first) === i);
    },
  },
} satisfies Situations;
