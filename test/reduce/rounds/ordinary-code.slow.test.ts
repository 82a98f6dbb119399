/** Common ways to write a spec keep `m.rounds`, and their unsound neighbours do not. */
import { describe, expect, test } from "vitest";
import { same } from "../../../src/index.ts";
import { modelOf } from "../../support/engine.ts";
import { agreed, tracedIn } from "../agreement.ts";
import { compareRounds } from "../compare.ts";
import { searched } from "../reduced.ts";
import { both, handler, type More, type Node, Server, terms } from "../terms.ts";

describe("an invariant that gets two records first", () => {
  const pair = (isFine: (a: Server, b: Server) => boolean) =>
    terms((m, { nodes, server }) =>
      m.invariant("Pair", { i: nodes, j: nodes }, (s, { i, j }) => {
        const [a, b] = [s.get(server, i), s.get(server, j)];
        return i === j || isFine(a, b);
      }),
    );

  test("keeps rounds, although it leaves a record unused", () => {
    expect(compareRounds(() => pair((a, b) => !a.leads || !b.leads || a.term !== b.term), 2)).toBe(true);
  });

  test.for<[string, (a: Server, b: Server) => boolean]>([
    ["reads a field that", (a) => a.votes < 2],
    ["reads a field that", (a, b) => same(a, b) || true],
    ["uses a whole record", (a) => !a.equals(Server({ data: 9 }))],
  ])("loses rounds if it %s `forget` changes", ([because, isFine]) => {
    expect(agreed(pair(isFine)).roundsOff).toContain(`Pair ${because}`);
  });

  test("is still refused if it compares their identities", () => {
    expect(() => searched(pair((a, b) => a !== b))).toThrow(/Pair/);
  });
});

describe.for<[string, () => number]>([
  ["throws", () => JSON.parse("")],
  ["stores NaN", () => Number.NaN],
])("an action that %s for a leader without votes", ([failure, fail]) => {
  /** `rise` gives the number of rounds by which the action advances a record. */
  const writing =
    (rise: (me: Server) => number): More =>
    (m, { nodes, server, once }) =>
      m.action("Write", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (!me.leads) return false;
        const data = me.votes === 0 ? fail() : 1;
        return s.spend(once).set(server, i, me.merge({ data, term: me.term + rise(me) }));
      });

  test.for([1, 2])("keeps rounds if only `forget` makes such a leader; seed %i", (seed) => {
    expect(
      compareRounds(
        () =>
          terms(
            writing(() => 0),
            { startCount: 3 },
          ),
        seed,
      ),
    ).toBe(true);
  });

  test("loses rounds if the real leader enters a later round", () => {
    const { roundsOff } = searched(terms(writing(() => 2)), { audit: false });
    expect(roundsOff).toContain("action Write depends on a field that `forget` changes");
  });

  test("fails the check if a real leader without votes never lags", () => {
    const resigning = handler("Resign", (s, { to, term, server }) =>
      s.set(server, to, Server({ term, leads: true })),
    );
    const model = terms(
      both(
        writing(() => 0),
        resigning,
      ),
      { startCount: 1 },
    );
    const search = () => searched(model, { audit: false });
    if (failure === "throws") expect(tracedIn(search())).toEqual(["Write"]);
    else expect(search).toThrow("NaN");
  });

  test.for([1, 6])("fails the check if a real leader loses its votes after %i steps", (steps) => {
    const model = terms(
      (m, declared) => {
        const { nodes, server } = declared;
        const waits = m.budget("waits", steps);
        writing(() => 0)(m, declared);
        // The leader ends with exactly the record that `forget` gives it. It spends the starts, so it never lags then.
        m.action("Wait", { i: nodes }, (s, { i }) => {
          const me = s.get(server, i);
          if (me.votes === 0 || me.term > 1 || me.data > 0) return false;
          if (me.votes < steps) return s.spend(waits).set(server, i, me.set("votes", me.votes + 1));
          return s.spend(declared.starts).spend(declared.starts).set(server, i, me.set("votes", 0));
        });
      },
      { startCount: 3 },
    );
    const search = () => searched(model, { audit: false, symmetry: false });
    if (failure === "throws") expect(tracedIn(search())).toEqual(["Write"]);
    else expect(search).toThrow("NaN");
  });
});

test.for(["fifo", "set"] as const)("a %s network only switches rounds off", (kind) => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const term = m.perNode("term", nodes, 0);
    const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind });
    m.action(
      "Start",
      { from: nodes, to: nodes },
      (s, { from, to }) => s.get(term, from) === 0 && s.set(term, from, 1).send(net, { from, to }),
    );
    m.receive("Follow", net, (s, { to }) => s.set(term, to, 1));
    m.rounds(term, net, { of: (me) => me, ofMessage: () => 1 });
  });
  expect(agreed(model).roundsOff).toBe(`net is a ${kind} network, and rounds need a bag`);
});
