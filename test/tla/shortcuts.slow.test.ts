/** The shortcuts of a TLA+ search change no result: direct encoding, plain and omitted audits, lazy sets and reused joins. */
import * as fc from "fast-check";
import { List } from "immutable";
import { describe, expect, test } from "vitest";
import { Codec } from "../../src/engine/parts/codec.ts";
import { AsymmetryError } from "../../src/spec/errors.ts";
import { commutes } from "../../src/tla/library/any-order.ts";
import { Encoder } from "../../src/tla/split/encoder.ts";
import { PartLayout } from "../../src/tla/split/layout.ts";
import { ValueStore } from "../../src/tla/split/stored.ts";
import { termsIn } from "../../src/tla/terms/term.ts";
import { fromEntries } from "../../src/tla/values/functions.ts";
import { same, setOf } from "../../src/tla/values/order.ts";
import { textOf } from "../../src/tla/values/text.ts";
import { type TlaValue, tupleOf } from "../../src/tla/values/value.ts";
import { modelOf as declared, explore } from "../support/engine.ts";
import type { TlaCase } from "./models.ts";
import { modelOf, programOf } from "./support.ts";

const { raw } = String;

/** Searches without the cross-check, which would find in a small model what a shortcut has missed. */
function searched(one: TlaCase) {
  const { generated, distinct, violations } = explore(modelOf(one), {
    deadlock: false,
    crossCheck: false,
  });
  return { generated, distinct, violated: violations.map(({ trace }) => trace.length - 1) };
}

describe("the direct encoding", () => {
  // The second symmetry set is so large that some indexes need two bytes.
  const workers = Array.from({ length: 130 }, (_, n) => `w${n}`);
  const program = programOf(
    raw`---- MODULE M ----
EXTENDS TLC
CONSTANTS N, W, Nil
VARIABLE v
Init == v = [kind |-> "ask", to |-> "é"]
Next == UNCHANGED v
Swaps(S) == LET a == CHOOSE a \in S : TRUE IN {a :> b @@ b :> a : b \in S}
Sym == Swaps(N) \cup Swaps(W)
====`,
    `INIT Init NEXT Next SYMMETRY Sym CONSTANTS N = {n1, n2, n3} W = {${workers}} Nil = Nil`,
  );
  const { names, orbits, variables } = program;
  let layout!: PartLayout;
  declared((m) => {
    const sets = orbits.map((orbit, at) => m.namedIds(`set${at}`, orbit.map(textOf), false));
    const example = tupleOf([0]);
    const shape = { kind: "keyed", example, children: [{ kind: "whole" }] } as const;
    layout = new PartLayout(m, new ValueStore(names, orbits, sets), new Map([[variables[0], shape]]));
  });
  const { store } = layout;
  const encoder = new Encoder(layout);
  const codec = new Codec(store.sets);
  const bytesOf = (stored: unknown): string => Buffer.from(codec.encode(stored)).toString("latin1");

  const modelValues = fc
    .constantFrom("n1", "n2", "n3", "w0", "w127", "w128", "w129", "Nil")
    .map((name) => names.modelValue(name));
  const strings = fc
    .oneof(
      fc.constantFrom("ask", "é", "", "\ud83d", "\ufeff", "x".repeat(200)),
      fc.string({ unit: "binary" }),
    )
    .map((text) => names.string(text));
  const integers = fc.oneof(fc.integer({ min: -70, max: 70 }), fc.integer());
  const some = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 });
  const functionOf = (entries: [TlaValue, TlaValue][]): TlaValue =>
    fromEntries(entries.filter(([key], at) => entries.findIndex(([other]) => same(key, other)) === at));

  /** A type is a generator of values that can be compared with each other. A model value belongs to every type. */
  const { type } = fc.letrec<{ type: fc.Arbitrary<TlaValue> }>((tie) => ({
    type: fc
      .oneof(
        { maxDepth: 3 },
        fc.constantFrom<fc.Arbitrary<TlaValue>>(modelValues, strings, integers, fc.boolean()),
        tie("type").map((member) => some(member).map((members) => setOf([...members]))),
        tie("type").map((item) => some(item).map(tupleOf)),
        fc.tuple(tie("type"), tie("type")).map(([key, item]) => some(fc.tuple(key, item)).map(functionOf)),
        fc.tuple(tie("type"), tie("type")).map(([kind, to]) =>
          fc.tuple(kind, to).map(([first, second]) =>
            functionOf([
              [names.string("kind"), first],
              [names.string("to"), second],
            ]),
          ),
        ),
      )
      .map((values) => fc.oneof({ arbitrary: values, weight: 4 }, { arbitrary: modelValues, weight: 1 })),
  }));
  const values = type.chain((one) => one);

  test("has the codec's bytes of the stored form, and decodes to the same value", async () => {
    expect(orbits.map(({ length }) => length).sort((a, b) => a - b)).toEqual([3, 130]);
    await fc.assert(
      fc.property(values, (value) => {
        const bytes = bytesOf(store.encode(value));
        expect(encoder.encode(value)).toBe(bytes);
        const decoded = encoder.decode(bytes, layout.parts[0].slot) as TlaValue;
        expect(same(decoded, value)).toBe(true);
        // A decoded value caches its encoding, and a step reuses that encoding inside a new value.
        expect(encoder.encode(tupleOf([decoded]))).toBe(bytesOf(store.encode(tupleOf([value]))));
      }),
      { seed: 1, numRuns: 500 },
    );
  });

  test("does so for the list in the fallback cell", async () => {
    await fc.assert(
      fc.property(fc.array(fc.option(values), { minLength: 1, maxLength: 3 }), (all) => {
        const bytes = bytesOf(List(all.map((one) => (one === null ? null : store.encode(one)))));
        expect(encoder.encode(List(all))).toBe(bytes);
        const decoded = encoder.decode(bytes, layout.fallbacks!.kind.firstSlot) as List<TlaValue | null>;
        const described = (one: TlaValue | null) => (one === null ? null : textOf(one));
        expect(decoded.toArray().map(described)).toEqual(all.map(described));
      }),
      { seed: 2, numRuns: 200 },
    );
  });
});

