/** Formulas that read or change the run: the level, statistics, registers, Print, POSTCONDITION, _POSSIBLE and ALIAS. */

import { expect, test, vi } from "vitest";
import { exitCodeOf } from "../../src/check/errors/exit-code.ts";
import type { Violation } from "../../src/engine/step/trace.ts";
import { judged, judgementOf } from "../../src/report/conclusion.ts";
import { resultOf } from "../../src/search/summary.ts";
import { specOfTla } from "../../src/tla/spec.ts";
import type { TestOptions } from "../support/engine.ts";
import { explore, searchOptions } from "../support/engine.ts";
import { filesOf, type TlaCase } from "./models.ts";
import { QUEUED, RUNS, ring, summaryOf } from "./runs.ts";
import { modelOf, recorded } from "./support.ts";

const { raw } = String;

function checked(one: TlaCase, options: TestOptions = {}) {
  const lines: string[] = [];
  const log = vi.spyOn(console, "log").mockImplementation((_, line) => void lines.push(line));
  try {
    const { violations, ...outcomes } = explore(modelOf(one), options);
    const ended = { control: new Int32Array(0), memory: null, actions: [], failure: null, givenUp: null };
    const unjudged = resultOf({ ...ended, outcomes, violations }, searchOptions(options), {
      seconds: 0,
      peakBytes: 0,
    });
    const result = judged(unjudged);
    return { ...result, lines, code: exitCodeOf(judgementOf(result)) };
  } finally {
    log.mockRestore();
  }
}

const DEPTH_FIRST = { task: { name: "ordered", dump: undefined, isDepthFirst: true } } as const;

const TLC = recorded("runs");

test.each(Object.keys(RUNS))("as in TLC: %s", (name) => {
  const { code, states, lines } = checked(RUNS[name]!, RUNS[name].isDepthFirst ? DEPTH_FIRST : {});
  expect(summaryOf(code, `${states.generated} generated, ${states.distinct} distinct`, lines)).toBe(
    TLC[name],
  );
});

const COUNTED = "ASSUME TLCSet(1, 0) Count == TLCSet(1, TLCGet(1) + 1)";

test.each([
  ["a bound on the level", undefined],
  ["a bound on the level under SYMMETRY", undefined],
  ["a register that only an assumption writes", undefined],
  ["a postcondition on the counts", undefined],
  ["Print in an action", undefined],
  ["an invariant on the level is violated", 'TLCGet("level")'],
  ["a register counts the evaluations of a constraint", "TLCGet of a register"],
  ["a step that is not possible", "_POSSIBLE"],
])("only a formula that depends on the order gets the ordered search: %s", (name, construct) => {
  expect(checked(RUNS[name]!).inOrder).toBe(construct);
});

test("a depth-first search is repeated by levels if a bound on the level may hide a violation", () => {
  // The search reaches 4 by the path 0, 2, 3, 4 first. Only the path 0, 1, 4 reaches 6 within the bound.
  const definitions = raw`Short == TLCGet("level") <= 4 Low == x < 6 Seen == <<x, y, TLCGet("level")>>
Next == y' = y /\ x' \in CASE x = 0 -> {1, 2} [] x = 1 -> {4} [] OTHER -> {x + 1}`;
  const codeOf = (config: string, isDepthFirst: boolean) =>
    checked(ring(definitions, `CONSTRAINT Short INVARIANT Low ${config}`), isDepthFirst ? DEPTH_FIRST : {})
      .code;
  expect(codeOf("", false)).toBe(12);
  expect(codeOf("", true)).toBe(12);
  expect(codeOf("VIEW Seen", true)).toBe(12);
});

test("a search that the spec ends holds only within that bound", () => {
  const { verdict, bounds, states } = checked(RUNS.exit!);
  expect([verdict, bounds.filter(({ hit }) => hit).map(({ name }) => name), states.queued]).toEqual([
    "holds-within",
    ['TLCSet("exit")'],
    3,
  ]);
});

test.each([
  [
    "after the last state that it follows",
    raw`${QUEUED}${"\n"}Next == x < 3 /\ x' = x + 1 /\ y' \in {0, 1} /\ y = 0`,
    3,
  ],
  [
    "when a state is found",
    raw`Followed == [](x = 0 => [](x = 1 => TLCGet("queue") = 0))${"\n"}Next == x = 0 /\ Right`,
    1,
  ],
])("a temporal property sees the queue %s, and has the exit code of TLC", (_, text, steps) => {
  const { code, violations } = checked(ring(text, "PROPERTY Followed"));
  expect([code, violations[0]!.trace.length - 1, violations[0]!.ending]).toEqual([
    12,
    steps,
    { loopTo: steps, fair: [] },
  ]);
});

