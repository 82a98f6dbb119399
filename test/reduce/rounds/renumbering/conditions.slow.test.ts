/** Any number of rounds: a spec that breaks a condition gets no verdict, and a deep bug gets a real trace. */
import { List, Set } from "immutable";
import { expect, test } from "vitest";
import { modelOf } from "../../../support/engine.ts";
import { ordinary, tracedIn } from "../../agreement.ts";
import { searched } from "../../reduced.ts";
import {
  acting,
  checked,
  declareWin,
  endless,
  hearing,
  holding,
  holdingForPairs,
  inTerm,
  type More,
  type Variant,
  winning,
} from "./endless.ts";

const leading = acting("Lead", (me) => me.scratch === 1 && me.set("leads", true));
const KEEPS_LEADERS: Variant = { keepsRound: (me) => me.leads, writeCount: 0 };

function recording<T>(name: string, initial: T, append: (old: T, term: number) => T): More {
  return (m, declared) => {
    const history = m.history(name, initial, append);
    declareWin(m, declared, (s, term) => s.record(history, term));
  };
}

const distinctLeaders = holdingForPairs(
  (one, other) => !one.leads || !other.leads || one.term !== other.term,
);

type Row = [name: string, more: More[], reason: string, variant?: Variant];

const NUMBERS = "depends on the numbers";
const BROKEN: Row[] = [
  [
    "an undeclared field holds a term",
    [acting("Note", (me) => me.set("data", me.term))],
    `action Note ${NUMBERS}`,
  ],
  [
    "an action tests a term's parity",
    [acting("Odd", (me) => me.term % 2 === 1 && me.set("data", 1))],
    `action Odd ${NUMBERS}`,
  ],
  [
    "an action waits for term 6",
    [acting("Six", (me) => me.term === 6 && me.set("data", 1))],
    `action Six ${NUMBERS}`,
  ],
  [
    "an action waits for high terms",
    [acting("Late", (me) => me.term > 50 && me.set("data", 1))],
    `action Late ${NUMBERS}`,
  ],
  [
    "an action reads more only for adjacent terms",
    [
      acting("Arm", (me) => me.log.size === 1 && me.log.last() !== me.term && me.set("data", 1)),
      acting("Next", (me) => me.log.last() === me.term - 1 && me.data === 1 && me.set("data", 2)),
    ],
    `action Next ${NUMBERS}`,
  ],
  [
    "a delivery measures the lag",
    [hearing((me, { term }) => term > me.term && inTerm(me, term).set("data", Number(term - me.term === 3)))],
    `action Hear ${NUMBERS}`,
  ],
  [
    "a delivery compares the old term with a stored one",
    [hearing((me, { term, last }) => term > me.term && inTerm(me, term).set("data", Number(last > me.term)))],
    `action Hear ${NUMBERS}`,
  ],
  [
    "a node stores its old term",
    [hearing((me, { term }) => term > me.term && inTerm(me, term).set("log", List([me.term])))],
    "the round that its node leaves",
  ],
  [
    "a node stores a constant term",
    [acting("One", (me) => me.set("log", List([1])))],
    "action One computes a round",
  ],
  ["a node skips a term", [acting("Skip", (me) => inTerm(me, me.term + 2))], "by more than 1"],
  [
    "a node starts only one term",
    [acting("Once", (me) => me.data === 0 && inTerm(me, me.term + 1).set("data", 1))],
    "cannot repeat it",
  ],
  [
    "a start spends a budget",
    [
      (m, { nodes, server, once }) =>
        m.action("Pay", { i: nodes }, (s, { i }) =>
          s.spend(once).update(server, i, (me) => inTerm(me, me.term + 1)),
        ),
    ],
    "cannot repeat it",
  ],
  [
    "a delivery keeps a forgotten field",
    [hearing((me, { term }) => term > me.term && me.set("term", term))],
    "action Hear reads a field that `forget` changes",
  ],
  [
    "a delivery reads a forgotten field",
    [hearing((me, { term }) => term > me.term && inTerm(me, term).set("data", me.scratch))],
    "action Hear reads a field that `forget` changes",
  ],
  [
    "a stale message has an effect",
    [hearing((me, { term }) => term < me.term && me.set("data", 1))],
    "action Hear has an effect",
  ],
  [
    "a stale message has an effect only between two stored terms",
    [
      hearing(
        (me, { term }) =>
          term < me.term &&
          me.log.size === 2 &&
          me.log.first(0) < term &&
          term < me.log.last(0) &&
          me.set("data", 1),
      ),
    ],
    "action Hear has an effect",
    { writeCount: 2 },
  ],
  [
    "an m.ignore hides arithmetic",
    [
      hearing((me, { term }) => term === me.term && term === 5 && me.set("data", 1)),
      (m, { net, server }) => m.ignore(net, server, (me, { term }) => term <= me.term),
    ],
    `action Hear ${NUMBERS}`,
  ],
  [
    "an m.change could read any term",
    [
      (m, { nodes, server }) => {
        const change = m.change(server, (me, _: null) => me.set("data", 1));
        m.action("Apply", { i: nodes }, (s, { i }) => s.apply(change, i, null));
      },
    ],
    "calls s.apply",
  ],
  ["a property tests for a term", [holding((me) => me.log.last() !== 5)], `Safe ${NUMBERS}`],
  [
    "a property reads more for one term",
    [holding((me) => me.log.last() !== 5 || me.data === 0)],
    `Safe ${NUMBERS}`,
  ],
  [
    "a property needs the term of a lagging node",
    [
      hearing((me, { term, last }) => term > me.term && last > 0 && inTerm(me, term).set("data", 1)),
      (m, { nodes, server }) =>
        m.invariant("Safe", { i: nodes, j: nodes }, (s, { i, j }) => {
          const last = s.get(server, j).log.last(0);
          return s.get(server, i).data === 0 || s.get(server, i).term >= last;
        }),
    ],
    "Safe depends on the round of a node that lags",
  ],
  ["a property counts the rounds of a history", [winning((wins) => wins.size < 9)], "uses `size`"],
  [
    "a property reads the keys of a history",
    [winning((wins) => wins.every((_, term) => term !== 9))],
    "uses `every`",
  ],
  [
    "a property counts the entries that it visits",
    [
      winning((wins) => {
        let visits = 0;
        return wins.every(() => ++visits < 6);
      }),
    ],
    "counts the entries",
  ],
  [
    "a property takes the key as an optional parameter",
    [winning((wins) => wins.every((_, term = 0) => term !== 3))],
    NUMBERS,
  ],
  [
    "a property needs an old entry",
    [
      winning((wins, me) => me.log.isEmpty() || me.data === 0 || !wins.has(me.log.last(0))),
      hearing((me, { term }) => term > me.term && !me.log.isEmpty() && inTerm(me, term).set("data", 1)),
    ],
    "the entry of one closed round",
  ],
  [
    "an append reads other entries",
    [
      winning(
        () => true,
        (all, term) => all.set(term, Number(all.size > 8)),
      ),
    ],
    "the entry of the step's round",
  ],
  ["an undeclared event holds a term", [recording("other", 0, (old) => old)], `action Win ${NUMBERS}`],
  [
    "an append tests for a term",
    [recording("past", false, (old, term) => old || term === 5)],
    `the history past ${NUMBERS}`,
  ],
  [
    "a history keeps the last event",
    [recording("past", 0, (_, term) => term)],
    "depends on the order of the events",
  ],
  [
    "a history keeps all terms",
    [recording("past", Set<number>(), (all, term) => all.add(term))],
    "may grow forever",
    { writeCount: 0 },
  ],
];