describe("an expression that lists symmetric values", () => {
  /** Three counters go from 0 to 2. The action Use evaluates the expression once the counters have the values 1 and 2. */
  const using = (expression: string): TlaCase => ({
    text: raw`, TLC, BagsExt, FiniteSetsExt, SequencesExt, Functions
CONSTANT N
VARIABLES x, out
Rows == {[node |-> n, count |-> x[n], all |-> x] : n \in N}
Init == x = [n \in N |-> 0] /\ out = <<>>
Up == out = <<>> /\ \E n \in N : x[n] < 2 /\ x' = [x EXCEPT ![n] = @ + 1] /\ UNCHANGED out
Use == out = <<>> /\ {1, 2} \subseteq Range(x) /\ out' = <<${expression}>> /\ UNCHANGED x
Next == Up \/ Use
Sym == Permutations(N)`,
    config: "CONSTANT N = {n1, n2, n3} SYMMETRY Sym",
  });

  test.each([
    raw`(CHOOSE r \in Rows : r.count > 0).count`,
    raw`LET c == CHOOSE r \in Rows : r.count > 0 IN c.all[c.node]`,
    raw`LET c == CHOOSE r \in Rows : r.count > 0 IN c.all[LET Key(i) == c.node IN Key(1)]`,
    raw`(CHOOSE r \in Rows : TRUE).all[CHOOSE n \in N : x[n] > 0]`,
    raw`FoldSet(LAMBDA n, sum : x[n] - sum, 0, N)`,
    raw`FoldSet(LAMBDA n, sum : -sum + x[n], 0, N)`,
    raw`FoldSet(LAMBDA n, sum : IF x[n] = 1 THEN sum + 1 ELSE sum * 2, 1, N)`,
    raw`FoldSet(LAMBDA n, sum : LET isFirst == sum = 0 IN IF isFirst THEN sum + x[n] ELSE sum, 0, N)`,
    raw`FoldSet(LAMBDA n, set : (set \cup {x[n]}) \ {x[n] - 1}, {}, N)`,
    raw`FoldBag(LAMBDA sum, n : sum + x[CHOOSE k \in N : k # n], 0, SetToBag(N))`,
    raw`x[SetToSeq(N)[1]]`,
  ])("is found to be asymmetric: %s", (expression) => {
    expect(() => searched(using(expression))).toThrow(AsymmetryError);
  });

  // The counters form 10 multisets, in which 20 counters are below 2. Use adds a state to {0, 1, 2}, {1, 1, 2}, {1, 2, 2}.
  test.each([
    raw`(CHOOSE r \in Rows : \A other \in Rows : r.count >= other.count).count`,
    raw`LET c == CHOOSE r \in Rows : TRUE IN c.all`,
    raw`x[CHOOSE n \in N : \A k \in N : x[n] >= x[k]]`,
    raw`FoldSet(LAMBDA n, set : IF x[n] > 1 THEN set \cup {n} ELSE set, {}, N)`,
    raw`FoldBag(LAMBDA most, n : IF x[n] > most THEN x[n] ELSE most, 0, SetToBag(N))`,
  ])("keeps the symmetry: %s", (expression) => {
    expect(searched(using(expression))).toEqual({ generated: 1 + 20 + 3, distinct: 10 + 3, violated: [] });
  });
});

