/** Local and global steps. Each tiny spec gets a wrong result if one condition of the reduced search is wrong. */
import { Record } from "immutable";
import { describe, expect, test } from "vitest";
import { assert } from "../../src/index.ts";
import { agreed, tracedIn } from "./agreement.ts";
import { type More, trio } from "./trio.ts";

const Pair = Record({ x: 0, y: 0 });

function fail(): never {
  throw new Error("the log is empty");
}

type Specs = { readonly [name: string]: More };

const VIOLATED: Specs = {
  "a step of no node enables a delivery that was waiting"(m, { b, net, seen, phase }) {
    m.action("Open", (s) => s.get(phase) === 1 && s.set(phase, 2));
    m.receive("Go", net, "Go", (s, { to }) => s.get(phase) === 2 && s.set(seen, to, "Go"));
    m.invariant("Fails", (s) => s.get(seen, b) === "");
  },
  "a step violates a property without changing what it reads"(m, { phase, on }) {
    on("Go");
    m.stepProperty("Fails", (s, t) => t.get(phase) > s.get(phase));
  },
  "the message of a delivery arrives before that of a later action"(m, { b, c, net, seen, phase, toC, on }) {
    on("Go", "X");
    m.action(
      "Later",
      (s) => s.get(phase) === 1 && s.get(seen, b) === "Go" && s.set(phase, 2).send(net, toC("Y")),
    );
    m.receive("X", net, "X", (s, { to }) => s.get(phase) === 2 && s.set(seen, to, "X"));
    m.invariant("Fails", (s) => s.get(seen, c) === "");
  },
  "a message waits behind one that its receiver ignores only later"(m, { c, net, seen, on }) {
    on("Go", "X", "Y");
    on("Up");
    on("Y");
    m.receive("X", net, "X", (s, { to }) => s.get(seen, to) !== "" && s);
    m.ignore(net, seen, (me, { type }) => type === "X" && me !== "");
    m.invariant("Fails", (s) => s.get(seen, c) !== "UpY");
  },
  "the initial state has it"(m, { phase, on }) {
    on("Go");
    m.invariant("Fails", (s) => s.get(phase) > 0);
  },
  "an initial state outside a constraint has it"(m, { phase, on }) {
    on("Go");
    m.initial((s) => [s, s.set(phase, 9)]);
    m.constraint("Low", (s) => s.get(phase) < 9);
    m.invariant("Fails", (s) => s.get(phase) < 9);
  },
  "an invariant throws for one node, but is true for another"(m, { nodes, c, on }) {
    on("Go");
    m.invariant("Fails", { i: nodes }, (_, { i }) => i === c || fail());
  },
  "the search starts again just after an invariant has failed"(m, { b, seen, phase, on }) {
    on("Go");
    m.action("Next", (s) => s.get(phase) === 1 && s.set(phase, 2));
    m.constraint("Blank", (s) => s.get(phase) < 2 || s.get(seen, b) === "");
    m.invariant("Fails", (s) => s.get(phase) !== 1);
  },
  "the search starts again just after a step property has failed"(m, { b, seen, phase, on }) {
    on("Go");
    m.action("Next", (s) => s.get(phase) === 1 && s.set(phase, 2));
    m.constraint("Blank", (s) => s.get(phase) < 2 || s.get(seen, b) === "");
    m.stepProperty("Fails", (s, t) => s.get(phase) === 0 || t.get(phase) === s.get(phase));
  },
  "a property sees a write that is first an exempt stuttering step, and later a change"(m, { b, seen, on }) {
    on("Go");
    m.action("Wipe", { i: [b] }, (s, { i }) => s.set(seen, i, ""));
    m.stepProperty("Fails", (_, __, { Wipe }: { Wipe: unknown }) => Wipe === null, { sees: { Wipe: ["i"] } });
  },
  "a constraint throws"(m, { b, seen, on }) {
    on("Go");
    m.constraint("Fails", (s) => s.get(seen, b) === "" || fail());
  },
  "an invariant throws"(m, { b, seen, on }) {
    on("Go");
    m.invariant("Fails", (s) => s.get(seen, b) === "" || fail());
  },
  "a step property throws"(m, { b, seen, on }) {
    on("Go");
    m.stepProperty("Fails", (s, t) => s.get(seen, b) === t.get(seen, b) || fail());
  },
  "its path has a cycle of local steps beside it"(m, { b, net, seen }) {
    const following: { [seen: string]: string[] } = { "": ["x"], x: ["", "y"], y: [] };
    m.receive("Go", net, "Go", (s) => following[s.get(seen, b)].map((next) => s.set(seen, b, next)), {
      keep: true,
    });
    m.invariant("Fails", (s) => s.get(seen, b) !== "y");
  },
  "only the second outcome of a step leads to it"(m, { b, seen, phase, on }) {
    on("Up");
    m.action("Fork", (s) => s.get(phase) === 1 && ["x", "y"].map((one) => s.set(phase, 2).set(seen, b, one)));
    m.action("Other", (s) => s.get(phase) === 1 && s.set(phase, 2).set(seen, b, "z"));
    m.invariant("Fails", (s) => s.get(seen, b) !== "z");
  },
  "a step property reads a node only in a later phase"(m, { b, seen, phase, on }) {
    on("Go");
    m.action("Next", (s) => s.get(phase) === 1 && s.set(phase, 2));
    m.stepProperty("Fails", (s, t) => s.get(phase) < 2 || s.get(seen, b) === t.get(seen, b));
  },
  "a local step passes at first, and fails after a step of no node"(m, { b, seen, phase, on }) {
    on("Go");
    m.action("Next", (s) => s.get(phase) === 1 && s.set(phase, 2));
    m.stepProperty("Fails", (s, t) => s.get(seen, b) === t.get(seen, b) || s.get(phase) < 2);
  },
  "a property sees a step that changes nothing that it reads"(m, { on }) {
    on("Go");
    m.stepProperty("Fails", (_, __, { Go }: { Go: unknown }) => Go === null, { sees: { Go: ["to"] } });
  },
  "a property sees a stuttering step"(m, { net }) {
    m.receive("Go", net, "Go", (s) => s, { keep: true });
    m.stepProperty("Fails", (_, __, { Go }: { Go: unknown }) => Go === null, {
      sees: { Go: ["to"] },
      stuttering: true,
    });
  },
  "the same write is first a stuttering step, and later a change"(m, { b, seen, on }) {
    on("Go");
    m.action("Wipe", (s) => s.set(seen, b, ""));
    m.stepProperty("Fails", (s, t) => s.get(seen, b) <= t.get(seen, b));
  },
  "the new value of a field depends on a field that the property does not read"(m, { nodes, b, net }) {
    const pair = m.perNode("pair", nodes, Pair());
    const copy = m.change(pair, (me, by: number) => me.merge({ x: me.y, y: me.y + by }));
    const once = m.budget("once", 1);
    m.receive("Go", net, "Go", (s) => s.update(pair, b, (me) => me.set("y", 5)));
    m.action("Copy", (s) => s.spend(once).apply(copy, b, 1));
    m.stepProperty("Fails", (s, t) => s.get(pair, b).x === t.get(pair, b).x);
  },
  "a sent message is ignored in some states of a set"(m, { b, c, net, seen, phase, toC, on }) {
    on("Up");
    m.action("Send", (s) => s.get(phase) === 1 && s.set(phase, 2).send(net, toC("X")));
    m.receive("X", net, "X", (s) => s.get(seen, c) !== "" && s);
    m.ignore(net, seen, (me, { type }) => type === "X" && me !== "");
    m.stepProperty("Fails", (s, t) => s.get(phase) === t.get(phase) || t.unignored(net, c, b).size > 0, {
      only: ["Send"],
    });
  },
};

