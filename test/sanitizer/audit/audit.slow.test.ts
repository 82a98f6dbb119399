/**
 * What the audit must find: functions that single out one of several interchangeable ids, or are impure, however late
 * they do so. Every kind of function has a model that is right, and one in which it is wrong in its last states alone.
 */

import { Set as ImmutableSet } from "immutable";
import { describe, expect, test } from "vitest";
import { type IdSet, type Model, type ModelValue, type State, value } from "../../../src/index.ts";
import type { TestOptions } from "../../support/engine.ts";
import { bundledText, explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

/** What a search throws, as a text; "fine" if nothing. */
function told(declare: (m: Model) => void, options: TestOptions = {}): string {
  try {
    explore(modelOf(declare), { deadlock: false, ...options });
    return "fine";
  } catch (error) {
    return String(error);
  }
}

/** One of the ids, picked so that nothing notes it: what is then audited is up to the audit's plan. */
function picked(ids: IdSet<Node>): Node {
  let one: Node | undefined;
  ids.every((id) => {
    one ??= id;
    return true;
  });
  return one!;
}

/** Steps before anything else happens. */
const LATE = 300;

/**
 * Three nodes of which one comes to lead, after many steps. What is declared besides may ask whether the leader is right:
 * every node is, or the first alone.
 */
function late(
  isWrong: boolean,
  besides: (m: Model, isRight: (leader: Node | null) => boolean, leader: ReturnType<typeof cells>) => void,
): (m: Model) => void {
  return (m) => {
    const nodes = m.scalarset("node", 3);
    const all = cells(m);
    const { work, leader } = all;
    m.action("Work", {}, (s) => (s.get(work) < LATE ? s.set(work, s.get(work) + 1) : undefined));
    m.action("Lead", { i: nodes }, (s, { i }) =>
      s.get(work) === LATE && s.get(leader) === null ? s.set(leader, i) : undefined,
    );
    const first = picked(nodes);
    besides(m, (node) => !isWrong || node === null || node === first, all);
  };
}

function cells(m: Model) {
  return {
    work: m.cell("work", 0),
    leader: m.cell<Node | null>("leader", null),
    done: m.cell("done", false),
  };
}

const ASYMMETRIC: Record<string, { name: string; declare: (isWrong: boolean) => (m: Model) => void }> = {
  "an action": {
    name: "action Finish",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader, done }) => {
        m.action("Finish", {}, (s) =>
          s.get(leader) !== null && isRight(s.get(leader)) ? s.set(done, true) : undefined,
        );
      }),
  },
  "a computed range": {
    name: "action Finish",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader, done }) => {
        const how = (s: { get(cell: typeof leader): Node | null }) => (isRight(s.get(leader)) ? [1, 2] : [1]);
        m.action("Finish", {}, { how }, (s) => s.set(done, true));
      }),
  },
  "an invariant": {
    name: "Right",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        m.invariant("Right", (s) => isRight(s.get(leader)));
      }),
  },
  "a premise": {
    name: "Right",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        const premise = (s: { get(cell: typeof leader): Node | null }) => !isRight(s.get(leader));
        m.invariant("Right", () => true, { premise });
      }),
  },
  "a step property": {
    name: "Right",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        m.stepProperty("Right", (_, after) => isRight(after.get(leader)));
      }),
  },
  "what is to be reached": {
    name: "Wrong",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        m.reachable("Wrong", (s) => !isRight(s.get(leader)));
      }),
  },
  "a constraint": {
    name: "right",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        m.constraint("right", (s) => isRight(s.get(leader)));
      }),
  },
  "a final test": {
    name: "final end",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        m.final("end", (s) => isRight(s.get(leader)));
      }),
  },
  "what is ignored": {
    name: "m.ignore(net)",
    declare: (isWrong) => (m) => {
      const nodes = m.scalarset("node", 3);
      const first = picked(nodes);
      const heard = m.perNode("heard", nodes, value({ count: 0 }));
      const net = m.network<{ type: "Hear"; from: Node; to: Node }>("net", nodes, { kind: "set" });
      const sends = m.budget("sends", 4);
      m.ignore(net, heard, (me, { from }) => me.count > 1 || (me.count === 1 && isWrong && from === first));
      m.action("Tell", { from: nodes, to: nodes }, (s, { from, to }) =>
        from === to ? undefined : s.spend(sends).send(net, { type: "Hear", from, to }),
      );
      m.receive("Hear", net, "Hear", (s, { to, from }) => {
        const { count } = s.get(heard, to);
        const isIgnored = count > 1 || (count === 1 && isWrong && from === first);
        return isIgnored ? s : s.set(heard, to, value({ count: count + 1 }));
      });
      m.final("end", () => true);
    },
  },
  "what appends to a history": {
    name: "history told",
    declare: (isWrong) =>
      late(isWrong, (m, isRight, { leader }) => {
        const history = m.history("told", 0, (_, event: { leader: Node | null }) =>
          isRight(event.leader) ? 1 : 2,
        );
        m.action("Tell", {}, (s) => s.record(history, { leader: s.get(leader) }));
      }),
  },
};