describe("an asymmetry that depends on a part which the formula has not read", () => {
  // Both formulas read y for one node only. They are symmetric until the y of some node is 2.
  describe.each([
    ["a CHOOSE", raw`y[CHOOSE n \in N : x[n] = 0] < 2`],
    ["a named member", "y[Boss] < 2"],
  ])("through %s", (_, formula) => {
    test.each([
      ["an invariant", "INVARIANT Low", "FALSE"],
      ["a constraint", "CONSTRAINT Low", "FALSE"],
      ["an action constraint", "ACTION_CONSTRAINT StaysLow", "FALSE"],
      ["an action property", "PROPERTY AlwaysLow", "FALSE"],
      ["a guard", "", "~Low"],
    ])("is found in %s", (_, config, guard) => {
      const text = raw`, TLC
CONSTANTS N, Boss
VARIABLES x, y
Low == ${formula}
StaysLow == Low'
AlwaysLow == [][Low']_<<x, y>>
Init == x = [n \in N |-> 0] /\ y = x
Next == \/ \E n \in N : y[n] < 2 /\ y' = [y EXCEPT ![n] = @ + 1] /\ UNCHANGED x
        \/ ${guard} /\ y' = x /\ UNCHANGED x
Sym == Permutations(N)`;
      const one = { text, config: `CONSTANTS N = {n1, n2, n3, n4} Boss = n2 SYMMETRY Sym ${config}` };
      expect(() => searched(one)).toThrow(AsymmetryError);
    });
  });
});

test.each([
  ["the argument of a lazy constant", raw`votes \in Quorums`],
  ["a LET in a lazy constant", raw`votes \in WithChosen`],
  ["TLCModelValue", raw`TLCModelValue("n" \o ToString(Cardinality(votes))) \in votes`],
])("an asymmetry is found in %s", (_, guard) => {
  const text = raw`, TLC, TLCExt
CONSTANT N
VARIABLES votes, done
QuorumsWith(leader) == {S \in SUBSET N : leader \in S}
Quorums == QuorumsWith(CHOOSE n \in N : TRUE)
WithChosen == LET leader == CHOOSE n \in N : TRUE IN {S \in SUBSET N : leader \in S}
Init == votes = {} /\ done = FALSE
Next == \/ \E n \in N : votes' = votes \cup {n} /\ UNCHANGED done
        \/ ${guard} /\ done' = TRUE /\ UNCHANGED votes
Sym == Permutations(N)`;
  expect(() => searched({ text, config: "CONSTANT N = {n1, n2, n3} SYMMETRY Sym" })).toThrow(AsymmetryError);
});

