/**
 * Cutting variables and dividing formulas never changes a result. Random specifications are searched by the engine, and by a
 * plain search over whole values. Some actions wait for more steps than the sample takes, so their values are unforeseen.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Frame } from "../../src/tla/compile/frame.ts";
import { type VariableValues, valuesIn } from "../../src/tla/model/sample.ts";
import { textOf } from "../../src/tla/values/text.ts";
import { explore, memoryFor } from "../support/engine.ts";
import { filesOf, type TlaCase } from "./models.ts";
import { modelOf, programOf } from "./support.ts";

const choices = (text: TemplateStringsArray) => fc.constantFrom(...text.raw[0]!.trim().split(/\n\s*/));

const GUARDS = choices`
  TRUE
  f[p].n = 0 \/ f[p].on
  \E m \in s : m.tag = "a" /\ m.to = p
  \A m \in s : m.tag = "b" => m.to # p \/ m.n = 0
  \E m \in {k \in s : k.tag # "a"}, q \in P : m.to = q /\ m.n = f[q].n
  Msg("a", p, 1) \notin {k \in s : k.to = p /\ k.n > 0}
  Cardinality(DOMAIN f) = 3
  \E m \in DOMAIN b : m.to = p /\ b[m] > 0`;

const CHANGES = choices`
  f' = [f EXCEPT ![p].n = 1 - @] /\ UNCHANGED <<s, b>>
  UNCHANGED <<s, b>> /\ \E q \in P : f' = [f EXCEPT ![p] = f[q], ![q].on = ~@]
  f' = (Extra :> f[p]) @@ f /\ UNCHANGED <<s, b>>
  f' = [f EXCEPT ![p] = [more |-> 1] @@ @] /\ UNCHANGED <<s, b>>
  f' = [q \in P |-> [n |-> 0, on |-> q = p]] /\ UNCHANGED <<s, b>>
  s' = s \cup {Msg("c", p, f[p].n)} /\ UNCHANGED <<f, b>>
  \E m \in s : m.to = p /\ s' = s \ {m} /\ b' = b (+) SetToBag({m}) /\ f' = f
  s' = {m \in s : m.to # p} /\ UNCHANGED <<f, b>>
  b' = [m \in DOMAIN b \ {Msg("a", p, 0)} |-> b[m]] /\ UNCHANGED <<f, s>>
  s' = DOMAIN b /\ b' = SetToBag(s) /\ f' = f
  \E m \in DOMAIN b : m.tag = "a" /\ m.to = p /\ b' = [b EXCEPT ![m] = 0] /\ UNCHANGED <<f, s>>
  IF f[p].on THEN UNCHANGED <<f, s, b>> ELSE b' = b (-) SetToBag({Msg("b", p, 0)}) /\ UNCHANGED <<f, s>>`;

const INVARIANTS = choices`
  f \in [P -> [n : 0..1, on : BOOLEAN]]
  s \subseteq [tag : {"a", "b"}, to : P, n : 0..1]
  \A m \in DOMAIN b : m.tag = "a" => b[m] = 1
  \A p \in P : f[p].on \/ \E m \in s : m.to = p`;

const STEPS = choices`
  DOMAIN f' = DOMAIN f
  UNCHANGED s \/ UNCHANGED b
  \E p \in P : f' = [f EXCEPT ![p] = f'[p]]
  UNCHANGED s \/ \E m \in s : s' = s \ {m}
  \A m \in DOMAIN b : m.tag = "b" => m \in DOMAIN b'`;

function caseOf(
  actions: readonly (readonly [string, string])[],
  invariant: string,
  step: string,
  start: number,
): TlaCase {
  const text = String.raw`CONSTANTS P, Extra VARIABLES t, f, s, b
Msg(tag, to, n) == [tag |-> tag, to |-> to, n |-> n]
Init == t = ${start} /\ f = [p \in P |-> [n |-> 0, on |-> FALSE]] /\ s = [tag : {"a", "b"}, to : P, n : {0}] /\ b = SetToBag(s)
Wait == t < 90 /\ t' = t + 1 /\ f' = [p \in P |-> [f[p] EXCEPT !.n = 1 - @]] /\ s' = s /\ b' = SetToBag(IF t % 2 = 0 THEN {} ELSE s)
Next == Wait ${actions.map(([guard, change]) => String.raw`\/ (\E p \in P : t \in 90..92 /\ (${guard}) /\ (${change}) /\ t' = t + 1)`).join(" ")}
Inv == ${invariant}
Step == t < 90 \/ ${step}
Steps == [][Step]_t
Always == t >= 0
Alike == Permutations(P)`;
  // Always holds, and so keeps the search going to its end.
  return { text, config: "CONSTANTS P = {p1, p2, p3} Extra = Extra INVARIANT Inv Always PROPERTY Steps" };
}

function plainSearch(one: TlaCase): { generated: number; distinct: number; violated: string[] } {
  const files = filesOf(one);
  const program = programOf(files["M.tla"]!, files["M.cfg"]);
  const [holds, allows] = ["Inv", "Step"].map((text) =>
    program.evaluator(program.expression({ file: "", text })),
  );
  const seen = new Map<string, VariableValues>();
  const violated = new Set<string>();
  let generated = 0;
  const reach = (from: VariableValues | null) => (built: Frame) => {
    const state = valuesIn(program, built);
    generated++;
    seen.set(state.map(textOf).join(), state);
    if (!holds!(state, null)) violated.add("Inv");
    if (from !== null && !allows!(from, state)) violated.add("Steps");
    return false;
  };
  program.compiler.solver(program.init!, [], "initial")(null, [], reach(null));
  for (const state of seen.values())
    program.compiler.solver(program.next!, [], "next")(Frame.of(state), [], reach(state));
  return { generated, distinct: seen.size, violated: [...violated].sort() };
}

function search(one: TlaCase, cut: boolean): ReturnType<typeof plainSearch> {
  const model = modelOf(one, cut);
  const { generated, distinct, violations } = explore(
    model,
    { deadlock: false, keepGoing: true },
    memoryFor(model),
  );
  return { generated, distinct, violated: violations.map(({ property }) => String(property)).sort() };
}

test("random specs have the same results with split and whole variables", { tags: "costly" }, async () => {
  const actions = fc.array(fc.tuple(GUARDS, CHANGES), { minLength: 2, maxLength: 3 });
  const agrees = fc.property(
    actions,
    INVARIANTS,
    STEPS,
    fc.constantFrom(0, 88),
    (chosen, invariant, step, start) => {
      const one = caseOf(chosen, invariant, step, start);
      expect(search(one, true)).toEqual(plainSearch(one));
      const symmetric = { ...one, config: `${one.config} SYMMETRY Alike` };
      expect(search(symmetric, true)).toEqual(search(symmetric, false));
    },
  );
  await fc.assert(agrees, {
    seed: 28,
    numRuns: Number(process.env.TLA_RANDOM_SPECS ?? 4),
    endOnFailure: true,
  });
});