test.for(BROKEN)("there is no verdict if %s", ([, more, reason, variant]) => {
  expect(checked(endless(more, variant))).toContain(reason);
});

const HOLDING: [string, More[], Variant?][] = [
  [
    "a property reads two lagging nodes",
    [holdingForPairs((one, other) => one.term >= 0 && other.term >= 0)],
    { nodeCount: 3, writeCount: 0 },
  ],
  ["a property compares a node's term with its log", [holding((me) => me.log.last(0) <= me.term)]],
  ["a property tests all entries of a history", [winning((wins) => wins.every((count) => count <= 2))]],
  ["a property looks up an entry", [winning((wins, me) => wins.get(me.term, 0) <= 2)]],
  ["a history keeps the highest term", [recording("past", 0, (old, term) => Math.max(old, term))]],
  ["messages are lost or duplicated", [(m, { nodes }) => m.faults(nodes, { loss: 1, duplication: 1 })]],
  [
    "a follower stores each term that it hears",
    [hearing((me, { term }) => term > me.term && inTerm(me, term).set("log", List([term])))],
    { writeCount: 0 },
  ],
];

test.for(HOLDING)("the search ends if %s", ([, more, variant]) => {
  expect(checked(endless(more, variant))).toMatchObject({ hasRounds: true, violations: [] });
});