test.each([
  ["a power set", raw`SUBSET {Boss}`],
  ["a filter", raw`{S \in SUBSET N : Leader(S) \in S}`],
])("an asymmetry is found in %s that an operator returns for every argument", (_, quorums) => {
  const text = raw`, TLC
CONSTANTS N, Boss
VARIABLE votes
Leader(config) == Boss
Quorums(epoch) == ${quorums}
ASSUME {Boss} \in Quorums(1)
Init == votes = {}
Next == \E n \in N : votes' = {n}
Inv == votes = {} \/ votes \in Quorums(2)
Sym == Permutations(N)`;
  for (const boss of ["n1", "n2", "n3"]) {
    const config = `CONSTANTS N = {n1, n2, n3} Boss = ${boss} SYMMETRY Sym INVARIANT Inv`;
    expect(() => searched({ text, config })).toThrow(AsymmetryError);
  }
});

test("an asymmetry is found in ToTrace of states that have the same position", () => {
  const text = raw`, TLC, TLCExt
CONSTANTS N, None
VARIABLE x
Init == x = None
Next == x' \in N
Inv == ToTrace([state |-> {<<1, n>> : n \in N \cup {x}}])[2] # x
Sym == Permutations(N)`;
  const config = "CONSTANTS N = {n1, n2, n3} None = None SYMMETRY Sym INVARIANT Inv";
  expect(() => searched({ text, config })).toThrow(AsymmetryError);
});

test("an asymmetry is found in the domain of a constant function", () => {
  const text = raw`, TLC
CONSTANTS N, Boss, None
VARIABLE x
F[S \in {T \in SUBSET N : Boss \in T}] == IF Cardinality(S) > 5 THEN F[S] ELSE 1
Init == x = None
Next == x' \in N
Inv == x # None => (F @@ [S \in {{x}} |-> 7])[{x}] = 7
Sym == Permutations(N)`;
  for (const boss of ["n1", "n2", "n3"]) {
    const config = `CONSTANTS N = {n1, n2, n3} Boss = ${boss} None = None SYMMETRY Sym INVARIANT Inv`;
    expect(() => searched({ text, config })).toThrow(AsymmetryError);
  }
});

describe("a symmetry with more than 720 permutations", () => {
  /** The nodes join a queue in any order. */
  const queueing = (count: number, invariant: string): TlaCase => ({
    text: raw`, TLC, SequencesExt
CONSTANT N
VARIABLE queue
Init == queue = <<>>
Next == \E n \in N \ ToSet(queue) : queue' = Append(queue, n)
Inv == ${invariant}
Sym == {(p :> q) @@ (q :> p) : p, q \in N}`,
    config: `CONSTANT N = {${Array.from({ length: count }, (_, n) => `n${n}`)}} SYMMETRY Sym INVARIANT Inv`,
  });

  test("is refused if only one of them shows an asymmetry", () => {
    expect(() => searched(queueing(7, "queue # SetToSeq(N)"))).toThrow(/Inv is not symmetric/);
  });

  test("is refused if a formula needs the test, and they are too many to try", () => {
    expect(() => searched(queueing(8, "queue # SetToSeq(N)"))).toThrow(/too many permutations to test Inv/);
  });

  test("is applied if no formula needs the test", () => {
    expect(searched(queueing(8, "Len(queue) < 9"))).toEqual({ generated: 37, distinct: 9, violated: [] });
  });
});

