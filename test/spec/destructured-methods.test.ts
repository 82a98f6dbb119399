/** Methods that a spec takes from their object either work, or say what to write instead. */
import { afterEach, expect, test } from "vitest";
import { register, type State } from "../../src/index.ts";
import { takeSpecError } from "../../src/spec/errors.ts";
import type { Id } from "../../src/spec/values/ids.ts";
import { explore, modelOf } from "../support/engine.ts";

afterEach(() => void takeSpecError());

test("the methods of the model, the faults, a clock and a linearizable object work alone", () => {
  const model = modelOf(({ scalarset, faults, clock, linearizable, action, reachable, hasFault, budget }) => {
    const nodes = scalarset("node", 2);
    const { isDown, isPaused, isCut, isDamaged } = faults(nodes, { crash: 1 });
    const { now, time } = clock(nodes, { ticks: 1 });
    const { call, returns } = linearizable("L", register(0));
    const reads = budget("reads", Number(hasFault("crash")));
    action("Read", { i: nodes }, (s, { i }) => returns(call(s.spend(reads), i, { type: "read" }), i, 0));
    reachable("Down", { i: nodes }, (s, { i }) => {
      const isOtherwiseFine = !isPaused(s, i) && !isCut(s, i, i) && !isDamaged(s, i);
      return isDown(s, i) && isOtherwiseFine && now(s, i) + time(s) === 2 && s.left(reads) === 0;
    });
  });
  expect(explore(model, { deadlock: false }).reached).toEqual([{ property: "Down", steps: 3 }]);
});

test.each([
  "has",
  "every",
  "some",
  "count",
  "filter",
  "others",
  "map",
  "reduce",
  "subsets",
  "toSet",
  "toMap",
  "named",
  "permutations",
] as const)("%s of a set of ids is explained", (name) => {
  const declare = () =>
    modelOf((m) => {
      const method: (given: never) => unknown = m.orderedIds("node", 2)[name];
      method((() => true) as never);
    });
  expect(declare).toThrow("calls a method of a set of ids without its object; write nodes.has(i)");
});

test.each(["get", "set", "update", "left", "spend", "within", "send", "mailbox", "asFault"] as const)(
  "%s of the state is explained",
  (name) => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 1);
      const [x, budget, bound] = [m.cell("x", 0), m.budget("b", 1), m.bound("most", 1)] as const;
      const net = m.network<{ to: Id }>("net", nodes, { kind: "bag" });
      m.action("A", { to: nodes }, (s, { to }) => {
        const given = {
          ...{ get: [x], set: [x, 1], update: [x, Math.abs], left: [budget], spend: [budget] },
          ...{ within: [bound, 1], send: [net, { to }], mailbox: [net, to], asFault: [] },
        };
        return Reflect.apply(s[name], undefined, given[name]) as State;
      });
    });
    expect(explore(model).violations[0].message).toContain("calls a method of the state without its object");
  },
);