describe("a function that treats one of several interchangeable ids differently, late", () => {
  for (const [what, { name, declare }] of Object.entries(ASYMMETRIC))
    test(`${what} is named, and which ids; one that does not is fine`, () => {
      const options = { deadlock: true, keepGoing: true };
      expect(told(declare(true), options)).toContain(
        `RuleError: ${name} is not symmetric: it treats n1 and n2 differently, although the members of node are`,
      );
      expect(told(declare(false), options)).toBe("fine");
    });

  test("a tie that only comes late is found, though each vote alone was seen before", () => {
    const tie = (m: Model): void => {
      const nodes = m.scalarset("node", 3);
      const voters = m.scalarset("voter", 4);
      const vote = m.perNode<ModelValue<"voter">, ModelValue<"node"> | null>("vote", voters, null);
      const leader = m.cell<ModelValue<"node"> | null>("leader", null);
      const elected = m.cell<ModelValue<"node"> | null>("elected", null);
      m.initial((s) => nodes.map((i) => voters.reduce((next, v) => next.set(vote, v, i), s.set(leader, i))));
      m.action("ChangeMind", { v: voters, i: nodes }, (s, { v, i }) =>
        s.get(elected) === null && s.get(vote, v) === s.get(leader) && i !== s.get(leader)
          ? s.set(vote, v, i)
          : undefined,
      );
      m.action("Elect", (s) => {
        if (s.get(elected) !== null) return;
        const votesFor = (i: ModelValue<"node">): number => voters.count((v) => s.get(vote, v) === i);
        let best: ModelValue<"node"> | null = null;
        nodes.every((i) => {
          if (best === null || votesFor(i) >= votesFor(best)) best = i;
          return true;
        });
        return s.set(elected, best);
      });
      m.final("Elected", (s) => s.get(elected) !== null);
    };
    expect(told(tie)).toMatch(/action Elect is not symmetric/);
  });

  test("a loop that ends early is no fault, as long as it does not matter where", () => {
    const election = (choose: (leaders: ImmutableSet<Node>) => unknown) => (m: Model) => {
      const nodes = m.scalarset("node", 3);
      const leads = m.perNode("leads", nodes, false);
      const chosen = m.cell<unknown>("chosen", null);
      m.action("Lead", { i: nodes }, (s, { i }) => (s.get(leads, i) ? undefined : s.set(leads, i, true)));
      m.action("Choose", {}, (s) => {
        if (!nodes.some((i) => s.get(leads, i))) return;
        return s.set(chosen, choose(nodes.toSet().filter((i) => s.get(leads, i))));
      });
    };
    expect(told(election((leaders) => leaders.size))).toBe("fine");
    expect(told(election((leaders) => leaders.first()))).toMatch(/action Choose is not symmetric/);
  });

  test("the first of several that are alike is found where there are several, though one alone was seen before", () => {
    const declare = (m: Model): void => {
      const nodes = m.scalarset("node", 3);
      const leads = m.perNode("leads", nodes, false);
      const work = m.cell("work", 0);
      const chosen = m.cell<Node | null>("chosen", null);
      // Another one leads only after everything about a single leader has been seen.
      m.action("Work", {}, (s) => (s.get(work) < LATE ? s.set(work, s.get(work) + 1) : undefined));
      m.action("Lead", { i: nodes }, (s, { i }) => {
        const count = nodes.count((j) => s.get(leads, j));
        return count === 0 || (count === 1 && s.get(work) === LATE) ? s.set(leads, i, true) : undefined;
      });
      m.action("Choose", {}, (s) => {
        // Looks at nodes until one leads.
        const first = nodes.toSet().find((i) => s.get(leads, i));
        return first === undefined || s.get(chosen) !== null ? undefined : s.set(chosen, first);
      });
    };
    expect(told(declare)).toMatch(/action Choose is not symmetric/);
  });

  test("a property that reads one node alone is found, whichever node that is", () => {
    for (const position of [0, 1, 2]) {
      const declare = (m: Model): void => {
        const nodes = m.scalarset("node", 3);
        const up = m.perNode("up", nodes, false);
        const one = nodes.toSet().toList().get(position)!;
        m.action("Up", { i: nodes }, (s, { i }) =>
          nodes.some((j) => s.get(up, j)) ? undefined : s.set(up, i, true),
        );
        m.invariant("OneStays", (s) => !s.get(up, one));
      };
      expect(told(declare)).toMatch(/OneStays is not symmetric: it treats n\d and n\d differently/);
    }
  });

  test("an action that all nodes take alike together is a fault where each of them is fair by itself", () => {
    // A token goes round. One node serves in odd rounds, the other in even ones: neither can go on serving.
    const served = (per: "instance" | "action", isComputed: boolean) => (m: Model) => {
      const nodes = m.scalarset("node", 2);
      const first = picked(nodes);
      const at = m.cell<Node | null>("at", null);
      const isOdd = m.cell("isOdd", false);
      const isServed = m.cell("isServed", false);
      m.action("Begin", { i: nodes }, (s, { i }) => (s.get(at) === null ? s.set(at, i) : undefined));
      m.action("Pass", { i: nodes }, (s, { i }) =>
        s.get(at) === null || s.get(at) === i ? undefined : s.set(at, i).update(isOdd, (odd) => !odd),
      );
      const serve = (s: State, { i }: { i: Node }): State | undefined =>
        s.get(at) !== null && (i === first) === s.get(isOdd) ? s.set(isServed, true) : undefined;
      if (isComputed) m.action("Serve", {}, { i: () => nodes }, serve);
      else m.action("Serve", { i: nodes }, serve);
      m.fair("weak", ["Begin", "Pass"]);
      m.fair("weak", "Serve", { per });
      m.eventually("Served", (s) => s.get(isServed));
    };
    for (const isComputed of [false, true]) {
      expect(told(served("instance", isComputed))).toMatch(/action Serve is not symmetric/);
      expect(told(served("action", isComputed))).toBe("fine");
    }
  });

  test("each pair of nodes may be looked at once, in whatever order", () => {
    const declare = (m: Model): void => {
      const nodes = m.scalarset("node", 3);
      const seat = m.perNode("seat", nodes, 0);
      const order = nodes.toSet().toList();
      m.action("Sit", { i: nodes }, (s, { i }) =>
        s.get(seat, i) < 2 ? s.set(seat, i, s.get(seat, i) + 1) : undefined,
      );
      m.action("Swap", { i: nodes, j: nodes }, (s, { i, j }) => {
        if (order.indexOf(i) >= order.indexOf(j)) return;
        return s.set(seat, i, s.get(seat, j)).set(seat, j, s.get(seat, i));
      });
      m.invariant(
        "Near",
        { i: nodes, j: nodes },
        (s, { i, j }) =>
          order.indexOf(i) >= order.indexOf(j) || Math.abs(s.get(seat, i) - s.get(seat, j)) <= 2,
      );
    };
    expect(told(declare)).toBe("fine");
  });
});