test("a fold whose lambda writes a register depends on the order", () => {
  const commutesWith = (item: string): boolean => {
    const text = raw`---- MODULE M ----
EXTENDS Integers, FiniteSetsExt, TLC
VARIABLE x
Init == x = 0
Next == x' = FoldSet(LAMBDA n, sum : sum + ${item}, 0, {x})
====`;
    const terms = [...termsIn(...programOf(text, "INIT Init NEXT Next").formulas)];
    return commutes(terms.find((term) => term.kind === "lambda")!, 1);
  };
  expect([commutesWith("n"), commutesWith("(IF TLCSet(1, n) THEN n ELSE 0)")]).toEqual([true, false]);
});

test("an invariant whose pieces are symmetric only together keeps its trace", () => {
  // The violation comes after the sample has ended. Otherwise the invariant would not be divided into pieces.
  const text = raw`, TLC
CONSTANT N
VARIABLES term, y, z, t, c
Leader == CHOOSE k \in N : \A j \in N : term[k] >= term[j]
Init == term = [n \in N |-> 0] /\ y = term /\ z = term /\ t = 0 /\ c = 0
Next == \/ t < 84 /\ t' = t + 1 /\ UNCHANGED <<term, c>> /\ \E n \in N :
           \/ y' = [y EXCEPT ![n] = (@ + 1) % 4] /\ z' = z
           \/ z' = [z EXCEPT ![n] = (@ + 1) % 4] /\ y' = y
        \/ t > 80 /\ {<<y[n], z[n]>> : n \in N} = {<<2, 1>>, <<3, 0>>} /\ c' = 1 /\ UNCHANGED <<term, y, z, t>>
Inv == \A n \in N : (n = Leader => c < 1) /\ y[n] < 5 /\ z[n] < 5
Sym == Permutations(N)`;
  // The four counters add up to t modulo 4, so the last step is first enabled at t = 82.
  expect(searched({ text, config: "CONSTANT N = {n1, n2} SYMMETRY Sym INVARIANT Inv" }).violated).toEqual([
    83,
  ]);
});

describe("a set of more than 256 members that is generated lazily", () => {
  // The variable t is 0. It keeps the sets from being constants, which are listed.
  const stepping = (action: string, invariant = "TRUE"): TlaCase => ({
    text: raw`, FiniteSetsExt
VARIABLES t, v
Init == t = 0 /\ v = 0
Next == t = 0 /\ t' = 1 /\ ${action}
Inv == t = 0 => ${invariant}`,
    config: "INVARIANT Inv",
  });

  test.each([
    [raw`\E S \in SUBSET (t..8), b \in {0, 1} : v' = SumSet(S) + b`, 2 ** 9 * 2, 38],
    [raw`\E f \in [t..5 -> 0..2] : v' = f[0] + f[5]`, 3 ** 6, 5],
    [raw`\E <<a, b>> \in (t..20) \X (t..20) : v' = a - b`, 21 * 21, 41],
    [raw`\E r \in [a : t..20, b : t..20, c : {}] : v' = r.a`, 0, 0],
  ])("gives each successor once: %s", (action, steps, states) => {
    expect(searched(stepping(action))).toEqual({ generated: 1 + steps, distinct: 1 + states, violated: [] });
  });

  test.each([
    raw`(CHOOSE S \in {T \in SUBSET (t..9) : SumSet(T) = 10} : TRUE) = {1, 9}`,
    raw`(CHOOSE f \in {g \in [1..6 -> t..2] : g[1] + g[6] = 3} : TRUE) = <<1, 0, 0, 0, 0, 2>>`,
    raw`Cardinality({<<S, b>> : S \in SUBSET (t..8), b \in BOOLEAN}) = 1024`,
    // The quantifier must stop at {4}, before the division by 0 at {5}.
    raw`\E S \in SUBSET (t..8) : 1 \div (5 - SumSet(S)) = 1`,
  ])("is complete and in order: %s", (claim) => {
    expect(searched(stepping("v' = v", claim))).toEqual({ generated: 2, distinct: 2, violated: [] });
  });
});

