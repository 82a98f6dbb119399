/** The compact search for any number of rounds. Each faulty spec would hold if one guard of a method were missing. */

import { describe, expect, test } from "vitest";
import { BoxQueue } from "../../../../src/reduce/rounds/box-queue.ts";
import { NO_BOX } from "../../../../src/reduce/sets/box-store.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import { modelOf } from "../../../support/engine.ts";
import { tracedIn } from "../../agreement.ts";
import { type ReducedOptions, searched } from "../../reduced.ts";
import {
  acting,
  checked,
  declareWin,
  endless,
  hearing,
  holding,
  holdingForPairs,
  inTerm,
  type Message,
  type More,
  Server,
  type Variant,
} from "../renumbering/endless.ts";

const VIOLATED = "violates Safe";
const NUMBERS = "depends on the numbers";
const PAIR: Variant = { writeCount: 0, keepsRound: (me) => me.leads };
const TRIO: Variant = { ...PAIR, nodeCount: 3 };

/** The compact search objects to a failure that depends on the order of lagging nodes. The relaxed search then traces it. */
const RELAXING: ReducedOptions = { mayRelax: true };

const leading = acting("Lead", (me) => me.scratch === 1 && me.set("leads", true));
const withoutData = holding((me) => me.data === 0);

function outcomeOf(model: Model, options: ReducedOptions = {}): string {
  const found = checked(model, options);
  if (typeof found === "string") return found;
  if (found.violations.length > 0) return `violates ${tracedIn(found)}`;
  return "holds";
}

describe("lagging nodes without their rounds", () => {
  /** Adds histories of the first and the last term that a leader has won, and an invariant of a node and these. */
  function withWins(holds: (me: Server, first: number, last: number) => boolean): More {
    return (m, declared) => {
      const first = m.history("past", 0, (old, term: number) => Math.min(old || term, term));
      const last = m.history("last", 0, (old, term: number) => Math.max(old, term));
      declareWin(m, declared, (s, term) => s.record(first, term).record(last, term));
      m.invariant("Safe", { i: declared.nodes }, (s, { i }) =>
        holds(s.get(declared.server, i), s.get(first), s.get(last)),
      );
    };
  }

  /** `leads` marks a follower here, because each later term resets it. */
  const following = hearing(
    (me, { term, from }) => term > me.term && inTerm(me, term).merge({ leads: true, peer: from }),
  );
  const leaderIsAhead: More = (m, { nodes, server }) =>
    m.invariant("Safe", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return !me.leads || s.get(server, me.peer!).term >= me.term;
    });

  test("a failure that no behaviour has is disregarded", () => {
    expect(outcomeOf(endless([leading, holding((me) => !me.leads || me.term > 0)], { writeCount: 0 }))).toBe(
      "holds",
    );
  });

  test("an invariant may compare the rounds of two nodes", () => {
    expect(outcomeOf(endless([following, leaderIsAhead], { nodeCount: 3, writeCount: 0 }))).toBe("holds");
  });

  test("such an invariant is not blamed for the mistake of an action", () => {
    const late = acting("Late", (me) => me.log.size === 2 && me.term === 5 && me.set("data", 1));
    expect(outcomeOf(endless([following, leaderIsAhead, late], { writeCount: 2 }))).toContain(
      `action Late ${NUMBERS}`,
    );
  });

  test("a failure is not disregarded if a later event causes it", () => {
    const firstStepsDown = withWins((me, first, last) => !me.leads || me.term !== first || first === last);
    expect(outcomeOf(endless([leading, firstStepsDown], PAIR), RELAXING)).toBe(VIOLATED);
  });

  test("a failure is not disregarded if it reads a node of the open round", () => {
    const isRecent = holdingForPairs((me, { log }) => !me.leads || log.size < 2 || me.term >= log.first(0));
    expect(outcomeOf(endless([leading, isRecent], { ...PAIR, writeCount: 2 }), RELAXING)).toBe(VIOLATED);
  });

  test("two nodes that one round deposes may have the same round", () => {
    const noOldTie: More = (m, { nodes, server }) =>
      m.invariant("Safe", (s) => {
        const terms = [...nodes]
          .map((i) => s.get(server, i))
          .filter((me) => me.leads)
          .map((me) => me.term);
        const [first, second, third] = terms.sort((a, b) => a - b);
        return terms.length < 3 || first < second || second === third;
      });
    expect(outcomeOf(endless([leading, noOldTie], TRIO), RELAXING)).toBe(VIOLATED);
  });

  test("a node may lag in the initial round, even if `keepsRound` is true for it", () => {
    const isAwake = holdingForPairs((me, other) => !other.leads || me.term > 0);
    expect(outcomeOf(endless([leading, isAwake], { writeCount: 0, keepsRound: () => true }))).not.toContain(
      "holds",
    );
  });

  test("there is no verdict if a handler needs the round of a deposed node", () => {
    const comparing = hearing(
      (me, { term, last }) => term > me.term && me.leads && last > me.term && inTerm(me, term),
    );
    expect(outcomeOf(endless([leading, comparing], { ...PAIR, writeCount: 1 }), RELAXING)).toContain(
      `action Hear ${NUMBERS}`,
    );
  });
});

