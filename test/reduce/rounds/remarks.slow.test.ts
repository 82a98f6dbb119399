/** With rounds, the spec runs on unreachable records. The notes and bounds must still be those of the ordinary search. */
import { List, Set } from "immutable";
import { describe, expect, test } from "vitest";
import { same } from "../../../src/index.ts";
import { takeObservations } from "../../../src/spec/doubts.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State } from "../../../src/spec/state/state.ts";
import type { Explored } from "../../support/engine.ts";
import { ordinary } from "../agreement.ts";
import { searched } from "../reduced.ts";
import { changing, Server, type Terms, terms } from "../terms.ts";

/** Makes a remark, and disables the step. */
type Remark = (s: State) => undefined;

const REMARKS: Record<string, (m: Model) => Remark> = {
  "a note": () => () => void same(List([1]), Set([1])),
  "a call of a watched function": (m) => m.noteIfUnused("rule", "the rule is never used", () => undefined),
  "a hit of a bound"(m) {
    const limit = m.bound("limit", 1);
    return (s) => void s.within(limit, 2);
  },
};

type Place = (m: Model, declared: Terms, remark: Remark) => unknown;

function inAction(when: (me: Server) => boolean): Place {
  return (m, { nodes, server }, remark) =>
    m.action("Remark", { i: nodes }, (s, { i }) => when(s.get(server, i)) && remark(s));
}

function inDelivery(when: (me: Server, term: number) => boolean): Place {
  return (m, { net, server }, remark) =>
    m.receive("Remark", net, (s, { to, term }) => when(s.get(server, to), term) && remark(s));
}

const isForgotten = (me: Server): boolean => me.leads && me.votes === 0;

const PLACES: [where: string, isMade: boolean, keepsRounds: boolean, Place][] = [
  ["an action on a forgotten record", false, true, inAction(isForgotten)],
  ["an action on a real record", true, true, inAction((me) => me.term === 2 && !me.leads)],
  [
    "an action on a real record that looks like an earlier forgotten one",
    true,
    true,
    (m, declared, remark) => {
      // A leader resigns only after the search has memoized Remark for a forgotten record.
      changing("Resign", (me) => (me.term === 2 && me.leads ? me.set("votes", 0) : me))(m, declared);
      inAction(isForgotten)(m, declared, remark);
    },
  ],
  ["a delivery to a forgotten record", false, false, inDelivery(isForgotten)],
  [
    "a delivery to a record before it is forgotten",
    true,
    false,
    inDelivery((me, term) => term > me.term && me.votes > 0),
  ],
  ["a delivery to both forms of a record", true, true, inDelivery((me, term) => term > me.term && me.leads)],
  [
    "a delivery to a forgotten record, or to a real one that never gets the message",
    false,
    false,
    inDelivery((me, term) => term === 2 && (isForgotten(me) || (me.leads && me.term === 2))),
  ],
  ["a stale delivery", true, false, inDelivery((me, term) => term < me.term)],
  [
    "a search that gives up its rounds",
    false,
    false,
    (m, { nodes, server, once }, remark) =>
      m.action("Carry", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.term === 3 && isForgotten(me)) return remark(s);
        return me.term === 1 && s.spend(once).set(server, i, me.set("term", 3));
      }),
  ],
];

function hasRemark({ bounds }: Explored): boolean {
  return takeObservations().length > 0 || bounds.some(({ name, hit }) => name === "limit" && hit);
}

describe.for(Object.entries(REMARKS))("%s", ([, remarkOf]) => {
  test.for(PLACES)("in %s is reported: %s", ([, isMade, keepsRounds, place]) => {
    const model = () => terms((m, declared) => place(m, declared, remarkOf(m)));
    expect(hasRemark(ordinary(model()))).toBe(isMade);
    const found = searched(model(), { symmetry: false });
    expect([hasRemark(found), found.hasRounds === true]).toEqual([isMade, keepsRounds]);
  });
});

test("a budget that only a forgotten record would spend is not reached", () => {
  const model = terms((m, { nodes, server }) => {
    const limit = m.budget("limit", 0);
    m.action("Spend", { i: nodes }, (s, { i }) => isForgotten(s.get(server, i)) && s.spend(limit));
  });
  const found = searched(model);
  expect([hasRemark(found), found.hasRounds]).toEqual([false, true]);
});

test("a note of a property about a node that lags is reported", () => {
  const model = terms((m, { nodes, server }) =>
    m.invariant("Noted", (s) => {
      const leaders = nodes.filter((i) => s.get(server, i).leads);
      return leaders.map((i) => s.get(server, i).term).toSet().size < 2 || !same(List([1]), Set([1]));
    }),
  );
  const found = searched(model);
  expect([hasRemark(found), found.hasRounds]).toEqual([true, true]);
});

test.for([
  ["a forgotten record", isForgotten, false],
  ["an initial record", (me: Server) => me.equals(Server()), true],
] as const)("the note of an m.change on %s is reported only if it is real", ([, when, isMade]) => {
  const found = searched(
    terms(changing("Note", (me) => (when(me) && same(List([1]), Set([1])) ? Server() : me))),
  );
  expect([hasRemark(found), found.hasRounds === true]).toEqual([isMade, isMade]);
});

test("a call that the spec caches is not dismissed because real records do not repeat it", () => {
  const model = terms((m, declared) => {
    const rule = m.noteIfUnused("rule", "the rule is never used", () => 1);
    let cached = 0;
    inAction(isForgotten)(m, declared, () => {
      if (cached === 0) cached = rule();
    });
  });
  expect(searched(model).roundsOff).toBe("rule is called only in states that may be unreachable");
});