/** Functions of a set, of which one tells in which order it was filled. */
const FIRST = (set: ImmutableSet<string>): string => set.first("");
const SIZE = (set: ImmutableSet<string>): string => `${set.size}`;

/** A set that comes to have a second member after many steps. */
function filling(
  besides: (m: Model, names: ReturnType<typeof setOf>, done: ReturnType<typeof doneOf>) => void,
): (m: Model) => void {
  return (m) => {
    const work = m.cell("work", 0);
    const names = setOf(m);
    const done = doneOf(m);
    m.action("Work", {}, (s) => {
      const next = s.get(work) + 1;
      if (next > LATE) return;
      return next < LATE ? s.set(work, next) : s.set(work, next).update(names, (set) => set.add("b"));
    });
    besides(m, names, done);
  };
}

const setOf = (m: Model) => m.cell("names", ImmutableSet(["a"]));
const doneOf = (m: Model) => m.cell("done", "");

const IMPURE: Record<string, { name: string; declare: (read: typeof FIRST) => (m: Model) => void }> = {
  "an action": {
    name: "action Finish gave different successors",
    declare: (read) =>
      filling((m, names, done) => {
        m.action("Finish", {}, (s) => (s.get(done) === "" ? s.set(done, read(s.get(names))) : undefined));
      }),
  },
  "an invariant": {
    name: "Same gave different results",
    declare: (read) =>
      filling((m, names) => {
        m.invariant("Same", (s) => read(s.get(names)) !== "b");
      }),
  },
  "a constraint": {
    name: "same gave different results",
    declare: (read) =>
      filling((m, names) => {
        m.constraint("same", (s) => read(s.get(names)) !== "b");
      }),
  },
  "a final test": {
    name: "final end gave different results",
    declare: (read) =>
      filling((m, names) => {
        m.final("end", (s) => read(s.get(names)) !== "b");
      }),
  },
  "what appends to a history": {
    name: "history seen gave different histories",
    declare: (read) =>
      filling((m, names) => {
        const history = m.history("seen", "", (_, event: { names: ImmutableSet<string> }) =>
          read(event.names),
        );
        m.action("See", {}, (s) => s.record(history, value({ names: s.get(names) })));
      }),
  },
};

