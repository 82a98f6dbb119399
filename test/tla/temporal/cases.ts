/** Small models with temporal formulas, action constraints and views. TLC's results for them are in recorded.json. */
import type { Model } from "../../../src/spec/model/model.ts";
import { specOfTla } from "../../../src/tla/spec.ts";

export interface TlaCase {
  /** The module M between its EXTENDS and its end. */
  readonly text: string;
  readonly config: string;
  /** The same of a module Abs. */
  readonly abstract?: string;
  readonly trustsView?: true;
}

export function filesOf({ text, config, abstract }: TlaCase): Record<string, string> {
  const module = (name: string, body: string): string =>
    `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, TLC\n${body}\n====\n`;
  return {
    "M.cfg": config,
    "M.tla": module("M", text),
    ...(abstract && { "Abs.tla": module("Abs", abstract) }),
  };
}

export function modelOf(one: TlaCase): Model {
  const [config, ...modules] = Object.entries(filesOf(one)).map(([file, text]) => ({ file, text }));
  const spec = specOfTla({ modules, config: config! });
  return spec.instantiate(spec.resolve({}));
}

const OF_PROPERTY = "SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE";

/** A lamp blinks, and a counter can go up while it is on. */
export function lamp(fairness: string, property: string, config = "", more = ""): TlaCase {
  const text = `VARIABLES on, n
vars == <<on, n>>
Blink == on' = ~on /\\ n' = n
Count == on /\\ n < 2 /\\ n' = n + 1 /\\ on' = on
Next == Blink \\/ Count
${more}
Spec == on = FALSE /\\ n = 0 /\\ [][Next]_vars ${fairness && `/\\ ${fairness}`}
P == ${property}`;
  return { text, config: `${OF_PROPERTY} ${config}` };
}

export function mutex(fairness: string, property: string, config = ""): TlaCase {
  const text = `CONSTANT Proc
VARIABLE pc
Go(p, from, to) == pc[p] = from /\\ pc' = [pc EXCEPT ![p] = to]
Ask(p) == Go(p, "idle", "waits")
Enter(p) == (\\A q \\in Proc : pc[q] # "in") /\\ Go(p, "waits", "in")
Leave(p) == Go(p, "in", "idle")
Step(p) == Ask(p) \\/ Enter(p) \\/ Leave(p)
Next == \\E p \\in Proc : Step(p)
Alike == Permutations(Proc)
Spec == pc = [p \\in Proc |-> "idle"] /\\ [][Next]_pc /\\ ${fairness}
P == ${property}`;
  return { text, config: `${OF_PROPERTY} CONSTANT Proc = {a, b, c} ${config}` };
}

function refined(fairness: string, mapping: string): TlaCase {
  return {
    ...lamp(fairness, "A!Spec", "", `A == INSTANCE Abs WITH k <- ${mapping}`),
    abstract: "VARIABLE k\nUp == k < 2 /\\ k' = k + 1\nSpec == k = 0 /\\ [][Up]_k /\\ WF_k(Up)",
  };
}

/** A ring of three places, and a variable that the view leaves out. */
export function viewed(next: string, view = "x", invariant = "x < 3"): TlaCase {
  const text = `VARIABLES x, h
Init == x = 0 /\\ h \\in {0, 1}
Next == x' = (x + 1) % 3 /\\ ${next}
V == ${view}
I == ${invariant}`;
  return { text, config: "INIT Init NEXT Next VIEW V INVARIANT I CHECK_DEADLOCK FALSE" };
}

function limited(constraint: string, invariant: string): TlaCase {
  const text = `VARIABLE x\nInit == x = 0\nNext == \\E d \\in {1, 2} : x' = (x + d) % 6\nC == ${constraint}\nI == ${invariant}`;
  return { text, config: "INIT Init NEXT Next ACTION_CONSTRAINT C INVARIANT I" };
}

export const WEAK = "WF_vars(Blink) /\\ WF_vars(Count)";
export const STRONG = "WF_vars(Blink) /\\ SF_vars(Count)";
export const SERVED = '\\A p \\in Proc : pc[p] = "waits" ~> pc[p] = "in"';