test.for(Object.entries(VIOLATED))("a violation is found if %s", ([, more]) => {
  expect(tracedIn(agreed(trio(more)))).toEqual(["Fails"]);
});

const HOLDING: Specs = {
  "a delivery reads another node"(m, { b, c, net, seen, on }) {
    on("Up");
    m.receive("Go", net, "Go", (s) => s.set(seen, b, `Go${s.get(seen, c)}`));
  },
  "a delivery writes another node in one of its outcomes"(m, { b, c, net, seen, on }) {
    on("Up");
    m.receive("Go", net, "Go", (s) => [s.set(seen, b, "Go"), s.set(seen, c, "Go")]);
  },
  "several members of a set offer the same global delivery"(m, { c, net, seen, phase, toC, on }) {
    m.initial((s) => s.send(net, toC("X")));
    on("Up");
    m.receive("X", net, "X", (s) => s.get(phase) === 1 && s.set(phase, 2 + s.get(seen, c).length));
  },
  "several members of a set agree on what a step reads"(m, { b, net, seen, phase, toC }) {
    m.receive("Go", net, "Go", (s) => ["X", "Y"].map((type) => s.set(seen, b, "Go").send(net, toC(type))));
    m.action("Next", (s) => s.get(phase) === 1 && s.get(seen, b) === "Go" && s.set(phase, 2));
  },
  "a message whose handler throws is stuck behind another"(m, { net, toC, on }) {
    m.initial((s) => s.send(net, toC("W")));
    on("Go", "X");
    m.receive("X", net, "X", () => fail());
  },
  "a property would fail only on an exempt stuttering step that it sees"(m, { b, seen, on }) {
    on("Up");
    m.action("Wipe", { i: [b] }, (s, { i }) => s.set(seen, i, ""));
    m.stepProperty("Never", (_, __, { Wipe }: { Wipe: unknown }) => Wipe === null, { sees: { Wipe: ["i"] } });
  },
  "a step needs two nodes to agree"(m, { b, c, seen, phase, on }) {
    on("Go");
    on("Up");
    m.action(
      "Agree",
      (s) => s.get(phase) === 1 && s.get(seen, b).length === s.get(seen, c).length && s.set(phase, 2),
    );
  },
  "a step spends two budgets that are too small"(m, { on }) {
    const [none, one] = [m.budget("none", 0), m.budget("one", 1)];
    on("Go");
    m.action("Spend", (s) => s.spend(none).spend(none).spend(one).spend(one));
  },
  "a refused step would record an event that throws"(m, { net, phase, toC, on }) {
    const past = m.history("past", 0, (_, __: number) => fail());
    const [none, one] = [m.budget("none", 0), m.budget("one", 1)];
    on("Go");
    m.action("Unpaid", (s) => s.record(past, 1).spend(none));
    m.action("Unsent", (s) =>
      s.set(phase, 2).spend(one).send(net, toC("X")).sendOnce(net, toC("X")).record(past, 1),
    );
  },
  "a local step is refused"(m, { b, net }) {
    const message = { type: "X", from: b, to: b };
    m.receive("Go", net, "Go", (s) => s.send(net, message).sendOnce(net, message));
  },
  "a constraint reads a whole record, and a delivery changes a field"(m, { nodes, b, net }) {
    const pair = m.perNode("pair", nodes, Pair());
    m.receive("Go", net, "Go", (s) => s.update(pair, b, (me) => me.set("x", 1)));
    m.constraint("Blank", (s) => s.get(pair, b).equals(Pair()));
  },
  "a constraint reads a field, and a delivery replaces the record"(m, { nodes, b, net }) {
    const pair = m.perNode("pair", nodes, Pair());
    m.receive("Go", net, "Go", (s) => s.set(pair, b, Pair({ x: 1 })));
    m.constraint("Blank", (s) => s.get(pair, b).x === 0);
  },
  "a constraint reads a node only in a later phase"(m, { b, seen, phase, on }) {
    on("Go");
    m.action("Next", (s) => s.get(phase) === 1 && s.set(phase, 2));
    m.constraint("Blank", (s) => s.get(phase) < 2 || s.get(seen, b) === "");
  },
  "a step property exempts the action that would violate it"(m, { phase, on }) {
    on("Go");
    m.stepProperty("Rises", (s, t) => t.get(phase) > s.get(phase), { except: ["Go"] });
  },
  "only a stuttering step would violate a step property"(m, { b, seen, phase, on }) {
    on("Go");
    m.action("Stay", (s) => s.get(phase) === 0 && s.set(seen, b, ""));
    m.stepProperty("Rises", (s, t) => t.get(phase) > s.get(phase), { except: ["Go"] });
  },
  "a step would violate a property only in the states that refuse it"(m, { b, net, seen, phase, toC }) {
    m.receive("Go", net, "Go", (s) => s.set(seen, b, "Go").send(net, { ...toC("X"), to: b }));
    m.action("Once", (s) => s.get(phase) === 1 && s.set(phase, 2).sendOnce(net, { ...toC("X"), to: b }));
    m.stepProperty("Early", (s) => s.get(seen, b) === "", { only: ["Once"] });
  },
  "a premise throws for one node, but is true for another"(m, { nodes, c, on }) {
    on("Go");
    m.invariant("Guarded", { i: nodes }, () => true, { premise: (_, { i }) => i === c || fail() });
  },
  "a premise is never true"(m, { on }) {
    on("Go");
    m.invariant("Vacuous", () => true, { premise: () => false });
  },
};

