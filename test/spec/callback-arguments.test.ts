/** Every callback of a spec gets only its documented arguments, so a further parameter keeps its default. */
import { List } from "immutable";
import { beforeEach, describe, expect, test } from "vitest";
import { refiningSpec } from "../../src/check/refinement/refining-spec.ts";
import { byzantineQuorum, defineRefinement, defineSpec, type Model, type State } from "../../src/index.ts";
import { takeObservations } from "../../src/spec/doubts.ts";
import { takeSpecError } from "../../src/spec/errors.ts";
import { extraParameterOf } from "../../src/spec/signatures.ts";
import type { StateView } from "../../src/spec/state/state.ts";
import type { Id } from "../../src/spec/values/ids.ts";
import { notesMade } from "../support/doubts.ts";
import { explore, modelOf } from "../support/engine.ts";
import { Reference } from "../support/reference.ts";

beforeEach(() => {
  takeObservations();
  takeSpecError();
});

function declareSystem(m: Model) {
  const nodes = m.scalarset("node", 2);
  const x = m.cell<number>("x", 0);
  const net = m.network<{ from: Id; to: Id }>("net", nodes, { kind: "bag" });
  m.action("Send", { i: nodes }, (s, { i }) => s.get(x) === 0 && s.set(x, 1).send(net, { from: i, to: i }));
  m.receive("Take", net, (s) => s.set(x, 2));
  m.fair("weak", ["Send", "Take"]);
  return { nodes, x, net };
}

type System = ReturnType<typeof declareSystem>;
type Callback = (...given: unknown[]) => never;

/** Returns a callback that returns the result of `body`, and has a default after its documented parameters. */
type Spy = (body: (first: never) => unknown) => Callback;

const DEFAULT = "the default";

function spyOn(documented: number, extras: Set<unknown>): Spy {
  return (body) => {
    const call = (first: never, extra: unknown): unknown => {
      extras.add(extra);
      return body(first);
    };
    const byCount = [
      (extra = DEFAULT) => call(undefined as never, extra),
      (first: never, extra = DEFAULT) => call(first, extra),
      (first: never, _b: never, extra = DEFAULT) => call(first, extra),
      (first: never, _b: never, _c: never, extra = DEFAULT) => call(first, extra),
    ];
    return byCount[documented] as unknown as Callback;
  };
}

const yes = () => true;
const no = () => false;
const itself = (given: unknown) => given;

type Declare = (m: Model, spy: Spy, system: System) => unknown;

function usingIds(use: (ids: System["nodes"], spy: Spy) => unknown): Declare {
  return (_, spy, { nodes }) => [nodes, nodes.filter(yes)].map((ids) => use(ids as System["nodes"], spy));
}

