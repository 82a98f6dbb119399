/** `m.rounds`: each condition is tested, and a spec that breaks one gets the verdict of a search without rounds. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import { assert } from "../../../src/index.ts";
import { ALL_FIELDS, maskOf } from "../../../src/reduce/sets/field-mask.ts";
import { modelOf } from "../../support/engine.ts";
import { agreed, tracedIn } from "../agreement.ts";
import { compareRounds } from "../compare.ts";
import { searched } from "../reduced.ts";
import {
  both,
  changing,
  declareWin,
  dropStale,
  handler,
  type More,
  type Node,
  Server,
  terms,
} from "../terms.ts";
import { BROKEN } from "./broken-rounds.ts";

/** The nodes record their terms, `count` times in all. */
function recording(append: (old: number, term: number) => number, count = 2): More {
  return (m, { nodes, server }) => {
    const notes = m.budget("notes", count);
    const past = m.history("past", 0, append);
    m.action("Note", { i: nodes }, (s, { i }) => s.spend(notes).record(past, s.get(server, i).term));
  };
}

const KEPT: [string, More][] = [
  ["messages are lost or duplicated", (m, { nodes }) => m.faults(nodes, { loss: 1, duplication: 1 })],
  ["a step belongs to no node", (m, { once }) => m.action("Pay", (s) => s.spend(once))],
  [
    "a node opens a round, and sets a forgotten field to the value that it has",
    both(declareWin, (m, { nodes, server, once }) =>
      m.action("Again", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        const voted = me.votes === 1 ? me : me.set("votes", 1);
        return me.leads && s.spend(once).set(server, i, voted.merge({ term: me.term + 2, data: 2 }));
      }),
    ),
  ],
  ["the events commute", recording((old, term) => old + term)],
  ["no behaviour has two events that do not commute", recording((old, term) => 4 * old + term + 1, 1)],
  ["an early message may be dropped", handler("Drop", (s, { me, term }) => term > me.term && s)],
  [
    "a stale message could be dropped, but is ignored",
    both(dropStale, (m, { net, server }) => m.ignore(net, server, (me, { term }) => term < me.term)),
  ],
  [
    "steps within a round use a forgotten field",
    both(
      declareWin,
      handler(
        "Tie",
        (s, { me, term, to, server }) =>
          term === me.term && me.votes > 0 && s.set(server, to, me.set("data", 2)),
      ),
    ),
  ],
  [
    "one write opens different rounds for the members of a set",
    changing("Leap", (me) => Server({ term: me.term + 2, data: 1 })),
  ],
  [
    "a handler is for a type that is never sent",
    (m, { net, server }) => m.receive("Other", net, "Other", (s, { to }) => s.set(server, to, Server())),
  ],
  [
    "properties read a budget, and the lasting fields of each node",
    (m, { nodes, server, starts }) => {
      m.invariant("Paid", (s) => nodes.every((i) => s.get(server, i).term + s.left(starts) <= 2));
      m.stepProperty("Rises", { i: nodes }, (s, t, { i }) => t.get(server, i).term >= s.get(server, i).term);
    },
  ],
];

test.for(KEPT)("rounds apply, and hide nothing, if %s", ([, more]) => {
  expect(compareRounds(() => terms(more), 2)).toBe(true);
});

test("a trace has the old messages and the forgotten fields", () => {
  const model = terms(
    (m, { nodes, server }) =>
      m.invariant("Fails", { i: nodes, j: nodes }, (s, { i, j }) => {
        const [low, high] = [i, j].map((one) => (s.get(server, one).leads ? s.get(server, one).term : 0));
        return low !== 1 || high !== 4;
      }),
    { startCount: 5 },
  );
  const found = searched(model, { audit: false });
  expect([tracedIn(found), found.hasRounds]).toEqual([["Fails"], true]);
});

test("a state that only a forgotten record leads to is no violation", () => {
  const model = terms((m, declared) => {
    changing("Leap", ({ term, leads, votes }) =>
      Server({ term: term + 2, data: Number(leads && votes === 0) }),
    )(m, declared);
    m.invariant("Real", { i: declared.nodes }, (s, { i }) => s.get(declared.server, i).data === 0);
  });
  expect(agreed(model, { keepGoing: false }).roundsOff).toContain("Real fails only without");
});

test("after a violation, the untested rounds decide no other property", () => {
  const model = terms((m, { starts }) => {
    m.invariant("Fails", (s) => s.left(starts) === 2);
    m.reachable("Always", () => true);
    m.reachable("Unasked", () => true, { expected: false });
  });
  expect(searched(model).properties.map(({ verdict }) => verdict)).toEqual([
    "violated",
    "undecided",
    "not-checked",
  ]);
});

test("a field that has no bit of its own stands for all fields", () => {
  expect([30, 31, 32].map(maskOf)).toEqual([2 ** 30, ALL_FIELDS, ALL_FIELDS]);
});

