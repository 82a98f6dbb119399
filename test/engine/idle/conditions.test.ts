/** Small specs whose findings need an idle step, and similar ones in which idle steps may be skipped. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import type { Model } from "../../../src/spec/model/model.ts";
import type { NetworkKind } from "../../../src/spec/networks.ts";
import type { StateView } from "../../../src/spec/state/state.ts";
import type { Id } from "../../../src/spec/values/ids.ts";
import { type Explored, explore, modelOf } from "../../support/engine.ts";
import { ALL_STEPS, expectSameFindings, skipping } from "./compare.ts";

/** One node sends itself the pings 0, 1 and 2, and does nothing when they arrive. */
function pings(m: Model, kind: NetworkKind) {
  const nodes = m.scalarset("node", 1);
  const loss = m.faultBudget("loss", 1);
  const net = m.network<{ from: Id; to: Id; n: number }>("net", nodes, { kind, loss });
  const phase = m.cell("phase", 0);
  const ping = (i: Id, n: number) => ({ from: i, to: i, n });
  const one = { i: nodes };
  m.action(
    "Start",
    one,
    (s, { i }) =>
      s.get(phase) === 0 &&
      s.set(phase, 1).send(
        net,
        [0, 1, 2].map((n) => ping(i, n)),
      ),
  );
  m.receive("Take", net, (s) => s);
  m.invariant("NeverTwo", (s) => s.get(phase) !== 2);
  const holds = (s: StateView, count: number) => nodes.every((i) => s.mailbox(net, i).size === count);
  return { m, one, net, loss, phase, ping, holds };
}

type Extension = (spec: ReturnType<typeof pings>) => unknown;

const modelWith = (extend: Extension, kind: NetworkKind = "bag"): Model =>
  modelOf((m) => void extend(pings(m, kind)));

const resendsOnce: Extension = ({ m, one, net, phase, ping }) =>
  m.action("A", one, (s, { i }) => s.get(phase) === 1 && s.set(phase, 2).sendOnce(net, ping(i, 0)));

const LEFT = "depends on whether a message has left the network";

test.each<[string, string, Extension, NetworkKind?]>([
  [
    "a timeout that waits for silence",
    "action A reads the messages of net",
    ({ m, phase, holds }) => m.action("A", {}, (s) => s.get(phase) === 1 && holds(s, 0) && s.set(phase, 2)),
  ],
  [
    "a clock that waits for deliveries",
    "action Tick reads the messages of net",
    ({ m, one, holds }) => m.clock(one.i, { ticks: 1, busy: (s) => !holds(s, 0) }),
  ],
  [
    "an action that notices a loss",
    "action A reads the loss budget loss",
    ({ m, phase, loss }) => m.action("A", {}, (s) => s.left(loss) === 0 && s.set(phase, 2)),
  ],
  ["sendOnce with another change", "action A calls sendOnce(), so", resendsOnce],
  [
    "sendOnce that only an idle step enables",
    "would never be enabled",
    ({ m, one, net, phase, ping }) =>
      m.action("A", one, (s, { i }) => s.get(phase) === 1 && s.sendOnce(net, ping(i, 0))),
  ],
  [
    "an invariant that fails only if two of three messages are gone",
    `invariant P ${LEFT}`,
    ({ m, holds }) => m.invariant("P", (s) => !holds(s, 1)),
  ],
  [
    "an invariant that reads a variable only if messages are gone",
    `invariant P ${LEFT}`,
    ({ m, phase, holds }) => {
      const late = m.cell("late", 0);
      m.action("Wait", {}, (s) => s.get(phase) === 1 && s.set(late, Math.min(5, s.get(late) + 1)));
      m.invariant("P", (s) => !holds(s, 1) || s.get(late) < 5);
    },
  ],
  [
    "an invariant that throws if messages are gone",
    `invariant P ${LEFT}`,
    ({ m, holds }) => m.invariant("P", (s) => !holds(s, 1) || JSON.parse("{")),
  ],
  [
    "an invariant on the loss budget",
    "invariant P reads the loss budget loss",
    ({ m, loss }) => m.invariant("P", (s) => s.left(loss) === 1),
  ],
  [
    "a goal that needs a delivery",
    `reachable P ${LEFT}`,
    ({ m, holds }) => m.reachable("P", (s) => holds(s, 1)),
  ],
  [
    "a premise that needs a delivery",
    `the premise of P ${LEFT}`,
    ({ m, holds }) => m.invariant("P", () => true, { premise: (s) => holds(s, 1) }),
  ],
  [
    "a limit on the messages in flight",
    "constraint C reads the messages of net",
    ({ m, holds }) => m.constraint("C", (s) => !holds(s, 4)),
  ],
  [
    "a step property on messages",
    "step property P reads the messages of net",
    ({ m, holds }) => m.stepProperty("P", (_, after) => !holds(after, 1)),
  ],
  [
    "a step property that demands progress",
    "step property P may fail on a step of Take",
    ({ m, phase }) => m.stepProperty("P", (a, b) => b.get(phase) > a.get(phase), { only: ["Take"] }),
  ],
  [
    "a step property that sees a delivery",
    "step property P may fail on a step of Take",
    ({ m }) => m.stepProperty("P", () => true, { sees: { Take: ["n"] } }),
  ],
  [
    "liveness",
    "P is a temporal property",
    ({ m, phase }) => {
      m.fair("weak", "Start");
      m.eventually("P", (s) => s.get(phase) === 1);
    },
  ],
  ["a queue", "the spec has no network of the kind", () => {}, "fifo"],
  [
    "an invariant on eleven messages",
    "invariant P reads too many messages",
    ({ m, one, net, ping, holds }) => {
      const many = (i: Id) => Array.from({ length: 11 }, (_, n) => ping(i, n));
      m.action("Flood", one, (s, { i }) => s.sendIfNew(net, many(i)));
      m.invariant("P", (s) => !holds(s, 20));
    },
  ],
])("%s switches the skipping off", (_, reason, extend, kind = "bag") => {
  for (const audit of [true, false])
    expect(skipping(modelWith(extend, kind), { audit, crossCheck: false })).toContain(reason);
});

test.each<[string, number, Extension, NetworkKind?]>([
  ["an upper limit on messages as an invariant", 2, ({ m, holds }) => m.invariant("P", (s) => !holds(s, 4))],
  ["a goal that needs messages", 2, ({ m, holds }) => m.reachable("P", (s) => holds(s, 3))],
  ["sendOnce on a sent-bag", 2, resendsOnce, "sent-bag"],
  [
    "sendOnce without another change",
    4,
    ({ m, one, net, ping }) => m.action("A", one, (s, { i }) => s.sendOnce(net, ping(i, 3))),
  ],
  [
    "a delivery whose unread field is reset later",
    7,
    ({ m, net }) => {
      const box = m.cell("box", Record({ isSet: true, wasReset: false })());
      m.receive("Set", net, (s) => s.set(box, s.get(box).set("isSet", true)));
      m.action(
        "Reset",
        {},
        (s) => !s.get(box).wasReset && s.set(box, s.get(box).merge({ isSet: false, wasReset: true })),
      );
      m.invariant("P", (s) => !(s.get(box).isSet && s.get(box).wasReset));
    },
  ],
])("%s leaves the skipping on", (_, distinct, extend, kind = "bag") => {
  const found = skipping(modelWith(extend, kind));
  expect(found).toMatchObject({ distinct });
  expectSameFindings(found as Explored, explore(modelWith(extend, kind), ALL_STEPS));
});
