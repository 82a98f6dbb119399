/** Compares a search for any number of rounds with a bounded ordinary search, on random protocols. */
import { List } from "immutable";
import { expect } from "vitest";
import type { Model } from "../../../../src/spec/model/model.ts";
import { ordinary, tracedIn } from "../agreement.ts";
import { type Choose, chooser } from "../combinations/watch.ts";
import { searched } from "../reduced.ts";
import {
  acting,
  checked,
  endless,
  hearing,
  inTerm,
  type Message,
  type More,
  type Server,
} from "./endless.ts";

const BOUNDED = { startCount: 4, statesMax: 6000 };

/** The things on which a handler may depend. The last three break a condition. */
const GLANCES: readonly ((me: Server, message: Message) => number | boolean)[] = [
  (me) => me.data,
  (me, { last }) => Math.sign(me.log.last(0) - last),
  (me, { last }) => me.log.size + Number(last === 0),
  (me) => me.leads,
  (me) => me.scratch,
  (me, { last }) => last > me.term,
  (_, { term, last }) => term - last === 2,
];

function edited(me: Server, last: number, choose: Choose): Server {
  const edits = [
    {},
    { data: 1 - me.data },
    { log: List([last]) },
    { log: me.log.pop() },
    { log: List([me.term]) },
  ];
  return me.merge(edits[choose("edit", edits.length)]);
}

function protocol(seed: number, watch: (text: string) => boolean, startCount = Infinity): Model {
  const choose = chooser(seed);
  const glance = GLANCES[choose("glance", choose("breaks", 3) === 0 ? GLANCES.length : 4)];
  const takesStale = choose("stale", 8) === 0;
  const hear = hearing((me, message) => {
    if (message.term < me.term && !takesStale) return me;
    const isLater = message.term > me.term;
    return edited(
      isLater ? inTerm(me, message.term) : me,
      message.last,
      chooser(seed, isLater, glance(me, message)),
    );
  });
  const lead = acting(
    "Lead",
    (me) => me.scratch === 1 && me.data === choose("data", 3) && me.set("leads", true),
  );
  const watching: More = (m, { nodes, server }) =>
    m.invariant("Safe", (s) => {
      const all = [...nodes].map((i) => s.get(server, i));
      const termsOf = (me: Server): number[] => [me.leads ? me.term : 0, ...me.log];
      const ranks = [...new Set([0, ...all.flatMap(termsOf)])].sort((a, b) => a - b);
      return watch(
        all
          .map((me) => `${me.data}:${termsOf(me).map((term) => ranks.indexOf(term))}`)
          .sort()
          .join(" "),
      );
    });
  return endless([hear, lead, watching], { startCount, keepsRound: (me) => me.leads });
}

/** Returns false if the protocol has got no verdict. */
export function compareEndless(seed: number): boolean {
  const [seen, reachable] = [new Set<string>(), new Set<string>()];
  if (typeof checked(protocol(seed, (text) => seen.add(text).size > 0)) === "string") return false;
  ordinary(
    protocol(seed, (text) => reachable.add(text).size > 0, BOUNDED.startCount),
    { statesMax: BOUNDED.statesMax },
  );
  expect(
    [...reachable].filter((text) => !seen.has(text)),
    `missed by seed ${seed}`,
  ).toEqual([]);
  // The last combination is the likeliest to be invented. A real trace must lead to it.
  const last = [...seen].at(-1);
  expect(
    tracedIn(
      searched(
        protocol(seed, (text) => text !== last),
        { audit: false },
      ),
    ),
    `seed ${seed}`,
  ).toEqual(["Safe"]);
  return true;
}
