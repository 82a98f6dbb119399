/** Small models, each about one rule of TLC. recorded/models.json has TLC's result of each. */
const { raw } = String;

export interface TlaCase {
  /** The module M without its first and last line. It extends the standard modules. */
  readonly text: string;
  /** The configuration, besides INIT Init and NEXT Next. */
  readonly config?: string;
  /** The module Inner. */
  readonly inner?: string;
}

export function filesOf({ text, config = "", inner }: TlaCase): Record<string, string> {
  const module = (name: string, body: string): string =>
    `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, FiniteSets, Bags${body.startsWith(",") ? "" : "\n"}${body}\n====\n`;
  return {
    "M.cfg": `INIT Init NEXT Next CHECK_DEADLOCK FALSE\n${config}\n`,
    "M.tla": module("M", text),
    ...(inner === undefined ? {} : { "Inner.tla": module("Inner", inner) }),
  };
}

/** Two counters that begin at 0. */
export function counters(definitions: string, config = ""): TlaCase {
  return { text: `VARIABLES x, y\nInit == x = 0 /\\ y = 0\nUp == x' = (x + 1) % 3\n${definitions}`, config };
}

const COUNTER = raw`CONSTANT Top
VARIABLE c
Limit == Top
Step == c < Limit /\ c' = c + 1
Can == ENABLED Step`;

const VOTING = raw`CONSTANT Node
VARIABLES round, sent
Init == round = [n \in Node |-> 0] /\ sent = {}
Ask(n) == /\ \A k \in Node : round[k] < 2
          /\ Cardinality({m \in sent : m.kind = "ask"}) < 3
          /\ round' = [round EXCEPT ![n] = @ + 1]
          /\ sent' = sent \cup {[kind |-> "ask", from |-> n, to |-> k, round |-> round'[n]] : k \in Node \ {n}}
Answer(n) == \E m \in sent : /\ m.kind = "ask" /\ m.to = n /\ m.round >= round[n]
                             /\ round' = [round EXCEPT ![n] = m.round]
                             /\ sent' = sent \cup {[kind |-> "yes", from |-> n, to |-> m.from]}
Forget == \E m \in {k \in sent : k.kind = "yes"} : sent' = sent \ {m} /\ UNCHANGED round
Next == Forget \/ \E n \in Node : Ask(n) \/ Answer(n)
Typed == /\ round \in [Node -> 0..2]
         /\ sent \subseteq [kind : {"ask"}, from : Node, to : Node, round : 1..2] \cup [kind : {"yes"}, from : Node, to : Node]
         /\ \A m \in sent : m.kind = "yes" => round[m.from] > 0
Silent == ~ \E m \in sent : m.kind = "yes" /\ round[m.from] = 2
Alike == Permutations(Node)`;

/** Keeps its shapes for more steps than a walk of the sample has, and then takes the step `late`. */
function late(init: string, early: string, after: string, invariant = "TRUE"): TlaCase {
  return {
    text: raw`VARIABLES t, v
Init == t = 0 /\ v = ${init}
Next == t < 104 /\ t' = t + 1 /\ IF t < 100 THEN ${early} ELSE UNCHANGED v \/ v' = ${init} \/ ${after}
Inv == ${invariant}`,
    config: "INVARIANT Inv",
  };
}

const TURNING = "v' = [v EXCEPT ![1 + (t % 2)] = t % 3]";
const TAGGED = '[tag |-> IF t % 2 = 0 THEN "a" ELSE "b", n |-> t % 8]';

