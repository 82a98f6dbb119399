/** Errors of evaluation in the search: which of them have a trace, and which violations come before them. */
import { describe, expect, test } from "vitest";
import { UnsupportedError } from "../../src/spec/errors.ts";
import { specOfTla } from "../../src/tla/spec.ts";
import { explore } from "../support/engine.ts";

const { raw } = String;

/** `x` counts to 1, and then takes a step of `last`. */
function search(last: string, { init = "x = 0", invariant = "x < 5", config = "", keepGoing = false } = {}) {
  const text = raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLE x
Fails == x' = CHOOSE n \in {} : TRUE
Init == ${init}
Next == (x = 0 /\ x' = 1) \/ ${last}
Inv == ${invariant}
Rises == [][x' > x]_x
Counts == TLCGet("distinct") < 100
====`;
  const spec = specOfTla({
    modules: [{ file: "M.tla", text }],
    config: { file: "M.cfg", text: `INIT Init NEXT Next INVARIANT Inv ${config}` },
  });
  return explore(spec.instantiate(spec.resolve({})), { deadlock: false, keepGoing });
}

function failures(...given: Parameters<typeof search>): string[] {
  return search(...given).violations.map(({ kind, trace }) => `${kind} after ${trace.length - 1}`);
}

describe.each([
  ["the parallel search", ""],
  ["the ordered search", "CONSTRAINT Counts"],
])("%s", (_, config) => {
  test.each([
    raw`(x = 1 /\ x' = [n \in Nat |-> 0])`,
    raw`(x = 1 /\ \E n \in Int : x' = n)`,
    raw`(x = 1 /\ x' \in {n \in Nat : n > x})`,
  ])("an infinite set in an action has a trace: %s", (last) => {
    expect(failures(last, { config })).toEqual(["action-error after 1"]);
  });

  test("an infinite set in an invariant has a trace", () => {
    const invariant = raw`x = 0 \/ \A n \in Nat : n + x > 0`;
    expect(failures("FALSE", { invariant, config })).toEqual(["property-error after 1"]);
  });

  test("an infinite set of initial states, and a set that is only too large, refuse the spec", () => {
    expect(() => search("FALSE", { init: raw`x \in Nat`, config })).toThrow(UnsupportedError);
    expect(() => search(raw`(x = 1 /\ x' \in SUBSET (x..30))`, { config })).toThrow(UnsupportedError);
  });

  test.each([
    [raw`(x = 1 /\ (x' = 5 \/ Fails))`, "invariant after 2"],
    [raw`(x = 1 /\ x' = 5) \/ (x = 1 /\ Fails)`, "invariant after 2"],
    [raw`(x = 1 /\ \E n \in {x, x + 1} : x' = 5 \div (2 - n))`, "invariant after 2"],
    [raw`(x = 1 /\ (x' = 5 \/ (Assert(x = 0, "no") /\ x' = 2)))`, "invariant after 2"],
    [raw`(x = 1 /\ (x' = 0 \/ Fails))`, "step after 2"],
    [raw`(x = 1 /\ (Fails \/ x' = 5))`, "action-error after 1"],
    [raw`(x = 1 /\ Fails) \/ (x = 1 /\ x' = 5)`, "action-error after 1"],
    [raw`(x = 1 /\ (x' = 2 \/ Fails))`, "action-error after 1"],
  ])("the first branch that fails is reported: %s", (last, first) => {
    expect(failures(last, { config: `${config} PROPERTY Rises` })).toEqual([first]);
  });
});

test("a search that continues after violations reports the error, because states are missing", () => {
  expect(failures(raw`(x = 1 /\ (x' = 5 \/ Fails))`, { keepGoing: true })).toEqual(["action-error after 1"]);
});