describe("the union of closed boxes", () => {
  const counting = (limit: number): More =>
    hearing((me, { term }) => term > me.term && inTerm(me, term).set("data", Math.min(limit, me.data + 1)));

  test("nodes that name each other keep their places", () => {
    const remembering = hearing(
      (me, { term, from }) => term > me.term && me.peer === null && inTerm(me, term).set("peer", from),
    );
    const noCycle: More = (m, { nodes, server }) =>
      m.invariant("Safe", (s) => !nodes.every((i) => nodes.some((j) => s.get(server, j).peer === i)));
    const found = searched(endless([remembering, noCycle], TRIO), { audit: false });
    expect(tracedIn(found)).toEqual(["Safe"]);
  });

  test("each set of a widened box opens a round, and a trace passes through such boxes", () => {
    const notAll: More = (m, { nodes, server }) =>
      m.invariant(
        "Safe",
        (s) => ![1, 2, 3].every((count) => nodes.some((i) => s.get(server, i).data === count)),
      );
    expect(outcomeOf(endless([counting(3), notAll], TRIO))).toBe(VIOLATED);
  });
});

describe("postponed steps", () => {
  test("find a competing node that appears only after the first boxes", () => {
    const lastChoice = 350;
    const choosing: More = (m, { nodes, server, once }) => {
      const chosen = m.history("chosen", 0, (_, choice: number) => choice);
      m.action(
        "Choose",
        { i: nodes },
        (s, { i }) =>
          s.get(server, i).term === 0 &&
          Array.from({ length: lastChoice }, (_, at) => s.spend(once).record(chosen, at + 1)),
      );
      m.invariant("Safe", { i: nodes, j: nodes }, (s, { i, j }) => {
        if (i === j || s.get(chosen) < lastChoice) return true;
        const [one, other] = [s.get(server, i), s.get(server, j)];
        return !one.leads || !other.leads || one.term !== other.term;
      });
    };
    expect(outcomeOf(endless([leading, choosing], PAIR))).toBe(VIOLATED);
  });

  test("get their turn while other boxes keep coming", () => {
    const store = { count: 0, parentOf: () => NO_BOX, budgetLeftIn: () => 0 };
    const queue = new BoxQueue(store, true);
    queue.pushPostponed(store.count++);
    queue.push(store.count++, true);
    const taken: number[] = [];
    while (store.count < 5000) {
      queue.push(store.count++, false);
      taken.push(...queue.takeLevel().boxes);
    }
    expect(taken.filter((index) => index < 2)).toEqual([0, 1]);
  });
});