describe("a split variable that gets another shape late", () => {
  // The sample ends before step 82, so the set of messages is split into buckets.
  const late = (value: string): TlaCase => ({
    text: raw`, TLC
CONSTANT N
VARIABLES t, v
Messages(n) == {[kind |-> kind, from |-> n, to |-> k] : k \in N, kind \in {"ask", "yes"}}
Init == t = 0 /\ v = {}
Next == t < 84 /\ t' = t + 1 /\ \E n \in N : v' = IF t = 82 THEN ${value} ELSE Messages(n)
Inv == t \in {0, 83} \/ \E n \in N : v = Messages(n)
Sym == Permutations(N)`,
    config: "CONSTANT N = {n1, n2} SYMMETRY Sym INVARIANT Inv",
  });

  // Each level has one state up to symmetry, and two steps lead to it.
  test.each([raw`<<n, "é" \o ToString(t), -2147483647, {n}>>`, "(n :> FALSE)"])(
    "is stored exactly: %s",
    (value) => {
      expect(searched(late(value))).toEqual({ generated: 1 + 2 * 84, distinct: 85, violated: [] });
    },
  );
});

describe.each([
  ["the engine", "TRUE"],
  ["the ordered search", 'TLCGet("distinct") > 0'],
])("in %s, a chain of nested values", (_, guard) => {
  const failuresOf = (steps: number, levels: number) => {
    const text = raw`, TLC, SequencesExt
VARIABLES t, v
Init == t = 0 /\ v = {}
Next == ${guard} /\ t < ${steps} /\ t' = t + 1 /\ v' = FoldLeft(LAMBDA inner, n : {inner}, v, [n \in 1..${levels} |-> n])
Inv == t < ${steps}`;
    const { violations } = explore(modelOf({ text, config: "INVARIANT Inv" }, false));
    return violations.map(({ kind, trace, message }) => [kind, trace.length - 1, message]);
  };

  test("may be 1,000 levels deep", () => {
    expect(failuresOf(1, 999)).toEqual([["invariant", 1, expect.any(String)]]);
  });

  test.each([
    [1, 1000, 0],
    [40, 750, 1],
  ])("fails the action that makes it deeper (%i steps of %i levels)", (steps, levels, length) => {
    expect(failuresOf(steps, levels)).toEqual([
      ["action-error", length, expect.stringContaining("nested more than 1000 levels deep")],
    ]);
  });
});

test("a split set with incomparable members still fails after it has been printed", () => {
  // Members in different buckets are first compared when the invariant joins the buckets.
  const text = raw`VARIABLES t, v
Messages(weight) == {[weight |-> weight, kind |-> kind, to |-> to] : kind \in {"ask", "yes"}, to \in 1..3}
Init == t = 0 /\ v = {}
Next == /\ t < 84 /\ t' = t + 1
        /\ v' = CASE t < 82 -> Messages(t % 4)
                  [] t = 82 -> {[weight |-> 1, kind |-> "ask", to |-> 1]}
                  [] OTHER -> v \cup {[weight |-> "none", kind |-> "yes", to |-> 1]}
Inv == Cardinality(v) < 99`;
  const { violations } = explore(modelOf({ text, config: "INVARIANT Inv" }));
  expect(violations.map(({ kind, trace }) => [kind, trace.length - 1])).toEqual([["property-error", 84]]);
});

test("each configuration gets its own quorums, among more configurations than the cache of power sets holds", () => {
  const text = raw`, FiniteSets
VARIABLES config, quorum
Quorums(S) == {Q \in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}
Init == config \in SUBSET (1..7) /\ quorum = {}
Next == quorum' \in Quorums(config) /\ UNCHANGED config`;
  // The number of majorities among 0 to 7 members, and of configurations with that many members.
  const majorities = [0, 1, 1, 4, 5, 16, 22, 64];
  const configurations = [1, 7, 21, 35, 35, 21, 7, 1];
  const distinct = configurations.reduce((sum, count, size) => sum + count * (1 + majorities[size]), 0);
  expect(searched({ text, config: "" }).distinct).toBe(distinct);
});