test("the level in a temporal property is refused if a state occurs at two levels", () => {
  expect(() => checked(ring(raw`Later == <>(TLCGet("level") > 9)`, "PROPERTY Later"))).toThrow(
    "because one state is reachable at two different depths; count the steps in a variable",
  );
  const line = raw`Next == x < 2 /\ Right Later == <>(TLCGet("level") > 9)`;
  expect(checked(ring(line, "PROPERTY Later")).code).toBe(13);
});

test("the ordered search decides liveness under fairness", () => {
  const fair = (fairness: string): TlaCase => {
    const { text } = ring(
      raw`${COUNTED} Spec == Init /\ [][Right \/ Down]_<<x, y>> /\ ${fairness} Back == []<>(x = 2)`,
    );
    return { text, config: "SPECIFICATION Spec CONSTRAINT Count PROPERTY Back" };
  };
  const run = (fairness: string) => {
    const { text, config } = fair(fairness);
    const spec = specOfTla({
      modules: [{ file: "M.tla", text: filesOf({ text })["M.tla"]! }],
      config: { file: "M.cfg", text: config! },
    });
    return explore(spec.instantiate(spec.resolve({})));
  };
  expect(run("WF_x(Right)").properties).toEqual([{ name: "Back", kind: "temporal", verdict: "holds" }]);
  const [{ trace, ending }] = run("WF_y(Down)").violations as [Violation];
  expect([trace.map(({ action }) => action), ending]).toEqual([
    [null, "Down", "Down", "Down"],
    { loopTo: 0, fair: [{ name: "Down", strength: "weak", takenAt: 1, impossibleAt: null }] },
  ]);
});

test("the ordered search starts again without SYMMETRY at a CHOOSE, and finds what the symmetry would hide", () => {
  const tied = ring(
    raw`${COUNTED} CONSTANT Peer Alike == Permutations(Peer) Start == x = {} /\ y = 0
Fine == Cardinality(x) = 1 => (CHOOSE p \in Peer : TRUE) \in x
Next == \E p \in Peer : x' = x \cup {p} /\ y' = y`,
    "CONSTANTS Peer = {a, b} Init <- Start SYMMETRY Alike CONSTRAINT Count INVARIANT Fine",
  );
  const { code, symmetry, specWarnings } = checked(tied);
  expect([code, symmetry, specWarnings.map(({ name, location }) => [name, location!.line])]).toEqual([
    12,
    [],
    [["SYMMETRY", 9]],
  ]);
  expect(checked(tied, { trustsSymmetry: true }).code).toBe(0);
});

/** One of two peers sets its flag. Under SYMMETRY the search would keep only the state in which the first peer did. */
function flagging(definitions: string, config: string): TlaCase {
  const text = raw`, TLC, TLCExt, FiniteSetsExt
CONSTANT Peer
VARIABLES flag, seen
ASSUME \A i \in 1..2 : TLCSet(i, 0)
Alike == Permutations(Peer)
Init == flag = [p \in Peer |-> 0] /\ seen = 0
Raise == \E p \in Peer : (\A q \in Peer : flag[q] = 0) /\ flag' = [flag EXCEPT ![p] = 1] /\ UNCHANGED seen
Look == seen' = TLCGet(1) /\ UNCHANGED flag
Unseen == seen = 0
${definitions}`;
  return { text, config: `CONSTANT Peer = {a, b} SYMMETRY Alike ${config}` };
}

test.each([
  ["a quantifier", raw`Next == Raise \/ ((\A p \in Peer : TLCSet(1, flag[p])) = TRUE /\ Look)`],
  [
    "a fold whose lambda calls an operator argument",
    raw`Total(Op(_)) == FoldSet(LAMBDA p, sum : sum + Op(p), 0, Peer)
Next == Raise \/ (Total(LAMBDA p : IF TLCSet(1, flag[p]) THEN 1 ELSE 0) = 2 /\ Look)`,
  ],
  [
    "a conjunct that follows a quantifier",
    raw`Next == Raise \/ ((\E p \in Peer : seen' = flag[p]) /\ TLCSet(1, seen') /\ FALSE) \/ Look`,
  ],
])("SYMMETRY is not applied if the search reads a register that %s writes", (_, next) => {
  const one = flagging(next, "INVARIANT Unseen");
  const { code, symmetry, specWarnings } = checked(one);
  expect([code, symmetry]).toEqual([12, []]);
  expect(specWarnings.find(({ name }) => name === "SYMMETRY")?.message).toMatch(
    /TLC[GS]et.* may distinguish/,
  );
  expect(checked(one, { trustsSymmetry: true }).code).toBe(0);
});

test.each(["a", "b"])("SYMMETRY is not applied if the list of all registers names the peer %s", (peer) => {
  const definitions = `CONSTANT Boss ASSUME TLCSet(1, Boss) Next == Raise Low == flag[TLCGet("all")[1][1]] = 0`;
  const { code, symmetry } = checked(flagging(definitions, `CONSTANT Boss = ${peer} INVARIANT Low`));
  expect([code, symmetry]).toEqual([12, []]);
});