test("rounds are off if the round of a message depends on a particular id", () => {
  let first: Node | undefined;
  const beating: More = (m, { nodes, server, net, once }) => {
    first = nodes.find(() => true);
    m.action(
      "Beat",
      { i: nodes },
      (s, { i }) =>
        s.get(server, i).leads && s.spend(once).send(net, { type: "Beat", from: i, to: i, term: 1 }),
    );
  };
  const model = terms(beating, {
    startCount: 1,
    ofMessage: ({ type, from }) => Number(type === "Lead" || from === first),
  });
  expect(searched(model, { audit: false }).roundsOff).toBe("the function `ofMessage` is not symmetric");
});

test("--continue tests the rounds after a violation", () => {
  const model = terms((m, { starts }) => {
    m.invariant("Fails", (s) => s.left(starts) === 2);
    m.invariant("Holds", () => true);
  });
  expect(agreed(model).hasRounds).toBe(true);
});

test("a history that throws only for a late event fails the check", () => {
  const model = terms(recording((old, term) => (term < old ? JSON.parse("") : term)));
  expect(() => searched(model, { audit: false })).toThrow(/past/);
});

/** A spec whose records are of any type. Each node may enter round 1 or 2, and then sends itself a message. */
function entering<Me>(
  recordOf: (term: number, i: Node | null) => Me,
  clockOf: (first: Node) => {
    of(me: Me): number;
    forget?(me: Me): Me;
  },
  isFine: (me: Me) => boolean = () => true,
) {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode<Node, Me>("server", nodes, recordOf(0, null));
    const net = m.network<{ to: Node; term: number }>("net", nodes, { kind: "bag" });
    const clock = clockOf(nodes.find(() => true)!);
    m.action(
      "Enter",
      { i: nodes, term: [1, 2] },
      (s, { i, term }) =>
        clock.of(s.get(server, i)) === 0 && s.set(server, i, recordOf(term, i)).send(net, { to: i, term }),
    );
    m.receive("Drop", net, (s) => s);
    m.rounds(server, net, { ofMessage: ({ term }) => term, ...clock });
    m.invariant("Fine", { i: nodes }, (s, { i }) => isFine(s.get(server, i)));
  });
}

test("rounds are off if the round of a record depends on a particular id", () => {
  const Owned = Record({ term: 0, owner: null as Node | null });
  const model = entering(
    (term, owner) => Owned({ term, owner }),
    (first) => ({ of: (me) => me.term + Number(me.owner === first) }),
  );
  expect(searched(model, { audit: false }).roundsOff).toBe("the function `of` is not symmetric");
});

test("rounds are off if `forget` changes a record's type, and a property reads the record", () => {
  const [Full, Blank] = [
    Record<{ [field: string]: number }>({ term: 0, votes: 0 }),
    Record<{ [field: string]: number }>({ term: 0, zero: 0 }),
  ];
  const model = entering(
    (term) => Full({ term }),
    () => ({ of: (me) => me.term, forget: ({ term }) => Blank({ term }) }),
    (me) => me.term < 3,
  );
  expect(searched(model, { audit: false }).roundsOff).toContain("`forget` changes");
});

test("rounds apply to numbers, without `forget`", () => {
  expect(
    agreed(
      entering(
        (term) => term,
        () => ({ of: (me) => me }),
      ),
    ).hasRounds,
  ).toBe(true);
});

test("a spec that meets the conditions has fewer sets with rounds", () => {
  const [ordered, unordered] = [{}, { first: { method: "sets" } } as const].map((options) =>
    searched(
      terms(() => {}, { startCount: 4 }),
      options,
    ),
  );
  expect([ordered.hasRounds, ordered.roundsOff]).toEqual([true, undefined]);
  expect(ordered.distinct).toBeLessThan(unordered.distinct);
});

test.for(BROKEN)("rounds are off, because %s", ([because, more, variant]) => {
  const found = searched(terms(more, variant), { keepGoing: true, audit: false });
  expect(found.roundsOff).toContain(because);
  expect(found.hasRounds).toBeUndefined();
});

test("before the rounds are tested, a goal is not called reached", () => {
  const model = terms((m) => m.reachable("Always", () => true));
  expect(searched(model, { statesMax: 2 }).properties).toMatchObject([{ verdict: "undecided" }]);
});

test("a wrong declaration is refused", () => {
  const declare = (kind: "bag" | null, options: object) => () =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const clock = { of: (me: number) => me, ofMessage: () => 0, ...options };
      m.rounds(
        m.perNode("term", nodes, 0),
        kind === null ? (nodes as never) : m.network("net", nodes, { kind }),
        clock,
      );
    });
  expect(declare(null, {})).toThrow("must be a network");
  expect(declare("bag", { of: 1 })).toThrow('requires the functions "of" and "ofMessage"');
  expect(declare("bag", { forgets: () => 0 })).toThrow("has no option forgets");
});

test.for([false, true])(
  "an assertion that fails only on a forgotten record is no violation; --continue: %s",
  (keepGoing) => {
    const unreal = handler("Unreal", (s, { me }) => {
      assert(!me.leads || me.votes > 0, "a leader has a vote");
      return s;
    });
    const found = searched(terms(unreal), { keepGoing, audit: false });
    expect(found.roundsOff).toContain("Unreal");
    expect(found.violations).toEqual([]);
  },
);
