/** Any number of rounds: a spec that depends on a large distance between two rounds gets no verdict. */
import { describe, expect, test } from "vitest";
import {
  acting,
  checked,
  declareWin,
  endless,
  hearing,
  holding,
  inTerm,
  type More,
  winning,
} from "./endless.ts";

const DISTANCES: [string, (distance: number) => boolean][] = [
  ["above 6", (distance) => distance > 6],
  ["above 10", (distance) => distance > 10],
  ["above 100", (distance) => distance > 100],
  ["above 1000", (distance) => distance > 1000],
  ["above a million", (distance) => distance > 1e6],
  ["between 10 and 100", (distance) => distance > 10 && distance < 100],
];

describe.for(DISTANCES)("a distance %s", ([, isFar]) => {
  const recording: More = (m, declared) => {
    const past = m.history("past", 0, (old, term: number) =>
      old > 0 && isFar(term - old) ? old : Math.max(old, term),
    );
    declareWin(m, declared, (s, term) => s.record(past, term));
  };

  test.for<[string, More, string]>([
    [
      "the lag of a receiver",
      hearing((me, { term }) => isFar(term - me.term) && inTerm(me, term)),
      "action Hear depends on the numbers",
    ],
    [
      "a guard",
      acting("Old", (me) => isFar(me.term - me.log.last(me.term)) && me.set("data", 1)),
      "action Old depends on the numbers",
    ],
    [
      "a message",
      hearing((me, { term, last }) => term > me.term && last > 0 && isFar(term - last) && inTerm(me, term)),
      "action Hear depends on the numbers",
    ],
    [
      "the age of a stale message",
      hearing((me, { term }) => term > 0 && isFar(me.term - term) && me.set("data", 1)),
      "action Hear has an effect",
    ],
    ["a property", holding((me) => !isFar(me.term - me.log.last(me.term))), "Safe depends on"],
    ["an append", recording, "the history past depends on the numbers"],
  ])("is found in %s", ([, more, reason]) => {
    expect(checked(endless([more]))).toContain(reason);
  });
});

test("a large lag is found although it matters only beside adjacent rounds", () => {
  const more = hearing((me, { term, last }) => term - me.term > 100 && last === term - 1 && inTerm(me, term));
  expect(checked(endless([more]))).toContain("action Hear depends on the numbers");
});

test("a limit on the keys of a history by round is found", () => {
  const more = winning((wins) => wins.every((_, term = 0) => !(term > 5000)));
  expect(checked(endless([more]))).toContain("depends on the numbers");
});