const CALLBACKS: readonly (readonly [string, number, Declare])[] = [
  ["an invariant", 1, (m, spy) => m.invariant("P", spy(yes))],
  ["an invariant with ranges", 2, (m, spy, { nodes }) => m.invariant("P", { i: nodes }, spy(yes))],
  ["a premise", 1, (m, spy) => m.invariant("P", yes, { premise: spy(yes) })],
  ["a step property", 2, (m, spy) => m.stepProperty("P", spy(yes))],
  ["a step property's premise", 1, (m, spy) => m.stepProperty("P", yes, { premise: spy(yes) })],
  ["a step property with ranges", 3, (m, spy, { nodes }) => m.stepProperty("P", { i: nodes }, spy(yes))],
  ["a step property that sees", 3, (m, spy) => m.stepProperty("P", spy(yes), { sees: { Send: [] } })],
  ["a goal", 1, (m, spy) => m.reachable("P", spy(yes))],
  ["eventually", 1, (m, spy) => m.eventually("P", spy(yes))],
  ["infinitelyOften", 1, (m, spy) => m.infinitelyOften("P", spy(yes))],
  ["eventuallyAlways", 1, (m, spy) => m.eventuallyAlways("P", spy(yes))],
  ["the trigger of leadsTo", 1, (m, spy) => m.leadsTo("P", spy(yes), yes)],
  ["the goal of leadsTo", 1, (m, spy) => m.leadsTo("P", yes, spy(yes))],
  ["a constraint", 1, (m, spy) => m.constraint("C", spy(yes))],
  ["m.final", 1, (m, spy) => m.final("F", spy(yes))],
  ["an action", 1, (m, spy) => m.action("A", spy(no))],
  ["an action with ranges", 2, (m, spy, { nodes }) => m.action("A", { i: nodes }, spy(no))],
  [
    "a computed range",
    2,
    (m, spy) => m.action("A", {}, { k: spy(() => [1]) as () => number[] }, () => undefined),
  ],
  ["m.receive", 2, (m, spy, { net }) => m.receive("A", net, spy(no))],
  ["m.ignore", 2, (m, spy, { net, nodes }) => m.ignore(net, m.perNode("v", nodes, 0), spy(no))],
  ["m.initial", 2, (m, spy) => m.initial(spy(itself))],
  ["m.feature", 0, (m, spy) => m.feature("f", spy(yes))],
  ["an initial value for each node", 1, (m, spy, { nodes }) => m.perNode("v", nodes, spy(yes))],
  ["an initial value for each pair", 2, (m, spy, { nodes }) => m.perPair("v", [nodes, nodes], spy(yes))],
  [
    "the option persistent",
    1,
    (m, spy, { nodes }) => {
      m.perNode("v", nodes, 0, { persistent: spy(itself) });
      m.faults(nodes, { restart: 1 });
    },
  ],
  ["update", 1, (m, spy, { x }) => m.action("A", (s) => s.update(x, spy(itself)))],
  [
    "m.change",
    2,
    (m, spy, { x }) => {
      const change = m.change<number, number>(x, spy(itself));
      m.action("A", (s) => s.apply(change, 1));
    },
  ],
  [
    "m.history",
    2,
    (m, spy) => {
      const history = m.history<number, number>("h", 0, spy(itself));
      m.action("A", (s) => s.record(history, 1));
    },
  ],
  ["the option busy", 2, (m, spy, { nodes }) => m.clock(nodes, { ticks: 1, busy: spy(no) })],
  ["a sequential object's apply", 2, (m, spy) => declareCall(m, { apply: spy(() => [0, 0]) })],
  ["isReadOnly", 1, (m, spy) => declareCall(m, { isReadOnly: spy(yes) })],
  ["byzantineQuorum", 1, (_, spy, { nodes }) => byzantineQuorum(nodes, 0)(spy(yes))],
  ["every", 1, usingIds((ids, spy) => ids.every(spy(yes)))],
  ["some", 1, usingIds((ids, spy) => ids.some(spy(no)))],
  ["count", 1, usingIds((ids, spy) => ids.count(spy(yes)))],
  ["filter", 1, usingIds((ids, spy) => ids.filter(spy(yes)))],
  ["map", 1, usingIds((ids, spy) => ids.map(spy(yes)))],
  ["toMap", 1, usingIds((ids, spy) => ids.toMap(spy(yes)))],
  ["reduce", 2, usingIds((ids, spy) => ids.reduce(spy(itself), 0))],
];

function declareCall(m: Model, functions: { apply?: Callback; isReadOnly?: Callback }): void {
  const object = { initial: 0, apply: () => [0, 0] as const, ...functions };
  const ops = m.linearizable<number, string, number>("L", object as never);
  const calls = m.budget("calls", 1);
  m.action("Call", (s) => ops.call(s.spend(calls), "client", "read"));
}

test.each(CALLBACKS)("%s keeps the default of a further parameter", (_, documented, declare) => {
  const extras = new Set<unknown>();
  const model = modelOf((m) => void declare(m, spyOn(documented, extras), declareSystem(m)));
  explore(model, { keepGoing: true });
  new Reference(model).run();
  expect([...extras]).toEqual([DEFAULT]);
});

test("the functions of a refinement map get only their documented arguments", () => {
  const counts = new Set<string>();
  const counting =
    <Result>(name: string, result: Result) =>
    (...given: unknown[]): Result => {
      counts.add(`${name} ${given.length}`);
      return result;
    };
  const spec = defineSpec({ name: "one", model: (m) => void m.perNode("v", m.scalarset("node", 2), 0) });
  const map = defineRefinement({
    parameters: counting("parameters", {}),
    state: counting("state", { v: counting("v", 0) }),
  });
  explore(refiningSpec(spec, spec, map).instantiate({}), { deadlock: false });
  expect([...counts].sort()).toEqual(["parameters 1", "state 4", "v 1"]);
});