describe("a function that depends on the order in which a set was filled, late", () => {
  for (const [what, { name, declare }] of Object.entries(IMPURE))
    test(`${what} is named; one that does not is fine`, () => {
      expect(told(declare(FIRST), { deadlock: true })).toContain(`RuleError: ${name} for the same`);
      expect(told(declare(SIZE), { deadlock: true })).toBe("fine");
    });

  test("so are initial states that are made anew each time", () => {
    let calls = 0;
    const declare = (m: Model): void => {
      const cell = m.cell("cell", 0);
      m.initial((s) => s.set(cell, ++calls));
    };
    expect(told(declare)).toMatch(
      /RuleError: initial state: a second evaluation gave different initial states/,
    );
  });

  test("a module variable that changes on the way is found at the end", () => {
    const declare = (m: Model): void => {
      let isLate = false;
      const work = m.cell("work", 0);
      m.action("Work", {}, (s) => {
        isLate ||= s.get(work) === LATE;
        return s.get(work) <= LATE ? s.set(work, s.get(work) + 1) : undefined;
      });
      m.invariant("Early", (s) => s.get(work) > 0 || !isLate);
    };
    expect(told(declare)).toContain("RuleError: Early gave different results for the same state");
  });
});

describe("the error does not depend on the order in which the workers evaluate", { tags: "costly" }, () => {
  const spec = (declare: string): string => `
    import { defineSpec } from "dscheck";
    export default defineSpec({ name: "late", parameters: {}, model(m) {
      const nodes = m.scalarset("node", 3);
      let first;
      nodes.every((i) => { first ??= i; return true; });
      const rank = m.perNode("rank", nodes, 0);
      const work = m.cell("work", 0);
      const leader = m.cell("leader", null);
      m.action("Work", {}, (s) => (s.get(work) < 50 ? s.set(work, s.get(work) + 1) : undefined));
      m.action("Rank", { i: nodes }, (s, { i }) =>
        s.get(work) === 50 && s.get(rank, i) < 2 ? s.set(rank, i, s.get(rank, i) + 1) : undefined);
      m.final("end", () => true);
      ${declare}
    } });`;
  test.each([
    [
      "an action",
      `m.action("Elect", {}, (s) =>
         [0, 1, 2].every((r) => nodes.some((i) => s.get(rank, i) === r)) ? s.set(leader, first) : undefined);`,
    ],
    [
      "a property of a single variable",
      `m.action("Elect", { i: nodes }, (s, { i }) =>
         s.get(work) === 50 && s.get(leader) === null ? s.set(leader, i) : undefined);
       m.invariant("FirstNeverLeads", (s) => s.get(leader) !== first);`,
    ],
    [
      "a property, and another one",
      `m.invariant("B", (s) => s.get(rank, first) < 2); m.invariant("A", (s) => s.get(rank, first) < 2);`,
    ],
    [
      "a comparison, and what is no answer",
      `m.invariant("B", { i: nodes }, (s, { i }) => s.get(rank, i) < 2 || i < first);
       m.invariant("A", { i: nodes }, (s, { i }) => s.get(rank, i) < 2 || "yes");`,
    ],
  ])("%s", async (_, declare) => {
    const late = await bundledText(spec(declare));
    try {
      const results = [];
      for (const workers of [1, 2, 2, 4]) {
        const { verdict, failure, states, levels } = await late.search({ workers });
        results.push({ verdict, failure, states, levels });
      }
      expect(results[0]!.failure!.kind).toBe("rule");
      for (const result of results.slice(1)) expect(result).toEqual(results[0]);
    } finally {
      late.dispose();
    }
  });
});