export const CASES: Readonly<Record<string, TlaCase>> = {
  "without fairness a run may stop": lamp("", "<>on"),
  "without fairness a counter settles": lamp("", "\\E k \\in 0..2 : <>[](n = k)"),
  "weak fairness of Next": lamp("WF_vars(Next)", "[]<>on"),
  "weak fairness is too weak": lamp(WEAK, "<>(n = 2)"),
  "strong fairness is enough": lamp(STRONG, "<>[](n = 2)"),
  "a subscript that the action does not change": lamp("WF_n(Blink)", "<>on"),
  "a subscript that selects steps": lamp("WF_on(Next) /\\ SF_n(Next)", "<>(n = 2)"),
  "a subscript that is an expression": lamp("WF_on(Next) /\\ SF_<<n > 0>>(Next)", "<>(n = 2)"),
  "a fair action that is a part of a disjunct": lamp("WF_vars(Blink /\\ ~on)", "[]<>on"),
  "the rest of that disjunct is not fair": lamp("WF_vars(Blink /\\ ~on)", "[]<>~on"),
  "a fair action that leaves a variable open": lamp("WF_on(on' = ~on)", "[]<>~on"),
  "a fair action that Next never takes": lamp("WF_vars(n' = 7 /\\ on' = on)", "<>(n = 7)"),
  "fairness under a constant condition": lamp("(IF 1 < 2 THEN WF_vars(Blink) ELSE WF_vars(Count))", "<>on"),
  "a specification with []<>": lamp("[]<><<Blink>>_vars /\\ (on ~> n > 0)", "<>(n = 1)"),
  "nested operators hold": lamp(STRONG, "[](n = 1 => <>(on /\\ [](n = 2)))"),
  "nested operators fail": lamp(STRONG, "n = 1 ~> []on"),
  "safety with two boxes holds": lamp("", "[](n = 2 => [](n = 2))"),
  "safety with two boxes fails": lamp("", "[](on => []on)"),
  "fairness as a premise": lamp("", `${STRONG} => <>(n = 2)`),
  "weak fairness as a property": lamp("WF_vars(Blink)", "WF_vars(Count)"),
  "strong fairness as a property": lamp(WEAK, "SF_vars(Count)"),
  "steps infinitely often": lamp(STRONG, "[]<><<Count>>_vars"),
  "steps from some point on": lamp("", "<>[][Blink]_vars"),
  "ENABLED in a property": lamp(STRONG, "<>[]~ENABLED Count"),
  "an initial predicate holds": lamp("", "n = 0"),
  "an initial predicate fails": lamp("", "n = 1 /\\ [](n < 3)"),
  "[]P fails": lamp("", "n = 0 /\\ [](n < 2)"),
  "[][A]_v holds": lamp("", "[][n' > n]_n"),
  "[][A]_v fails": lamp("", "[][n' > n]_vars"),
  "a constraint does not disable a fair action": lamp(STRONG, "<>(n = 2)", "CONSTRAINT C", "C == n < 2"),
  "a violation within a constraint": lamp(WEAK, "<>(n = 2)", "CONSTRAINT C", "C == n < 2"),
  "an action constraint does not disable a fair action": lamp(
    WEAK,
    "[]<>~on",
    "ACTION_CONSTRAINT C",
    "C == n = 1 => on'",
  ),
  "a step of two actions is a step of each": {
    text: "VARIABLE x\nA == x' = 1 - x\nB == x' = (x + 1) % 2\nSpec == x = 0 /\\ [][A \\/ B]_x /\\ WF_x(A)\nP == WF_x(B)",
    config: OF_PROPERTY,
  },
  "each process weakly fair": mutex("\\A p \\in Proc : WF_pc(Step(p))", SERVED),
  "each process strongly fair": mutex("\\A p \\in Proc : SF_pc(Step(p))", SERVED),
  "all processes together strongly fair": mutex("SF_pc(\\E p \\in Proc : Enter(p)) /\\ WF_pc(Next)", SERVED),
  "some process enters again and again": mutex("WF_pc(Next)", '\\E p \\in Proc : []<>(pc[p] = "in")'),
  "a refinement holds": refined(STRONG, "n"),
  "a refinement by an expression holds": refined(STRONG, "(2 * n) \\div 2"),
  "a refinement begins wrongly": refined(STRONG, "n + 1"),
  "a refinement skips a step": refined(STRONG, "2 * n"),
  "a refinement is not fair": refined(WEAK, "n"),
  "a refinement stops where the abstract action is enabled": refined(STRONG, "n \\div 2"),
  "rejected steps are generated, and no deadlock": limited("x' > x", "TRUE"),
  "rejected steps lead to no states": limited("(x' - x) % 2 = 0", "TRUE"),
  "rejected steps are checked": limited("(x' - x) % 2 = 0", "x # 3"),
  "a subscript whose values cannot be compared": {
    text: 'VARIABLE x\nNext == x\' = "s"\nSpec == x = 0 /\\ [][Next]_x\nP == [][Next]_x',
    config: OF_PROPERTY,
  },
  "a constraint guards the later ones": {
    text: "VARIABLE x\nInit == x = 1\nNext == x' = x + 1\nA == x < 3\nB == <<1, 2>>[x] > 0\nC == B'",
    config: "INIT Init NEXT Next ACTION_CONSTRAINT C CONSTRAINT A B",
  },
  "a view without a history": viewed("h' = h + 1"),
  "a view with all variables": viewed("h' = 1 - h", "<<x, <<h>>>>"),
  "a violation under a view": viewed("h' = h + 1", "x", "x < 2"),
  "a view that hides a violation": { ...viewed("h < 9 /\\ h' = h + 1", "x", "h < 7"), trustsView: true },
  "a view that is an expression": { ...viewed("h' = h + 1", "<<x, h % 4>>"), trustsView: true },
  "a view under symmetry": {
    text: `CONSTANT Proc
VARIABLES n, last
Init == n = [p \\in Proc |-> 0] /\\ last = <<>>
Next == \\E p \\in Proc : n' = [n EXCEPT ![p] = (@ + 1) % 3] /\\ last' = Append(last, 0)
Alike == Permutations(Proc)
V == n`,
    config: "INIT Init NEXT Next VIEW V SYMMETRY Alike CONSTANT Proc = {a, b, c}",
  },
  "liveness under a view": {
    text: "VARIABLES x, h\nGo == x' = 1 - x\nSpec == x = 0 /\\ h = 0 /\\ [][Go /\\ h' = h + 1]_<<x, h>> /\\ WF_x(Go)\nV == x\nP == <>[](x = 0)",
    config: `${OF_PROPERTY} VIEW V`,
  },
};