test("a register that only the postcondition reads keeps SYMMETRY, unless a quantifier writes it", () => {
  const summary = (write: string) => {
    const definitions = `Next == Raise Note == ${write} Zero == TLCGet(1) = 0`;
    const { code, states } = checked(flagging(definitions, "INVARIANT Note POSTCONDITION Zero"));
    return [code, states.distinct];
  };
  expect(summary("TLCSet(1, TLCGet(1) + seen)")).toEqual([0, 2]);
  expect(summary(raw`\A p \in Peer : TLCSet(1, flag[p])`)).toEqual([10, 3]);
});

test.each([
  ['PrintT(TLCGet("all"))', 2],
  [raw`LET n == TLCGet(1) IN n > 0 => \A i \in 1..2 : Print(n, TRUE) /\ PrintT(i)`, 2],
  ["TLCGet(1) < 3", 3],
  ["Print(1, TLCGet(1) < 3)", 3],
  ["IF TLCGet(1) < 3 THEN PrintT(1) ELSE FALSE", 3],
  ['PrintT(TLCSet("exit", TLCGet(1) = 2))', 3],
  ['PrintT(Assert(TLCGet(1) < 3, "many"))', 3],
])("a _PERIODIC that reads a register keeps SYMMETRY if it only reports: %s", (report, distinct) => {
  const definitions = `Next == Raise Count == TLCSet(1, TLCGet(1) + 1) Report == ${report}`;
  expect(checked(flagging(definitions, "CONSTRAINT Count _PERIODIC Report")).states.distinct).toBe(distinct);
});

const EDGES = raw`x = {} Next == \E p, q \in P : p # q /\ x' = x \cup `;

// The first four counts are the known numbers of unlabelled structures. Colours cannot tell regular graphs apart.
test.each([
  ["graphs", "a, b, c, d, e, f", `${EDGES}{{p, q}}`, 156],
  ["directed graphs", "a, b, c, d", `${EDGES}{<<p, q>>}`, 218],
  ["functions", "a, b, c, d, e", raw`x \in [P -> P] Next == x' = x`, 47],
  ["relations", "a, b, c", raw`x \in [P \X P -> BOOLEAN] Next == x' = x`, 104],
  ["two sets", "a, b", raw`x \in SUBSET (P \cup Q) Next == x' = x`, 9],
  ["partial functions", "a, b, c", raw`(\E S \in SUBSET P : x \in [S -> Q]) Next == x' = x`, 6],
])("the ordered search stores one state for each orbit: %s", (_, members, behaviour, orbitCount) => {
  const { states } = checked({
    text: raw`, TLC CONSTANTS P, Q VARIABLE x
Alike == Permutations(P) \cup Permutations(Q) Report == TRUE Init == ${behaviour}`,
    config: `CONSTANTS P = {${members}} Q = {u, v} SYMMETRY Alike _PERIODIC Report`,
  });
  expect(states.distinct).toBe(orbitCount);
});

test("a postcondition is not decided by a search that stops at a limit", () => {
  for (const name of ["a false postcondition", "a step that is not possible"]) {
    const { code, properties } = checked(RUNS[name]!, { depthMax: 2 });
    expect([code, properties.map(({ verdict }) => verdict)]).toEqual([152, ["undecided"]]);
  }
});

test("_PERIODIC is evaluated when three seconds have passed, and ends the search if it is false", () => {
  let now = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => (now += 1000));
  const { code, failure, lines } = checked(
    ring(raw`Never == Out(TLCGet("distinct")) /\ FALSE`, "_PERIODIC Never"),
  );
  clock.mockRestore();
  expect([code, failure!.message, lines]).toEqual([10, "_PERIODIC is false", ['<<"out", 5>>']]);
});

test.each(["", "CONSTRAINT Count"])(
  "an ALIAS sees the next state, the level and its own registers: %s",
  (config) => {
    const shown = raw`Shown == [next |-> x', level |-> TLCGet("level"), sum |-> TLCGetAndSet(2, +, x, 10)]`;
    const { violations } = checked(
      ring(`${COUNTED} Low == x < 2 ${shown}`, `INVARIANT Low ALIAS Shown ${config}`),
    );
    expect(violations[0]!.trace.map(({ state, alias }) => [state.x, alias])).toEqual([
      [0, { next: 1, level: 1, sum: 10 }],
      [1, { next: 2, level: 2, sum: 10 }],
      [2, { next: 2, level: 3, sum: 11 }],
    ]);
  },
);

test("an ALIAS without a value shows the variables and the error", () => {
  const { violations } = checked(
    ring("Low == x < 1 Shown == [first |-> <<7>>[x]]", "INVARIANT Low ALIAS Shown"),
  );
  expect(violations[0]!.trace.map(({ alias }) => Object.keys(alias!))).toEqual([
    ["x", "y", "_ALIASEvalError"],
    ["first"],
  ]);
});