describe("an invariant without ranges", () => {
  type Helper = (x: (s: StateView) => number) => (s: StateView, ...more: never[]) => boolean;
  const outcomeOf = (helper: Helper): string[] => {
    const model = modelOf((m) => {
      const { x } = declareSystem(m);
      m.invariant("P", helper((s) => s.get(x)) as (s: StateView) => boolean);
    });
    return explore(model, { deadlock: false }).violations.map(
      ({ kind, trace }) => `${kind} ${trace.length - 1}`,
    );
  };
  const wrapped =
    (helper: Helper): Helper =>
    (x) =>
    (...given) =>
      helper(x)(...given);
  const withDefault: Helper =
    (x) =>
    (s, limit = 1) =>
      !(x(s) > limit);
  const withPattern: Helper =
    (x) =>
    // biome-ignore lint/correctness/noEmptyPattern: released specs have this form.
    (s, {}: object) =>
      x(s) < 2;

  test.each<[string, Helper]>([
    ["a default", withDefault],
    ["a default behind a rest parameter", wrapped(withDefault)],
    ["an optional parameter", (x) => (s, limit?: number) => !(x(s) > (limit ?? 1))],
    ["an empty pattern", withPattern],
    ["an empty pattern behind a rest parameter", wrapped(withPattern)],
    ["a parameter whose names it lists", (x) => (s, bound: object) => x(s) < 2 + Object.keys(bound).length],
    ["a parameter that it searches", (x) => (s, bound: object) => "i" in bound || x(s) < 2],
  ])("is violated with %s", (_, helper) => {
    expect(outcomeOf(helper)).toEqual(["invariant 2"]);
  });

  test("does not lose an error that an object of parameters would avoid", () => {
    const first = () => List<{ term: number }>().first()!;
    expect(outcomeOf(() => (_, isLax?: boolean) => Boolean(isLax) || first().term > 0)).toEqual([
      "property-error 0",
    ]);
  });

  test("is refused if it reads a parameter that it does not have", () => {
    expect(() =>
      outcomeOf(
        () =>
          (_, { i }: { i: Id }) =>
            i !== null,
      ),
    ).toThrow("reads i, which is not one of its parameters");
  });
});

test("a generator without ranges may read an object of parameters late", () => {
  const model = modelOf((m) => {
    const x = m.cell<number>("x", 0);
    function* run(s: State, bound: object) {
      yield s.set(x, 1 + Object.keys(bound).length);
    }
    m.action("A", run as never);
  });
  expect(explore(model).distinct).toBe(2);
});

describe.each(["find", "findIndex", "findLast", "findLastIndex", "flatMap", "forEach"] as const)(
  "%s",
  (name) => {
    const call = (ids: object, run: unknown) => Reflect.get(ids, name).call(ids, run);

    test("of a set of ids keeps a default, and passes the position to a callback that asks for it", () => {
      const seen: unknown[] = [];
      modelOf((m) => {
        const nodes = m.scalarset("node", 1);
        call(nodes, (_: Id, limit = DEFAULT) => void seen.push(limit));
        call(
          nodes.filter(Boolean),
          m.noteIfUnused("rule", "Unused", (_: Id, limit = DEFAULT) => void seen.push(limit)),
        );
        call(nodes, (_: Id, position: number) => void seen.push(position));
      });
      expect(seen).toEqual([DEFAULT, DEFAULT, 0]);
    });
  },
);

test("reduceRight of a set of ids keeps a default", () => {
  modelOf((m) => expect(m.scalarset("node", 1).reduceRight((_, __, limit = 7) => limit, 0)).toBe(7));
});

test("ordered ids pass the position as an array does, with a note if it replaces a default", () => {
  const placeOf = (_: Id, at = -1): number => at;
  modelOf((m) => expect([...m.orderedIds("rank", 2).map(placeOf)]).toEqual([0, 1]));
  expect(notesMade()).toEqual(["position:placeOf"]);
});

test.each([
  ["(s) => f(s, 1)", "none"],
  ["function named({ a, b = [1, 2] }) { return f(a, b); }", "none"],
  ['(s = "),") => s', "none"],
  ["(s, { i }) => i", "required"],
  ["(s, /* ) */ limit = f(1, 2)) => limit", "default"],
  ["(s, ...more) => more", "any"],
  ["(...all) => all", "any"],
  ['function (s) { return f("no arguments", s.arguments); }', "none"],
  ["function (s /* , limit */, /* more */ ...more) {}", "any"],
  ["(s = /[(]/, limit = 1) => limit", "default"],
  ["{ ['a,b'](s, limit = 1) {} }['a,b']", "default"],
  ["function (s) { return arguments[1]; }", "any"],
])("the parameter after the first of %s is %s", (text, expected) => {
  expect(extraParameterOf(new Function(`return ${text}`)(), 1)).toBe(expected);
});

test.each([
  ["() => null?.held", true],
  ["() => ({}).lease?.held", true],
  ["function () { return null?.held; }", true],
  ['() => void "held?."', false],
  ["() => { [1].some((lease) => lease?.held); }", false],
])("whether the test %s may return undefined is %s", (text, isAllowed) => {
  const declare = () => modelOf((m) => void m.scalarset("node", 2).some(new Function(`return ${text}`)()));
  if (isAllowed) expect(declare).not.toThrow();
  else expect(declare).toThrow("did you forget return?");
});