test.for(Object.entries(HOLDING))("the states and verdicts are right if %s", ([, more]) => {
  expect(tracedIn(agreed(trio(more)))).toEqual([]);
});

/** In each spec, the delivery of Go leaves messages in the outbox from `b` to `c`. */
const WITH_OUTBOX: Specs = {
  "it has several messages and copies"(_, { on }) {
    on("Go", "X", "Y", "X");
    on("X");
    on("Y");
  },
  "the inbox has an earlier message"(m, { net, toC, on }) {
    m.initial((s) => s.send(net, toC("W")));
    on("Go", "X");
    on("W");
    on("X");
  },
  "its first message is ignored, but the inbox has an earlier one"(m, { c, net, seen, toC, on }) {
    m.initial((s) => s.send(net, toC("X"), toC("W")));
    on("Go", "X", "Y");
    for (const type of ["Up", "W", "Y"]) on(type);
    m.receive("X", net, "X", (s) => s.get(seen, c).includes("Up") && s);
    m.ignore(net, seen, (me, { type }) => type === "X" && me.includes("Up"));
  },
  "a delivery counts its messages"(m, { b, c, net, seen, on }) {
    on("Go", "X", "X");
    m.receive("Up", net, "Up", (s) => s.set(seen, c, `${s.mailbox(net, c, b).size}`));
  },
  "an action clears the link, and sends again"(m, { b, c, net, seen, phase, toC, on }) {
    on("Go", "X");
    on("X");
    m.action(
      "Cut",
      (s) =>
        s.get(phase) === 1 &&
        s.set(phase, 2).set(seen, c, s.get(seen, b)).clear(net, b, c).send(net, toC("Y")),
    );
  },
  "an action sends only what the link lacks"(m, { b, net, seen, phase, toC, on }) {
    on("Go", "X");
    m.action(
      "Once",
      (s) => s.get(phase) === 1 && s.get(seen, b) === "Go" && s.set(phase, 2).sendOnce(net, toC("X")),
    );
  },
  "a delivery sends only what the link lacks"(m, { net, toC }) {
    m.initial((s) => s.send(net, toC("X")));
    m.receive("Go", net, "Go", (s) => [s.send(net, toC("Y")), s.sendOnce(net, toC("X"))]);
  },
  "a delivery discards a second copy of its message"(m, { c, net, seen, toC, on }) {
    on("Go", "X", "X");
    m.receive("X", net, "X", (s) => s.set(seen, c, "X").discard(net, toC("X")));
  },
  "a delivery keeps its message, but then clears the link"(m, { b, c, net, on }) {
    on("Go", "X", "Y");
    on("Y");
    m.receive("X", net, "X", (s) => s.clear(net, b, c), { keep: true });
  },
};

describe.for(["fifo", "bag"] as const)("an outbox of a %s network changes no state", (kind) => {
  test.for(Object.entries(WITH_OUTBOX))("if %s", ([, more]) => {
    expect(tracedIn(agreed(trio(more, kind)))).toEqual([]);
  });
});

test.for(["set", "sent-bag", "fifo-no-repeat"] as const)(
  "on a %s network, a delivery sends to the whole link",
  (kind) => {
    const model = trio((m, { net, toC, on }) => {
      m.initial((s) => s.send(net, toC("X")));
      on("Go", "X");
      on("X");
    }, kind);
    expect(tracedIn(agreed(model))).toEqual([]);
  },
);

test("--continue traces the failures of one set, and those of later sets", () => {
  const model = trio((m, { b, c, seen, phase, on }) => {
    on("Go");
    on("Up");
    m.action("Next", (s) => {
      assert(s.get(phase) < 2, "the phase is early");
      return s.get(phase) === 1 && s.set(phase, 2);
    });
    m.invariant("NoGo", (s) => s.get(seen, b) === "");
    m.invariant("NoUp", (s) => s.get(seen, c) === "");
  });
  expect(tracedIn(agreed(model))).toEqual(["Next", "NoGo", "NoUp"]);
});