describe("m.ignore", () => {
  const AUDITED = { audit: true };
  const ignoring =
    (isIgnored: (me: Server, message: Message) => boolean): More =>
    (m, { net, server }) =>
      m.ignore(net, server, isIgnored);
  const ignoringKnown = ignoring((me, { term }) => term <= me.term);

  test("stays on if it is right", () => {
    const { search } = searched(endless([ignoringKnown], PAIR), AUDITED);
    expect(search.space.engine.model.ignores).toHaveLength(1);
  });

  test("does not hide an effect in one round", () => {
    const inFifth = hearing((me, { term }) => (term === me.term && term === 5 ? me.set("data", 1) : me));
    expect(outcomeOf(endless([inFifth, ignoringKnown, withoutData], PAIR), AUDITED)).toContain(NUMBERS);
  });

  test("does not hide an effect on a node that lags", () => {
    const marking = acting("Mark", (me) => me.scratch === 1 && me.merge({ leads: true, data: 1 }));
    const deaf = ignoring((me, { term }) => me.data === 1 && term === 1000);
    const stays = holding((me) => me.leads || me.data === 0);
    expect(outcomeOf(endless([marking, deaf, stays], PAIR), AUDITED)).toBe(VIOLATED);
  });

  test.for([true, false])("does not drop a message that matters later, with the audit set to %s", (audit) => {
    const asLeader = hearing((me, { term }) =>
      me.leads && me.data === 0 && term === me.term ? me.set("data", 1) : me,
    );
    const tooEarly = ignoring((me, { term }) => term === me.term && !me.leads);
    const notBoth = holdingForPairs(
      (one, other) => one.data === 0 || other.data === 0 || !one.leads || !other.leads,
    );
    const leadingOnce = acting("Lead", (me) => me.scratch === 1 && me.data === 0 && me.set("leads", true));
    expect(outcomeOf(endless([leadingOnce, asLeader, tooEarly, notBoth], PAIR), { audit })).toBe(VIOLATED);
  });
});

describe("tests that run once for equal inputs", () => {
  test("are repeated for each value of a field that only they read", () => {
    const arming = acting("Arm", (me) => me.scratch === 1 && me.set("data", 1));
    const inFifth = acting("Fifth", (me) => me.term === 5 && me.data === 1 && me.set("data", 2));
    expect(outcomeOf(endless([arming, inFifth, holding((me) => me.data < 2)], PAIR))).toContain(NUMBERS);
  });

  const picking: [string, More][] = [
    [
      "an action",
      (m, { nodes, server }) =>
        m.action("Boot", { i: nodes }, (s, { i }) => {
          const me = s.get(server, i);
          return me.term === 1 && i === [...nodes][1] && s.set(server, i, me.set("data", 1));
        }),
    ],
    [
      "a property",
      (m, { nodes, server }) =>
        m.invariant("Late", { i: nodes }, (s, { i }) => s.get(server, i).term !== 1 || i !== [...nodes][1]),
    ],
    [
      "the model",
      (m, { nodes, server }) => {
        const [, second] = nodes;
        m.invariant("Late", { i: nodes }, (s, { i }) => s.get(server, i).term !== 1 || i !== second);
      },
    ],
  ];

  test.for(picking)("are repeated for each node if %s picks one", ([, more]) => {
    expect(outcomeOf(endless([more, withoutData], PAIR))).toContain("depends on the");
  });

  test("are repeated for each ordered id", () => {
    const model = modelOf((m) => {
      const nodes = m.orderedIds("node", 2);
      const server = m.perNode("server", nodes, Server());
      const net = m.network("net", nodes, { kind: "bag" });
      const starts = m.budget("starts", Infinity);
      m.action("Start", { i: nodes }, (s, { i }) =>
        s
          .spend(starts)
          .update(server, i, (me) => me.merge({ term: me.term + 1, leads: me.term === 2 && i.number === 2 })),
      );
      m.invariant("Safe", { i: nodes }, (s, { i }) => !s.get(server, i).leads);
      m.rounds(server, net, { of: (me) => me.term, ofMessage: () => 0, renumber: { fields: ["term"] } });
    });
    expect(outcomeOf(model)).toContain(`action Start ${NUMBERS}`);
  });
});