export const MODELS: Readonly<Record<string, TlaCase>> = {
  "each true disjunct of a guard gives a successor": counters(
    raw`Next == (x >= 0 \/ x >= 1) /\ (\E k \in 1..3 : k > x) /\ Up /\ y' = y`,
  ),
  "a guard after the last assignment counts once": counters(
    raw`Next == Up /\ y' = y /\ (x >= 0 \/ x >= 1) /\ \E k \in 1..3 : k > x`,
  ),
  "a guard under \\A, => and IF multiplies": counters(
    raw`Next == (\A k \in 1..2 : k > 0 => (x >= 0 \/ x >= k)) /\ (IF x = 0 \/ y = 0 THEN TRUE \/ TRUE ELSE TRUE) /\ Up /\ y' = y`,
  ),
  "a constant definition and a negation count once": counters(
    raw`Yes == TRUE \/ TRUE Next == Yes /\ ~ ~ (x >= 0 \/ y >= 0) /\ Up /\ y' = y`,
  ),
  "a function in a guard counts its disjuncts": counters(
    raw`Next == LET f[k \in 0..2] == k = 0 \/ (x >= 0 /\ \E j \in 0..(k - 1) : f[j]) IN f[x] /\ Up /\ y' = y`,
  ),
  "an argument that was computed counts once": counters(
    raw`Op(p) == p = TRUE /\ p /\ Up Next == Op(x >= 0 \/ y >= 0) /\ y' = y`,
  ),
  "a second equation is a test": counters(
    raw`Next == x' \in 0..2 /\ x' \in 1..5 /\ y' \in 0..x' /\ (y' = 1 \/ UNCHANGED y)`,
  ),
  "arguments are passed by name": counters(
    raw`Set(v, e) == v' = e Do(A, B(_)) == A /\ B(y) Grew(v) == v' > v
Next == Do(Set(x, (x + 1) % 4), LAMBDA v : Set(v, IF Grew(x + 1) THEN 1 ELSE 2))`,
  ),
  "a LET follows the next state": counters(
    raw`Next == LET d == x' - x  e == x + 1 IN x' \in 0..2 /\ y' = d + e' * e`,
  ),
  "an action calls itself": counters(
    raw`RECURSIVE To(_) To(k) == k >= 0 /\ (x' = k \/ To(k - 1)) Next == To(3) /\ y' = x`,
  ),
  "subscripts and UNCHANGED of an expression": counters(
    raw`Next == [Up]_x /\ <<y' \in 0..2>>_y /\ UNCHANGED ((x + y) % 2)`,
  ),
  "ENABLED in a guard and as an operator": counters(
    raw`Can(A) == ENABLED A Low == x < 2 /\ Up Next == (Low /\ y' = y) \/ (~Can(Low) /\ x' = 0 /\ y' = 1 - y)
Inv == Can(<<Low>>_x) <=> x < 2`,
    "INVARIANT Inv",
  ),
  "initial states repeat": {
    text: raw`VARIABLES x, y Init == (x \in 1..2 \/ x = 2) /\ y \subseteq 1..x /\ (x > 0 \/ x > 1) Next == UNCHANGED <<x, y>>`,
  },
  "many initial states": {
    text: raw`VARIABLE f Init == f \in [1..7 -> 0..2] \/ f = <<>> Next == f # <<>> /\ f' = [f EXCEPT ![1] = 0]`,
  },
  "a constraint": counters(
    raw`Next == (x' = x + 1 /\ y' = y) \/ (y' = y + 1 /\ x' = x) Small == x < 3 /\ y < 2`,
    "CONSTRAINT Small",
  ),
  "lists end by their column, with tabs": counters(
    "Next == \\/ /\\ Up\n\t   /\\ \\/ y' = 0\n\t      \\/ y' = 1\n\t\\/ UNCHANGED <<x, y>>",
  ),
  "Unicode operators": counters(
    "Next ≜ ∃ k ∈ 0‥2 : ∧ k ≠ x\n                   ∧ x' = k ∧ y' = ⟨[a ↦ k]⟩[1].a",
  ),
  "instances with parameters": {
    ...counters(
      raw`I(v, k) == INSTANCE Inner WITH c <- v, Top <- k Next == (I(x, 2)!Step /\ y' = y) \/ (I(y, 3)!Step /\ x' = x)`,
    ),
    inner: COUNTER,
  },
  "ENABLED within an instance frees its variable": {
    ...counters(raw`I == INSTANCE Inner WITH c <- x + y, Top <- 2 Next == I!Can /\ Up /\ y' = y`),
    inner: COUNTER,
  },
  "a replacement does not reach into an instance": {
    ...counters(
      raw`INSTANCE Inner WITH c <- x, Top <- 2 Five == 5 Next == Step /\ y' \in 0..Limit`,
      "CONSTANT Limit <- Five",
    ),
    inner: COUNTER,
  },
  "a replacement for a module does": {
    ...counters(
      raw`INSTANCE Inner WITH c <- x, Top <- 2 Five == 5 Next == Step /\ y' \in 0..Limit`,
      "CONSTANT Limit <- [Inner] Five",
    ),
    inner: COUNTER,
  },
  "replacements of Nat, of an operator and of CHOOSE": counters(
    raw`CONSTANT F(_) None == CHOOSE v : v \notin Int Few == 0..2 Double(k) == 2 * k Next == x' \in Nat /\ y' \in {F(x), None}`,
    "CONSTANTS Nat <- Few F <- Double None = None",
  ),
  "strings of an extended module come first": {
    text: raw`, Inner VARIABLE x Init == x \in 1..Len(CHOOSE w \in {"outer", Word} : TRUE) Next == x' = x`,
    inner: 'Word == "ins"',
  },
  "a set of messages": { text: VOTING, config: "CONSTANT Node = {a, b, c} INVARIANT Typed" },
  "a set of messages under symmetry": {
    text: VOTING,
    config: "CONSTANT Node = {a, b, c} INVARIANT Typed SYMMETRY Alike",
  },
  "a set of messages violates an invariant": {
    text: VOTING,
    config: "CONSTANT Node = {1, 2, 3} INVARIANT Typed Silent",
  },
  "keys that are pairs of symmetric values, and others": {
    text: raw`CONSTANTS Node, Hub VARIABLES link, at
Init == link = [p \in {q \in Node \X Node : q[1] # q[2]} |-> 0] /\ at = [n \in Node \cup {Hub} |-> Hub]
Next == \E p \in DOMAIN link : at[p[1]] = Hub /\ link' = [link EXCEPT ![p] = 1] /\ at' = [at EXCEPT ![p[1]] = p[2], ![Hub] = p[1]]
Alike == Permutations(Node)`,
    config: "CONSTANTS Node = {a, b, c} Hub = Hub SYMMETRY Alike",
  },
  "a function gets other keys late": late(
    "<<0, 0>>",
    TURNING,
    raw`v' = Append(v, 0) \/ v' = [v EXCEPT ![3] = 1] \/ v' = <<>>`,
  ),
  "an invariant sees only the domain of such a function": late(
    "<<0, 0>>",
    TURNING,
    "v' = Append(v, 0)",
    "DOMAIN v = 1..2",
  ),
  "a set gets other members late": late(
    "{}",
    raw`v' = v \cup {${TAGGED}}`,
    raw`v' = v \cup {[tag |-> "c", n |-> t]} \/ \E m \in v : m.tag = "c" /\ v' = v \ {m}`,
  ),
  "a bag gets a count of 0 late": late(
    "EmptyBag",
    `v' = v (+) SetToBag({${TAGGED}})`,
    raw`v' = (${TAGGED} :> 0) @@ v \/ v' = v (-) SetToBag({${TAGGED}})`,
  ),
  "a composed action that leaves a variable open, which the step has assigned before": counters(
    raw`Step == x' = (x + y) % 6 Next == y' = (y + 1) % 3 /\ (Step \cdot Step) Even == x % 2 = 0`,
    "INVARIANT Even",
  ),
  "a composed action": counters(raw`Step == x' = (x + 1) % 6 /\ y' = y Next == Step \cdot Step`),
  "a constraint guards the next one": counters(
    raw`Next == x' = x + 1 /\ y' = y Low == x < 2 Listed == <<1, 2>>[x + 1] > 0`,
    "CONSTRAINT Low Listed",
  ),
  "a function as an argument is lazy": counters(
    raw`At(f) == f[1] Next == Up /\ y' = At([k \in 0..1 |-> x \div k])`,
  ),
  "a record of infinite sets": counters(
    raw`T == [a |-> Nat, b |-> Seq(Nat)] Next == Up /\ y' = y /\ x \in T.a /\ <<x>> \in T.b`,
  ),
  "the mode of the search, and a register that is never read": counters(
    raw`ASSUME TLCGet("config").mode = "bfs" /\ TLCSet(2, 9) Next == Up /\ y' \in 0..TLCGet("config").worker /\ TLCSet(2, x)`,
  ),
  "a replacement of TLCGet": counters(
    raw`Mine(k) == [worker |-> 3] Next == Up /\ y' \in 0..TLCGet("config").worker`,
    "CONSTANT TLCGet <- Mine",
  ),
  "names in the standard modules come before strings": counters(
    raw`At(q) == CHOOSE k \in DOMAIN q : q[k] = CHOOSE w \in {q[z] : z \in DOMAIN q} : TRUE
Next == x' \in 1..At(<<"c", "b", "a">>) /\ y' \in 1..At(<<"ready", "val", "ok", "d", "out">>)`,
  ),
  "a string of the configuration keeps its backslashes": counters(
    raw`CONSTANT W Next == Up /\ y' \in 1..Len(W)`,
    raw`CONSTANT W = "a\\b"`,
  ),
  "EXCEPT at a model value changes nothing": counters(
    raw`CONSTANT W Next == Up /\ y' = [(1 :> x) EXCEPT ![W] = 7][1]`,
    "CONSTANT W = W",
  ),
  "\\lor is no bullet": counters(
    "Next == Up /\\ y' = y\nInv == \\/ x < 3\n       \\lor y = 1 => x < 2",
    "INVARIANT Inv",
  ),
  "an operator in a guard counts its disjuncts": counters(
    raw`Low(v) == v < 2 \/ v < 3 Both(v) == Low(v) /\ Low(v - 1) Next == Both(x) /\ Up /\ y' = y`,
  ),
  "a violation before the sets get large": counters(
    raw`Next == (x' = x + 1 /\ y' = y /\ \A S \in SUBSET (1..x) : 0 \notin S) \/ (x = 0 /\ x' = x /\ y' = 1) Inv == y = 0`,
    "INVARIANT Inv",
  ),
  "TRUE replaces a constant, and FALSE an action": counters(
    raw`CONSTANT Fast Reset == x' = 7 /\ y' = y Next == Reset \/ (Up /\ y' = IF Fast THEN x ELSE 0)`,
    "CONSTANT Fast <- TRUE Reset <- FALSE",
  ),
  "FALSE replaces an operator, and BOOLEAN and STRING constants": counters(
    raw`CONSTANT Flags, Words Jump(k) == x' = k /\ y' = y
Next == "w" \in Words /\ (Jump(9) \/ \E f \in Flags : Up /\ y' = IF f THEN 1 ELSE 0)`,
    "CONSTANT Jump <- FALSE Flags <- BOOLEAN Words <- STRING",
  ),
  "a RECURSIVE operator takes an operator": counters(
    raw`RECURSIVE Over(_, _, _) Over(F(_, _), k, z) == IF k = 0 THEN z ELSE Over(F, k - 1, F(k, z))
Next == Up /\ y' \in 0..Over(LAMBDA k, z : z + k * x, 2, Over(+, x', 0))`,
  ),
  "a RECURSIVE operator of a LET takes an operator": counters(
    raw`Apply(G(_, _), v) == LET RECURSIVE Turn(_, _)
                         Turn(F(_, _), k) == IF k = 0 THEN F(v, 1) ELSE F(k, Turn(F, k - 1)) % 4
                     IN  Turn(G, v)
Next == Up /\ y' \in 0..Apply(LAMBDA p, q : 3 * p + q + x', x + 1)`,
  ),
  "a RECURSIVE action takes an operator that reads both states": counters(
    raw`RECURSIVE Pick(_, _) Pick(F(_), k) == k >= 0 /\ (y' = F(k) \/ Pick(F, k - 1))
Next == Up /\ Pick(LAMBDA k : k * x + x', 2)`,
  ),
  "the configuration assigns to words that TLA+ reserves": counters(
    raw`Next == Up /\ y' = x`,
    "CONSTANTS INSTANCE = INSTANCE STATE = STATE ACTION = 3 UNION = UNION",
  ),
  "a union asks its written-out operand first": counters(
    raw`Next == Up /\ y' = x - 1
Inv == /\ y \in [id : 0..1] \cup (-1..1)
       /\ <<y>> \in Seq((SUBSET Nat) \cup {-1, 0, 1})
       /\ {"none"} \subseteq Nat \cup {"none"} \cup Seq(Nat)`,
    "INVARIANT Inv",
  ),
  "a value of another kind that is in neither operand": counters(
    raw`Next == Up /\ y' = x Inv == y \in [id : 0..1] \cup {0}`,
    "INVARIANT Inv",
  ),
  "Apalache's assignments and hints are actions": {
    text: raw`, Apalache VARIABLES x, y
Init == x := 0 /\ y := 0
Set(v, e) == v' := e
Next == \/ Skolem(\E k \in Expand(1..2) : x' := (x + k) % 3) /\ Set(y, ApaFoldSet(+, 0, 0..x))
        \/ ConstCardinality(x = 1 \/ y = 0) /\ x' := 0 /\ y' := 0`,
  },
  "a set of variants with contents of different kinds": {
    text: raw`, Variants VARIABLES sent, n
Init == sent = {} /\ n = 0
Next == \/ n < 2 /\ n' = n + 1 /\ sent' = sent \cup {Variant("Ask", [id |-> n])}
        \/ \E m \in VariantFilter("Ask", sent) : sent' = sent \cup {Variant("Ack", m.id)} /\ n' = n
        \/ \E m \in sent : VariantTag(m) = "Ack" /\ sent' = sent \ {m} /\ n' = VariantGetOrElse("Ack", m, 0)`,
  },
  "a variable is left without a value": counters("Next == Up"),
  "a number is compared with a string": counters(raw`Next == x # "a" /\ Up /\ y' = y`),
  "an integer overflows": counters(raw`Next == x' = 1000 * (x + 1) /\ y' = y`),
  "an assertion fails": counters(raw`Next == Assert(x < 2, "too far") /\ Up /\ y' = y`),
};

/** A dscheck.config.ts for the files of a case. `dscheck init` would take seconds to pack dscheck. */
export const CI_CONFIG = `import { defineConfig } from "dscheck";
export default defineConfig({ checks: [{ spec: "M.tla" }] });`;