test("two leaders of one term are found", () => {
  expect(tracedIn(searched(endless([leading, distinctLeaders], KEEPS_LEADERS)))).toEqual(["Safe"]);
});

test("a deposed leader keeps its term for a later violation", () => {
  const outdated: More = (m, { nodes, server }) =>
    m.invariant("Safe", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [me, { log }] = [s.get(server, i), s.get(server, j)];
      return !me.leads || log.size < 2 || me.term >= log.first(0);
    });
  const model = endless([leading, outdated], { ...KEEPS_LEADERS, writeCount: 2 });
  expect(tracedIn(searched(model, { mayRelax: true }))).toEqual(["Safe"]);
});

const DEEP: [string, More[], number, number][] = [
  [
    "a follower counts its leaders",
    [
      hearing((me, { term }) => term > me.term && inTerm(me, term).set("data", me.data + 1)),
      holding((me) => me.data < 7),
    ],
    0,
    7,
  ],
  ["a log has six terms", [holding((me) => me.log.size < 6)], 6, 6],
];

test.for(DEEP)("a bug that needs many rounds is found: %s", ([, more, writeCount, rounds]) => {
  expect(ordinary(endless(more, { writeCount, startCount: 3 })).violations).toEqual([]);
  const [{ trace }] = searched(endless(more, { writeCount })).violations;
  expect(trace.filter(({ actionName }) => actionName === "Start").length).toBeGreaterThanOrEqual(rounds);
});

test("a node that lags catches up in the trace", () => {
  const overtaken: More = (m, { nodes, server }) =>
    m.invariant("Safe", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [ours, theirs] = [s.get(server, i).log, s.get(server, j).log];
      return ours.size < 2 || theirs.last(0) <= ours.last(0);
    });
  expect(tracedIn(searched(endless([overtaken], { writeCount: 3 })))).toEqual(["Safe"]);
});

test("a trace continues after an entry of a history by round, while a node lags", () => {
  const allEqual = winning((wins) => wins.every((one) => wins.every((other) => one === other)));
  expect(tracedIn(searched(endless([allEqual])))).toEqual(["Safe"]);
});

test("a search that continues after a violation keeps its trace if a last test fails", () => {
  const failing = acting("Fail", (me) => {
    if (me.log.size > 0) throw new Error("the log has an entry");
    return false;
  });
  const found = searched(endless([failing, holding(() => true)]), { keepGoing: true });
  expect(tracedIn(found)).toEqual(["Fail"]);
  expect(found.properties).toMatchObject([{ name: "Safe", verdict: "undecided" }]);
});

test("an unlimited budget needs the option renumber", () => {
  expect(() =>
    modelOf((m) => {
      const starts = m.budget("starts", Infinity);
      m.action("Start", (s) => s.spend(starts));
    }),
  ).toThrow("call m.rounds() with the option renumber");
});