test("a spec that numbers interchangeable ids is audited completely", () => {
  const ranked = (rankOf: (i: Node) => unknown) =>
    modelOf((m) => {
      m.scalarset("node", 3).toMap(rankOf);
      m.action("Wait", {}, (s) => s);
    }).picksByOrder;
  let count = 0;
  expect(ranked(() => count++)).toBe(true);
  expect(ranked(() => null)).toBe(false);
});

test("a full audit finds what is wrong for one value of a thousand", { tags: "costly" }, () => {
  const declare =
    (wrong: number) =>
    (m: Model): void => {
      const nodes = m.scalarset("node", 2);
      const first = picked(nodes);
      const work = m.cell("work", 0);
      const leader = m.cell<Node | null>("leader", null);
      m.action("Work", {}, (s) => (s.get(work) < 1000 ? s.set(work, s.get(work) + 1) : undefined));
      m.action("Lead", { i: nodes }, (s, { i }) =>
        s.get(leader) === null ? s.set(leader, s.get(work) === wrong ? first : i) : undefined,
      );
    };
  const wrong = [800, 850, 900];
  const found = (audit: true | "full" | "sample"): number =>
    wrong.filter((at) => told(declare(at), { audit }).includes("action Lead is not symmetric")).length;
  expect(found("full")).toBe(wrong.length);
  expect(found(true)).toBe(wrong.length);
  expect(found("sample")).toBeLessThan(wrong.length);
});
