/** Warnings about likely mistakes. */
import { expect, test } from "vitest";
import { pluscalRemark } from "../../src/tla/pluscal.ts";
import { specOfTla } from "../../src/tla/spec.ts";
import { explore } from "../support/engine.ts";
import { errorOf } from "./support.ts";

const DOOR = "VARIABLES a, b\nLimit == 1";

function modelOf(text: string, config: string) {
  const modules = Object.entries({ M: `VARIABLE x\n${text}`, Door: DOOR }).map(([name, body]) => ({
    file: `${name}.tla`,
    text: `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`,
  }));
  const spec = specOfTla({ modules, config: { file: "M.cfg", text: config } });
  return spec.instantiate(spec.resolve({}));
}

const TOGGLE = "Init == x = 0\nNext == x' = 1 - x";
const CHECK = "INIT Init NEXT Next INVARIANT Inv";

test("a state predicate under PROPERTY is reported for the initial states, with a warning", () => {
  const model = modelOf(
    `${TOGGLE}\nZero == x = 0\nLow == [](x < 2)`,
    "INIT Init NEXT Next PROPERTY Zero Low",
  );
  expect(explore(model).properties.map(({ isInitial }) => isInitial)).toEqual([true, undefined]);
  expect(model.frontEnd!.unused.map(({ name }) => name)).toEqual(["Zero"]);
});

test.each([
  ["Inv == 1 < 2", "Inv mentions no variable"],
  ["Limit == 2\nINSTANCE Door WITH a <- x, b <- x\nInv == x < Limit", "Limit is defined twice"],
])("%j has a warning", (text, message) => {
  const { unused } = modelOf(`${TOGGLE}\n${text}`, CHECK).frontEnd!;
  expect(unused.map((remark) => remark.message.split(",")[0])).toEqual([message]);
});

test.each([
  ["x' = [x EXCEPT !.cuont = 1]", ["EXCEPT"]],
  ["x' = [x EXCEPT !.count = 1] /\\ UNCHANGED x", ["UNCHANGED"]],
  ["x' = [x EXCEPT !.count = 1]", []],
  ["x' = IF x.count = 7 THEN [x EXCEPT !.cuont = 1] ELSE x", []],
])("the search of %s warns of %j", (next, kinds) => {
  const model = modelOf(`Init == x = [count |-> 0]\nNext == ${next}`, "INIT Init NEXT Next");
  for (const audit of [false, "full"] as const) {
    const { specWarnings } = explore(model, { audit, deadlock: false });
    expect(specWarnings.map(({ message, location }) => [message.split(" ")[1], location!.line])).toEqual(
      kinds.map((kind) => [kind, 5]),
    );
  }
});

const RECORD = "Init == x = [count |-> 0]\nNext == x' = [count |-> 1]";
const MISS = "[x EXCEPT !.cuont = 1]";
const FIXED = "[[count |-> 0] EXCEPT !.cuont = 1]";

test.each([
  ["Init", `Start == x = ${FIXED}`, "INIT Start NEXT Next"],
  ["a constant", `Inv == x.count >= ${FIXED}.count`, CHECK],
  ["an assumption", `ASSUME ${FIXED}.count = 0`, "INIT Init NEXT Next"],
  ["an invariant", `Inv == x.count = 1 => ${MISS} = x`, CHECK],
  ["a constraint", `Low == ${MISS}.count < 2`, "INIT Init NEXT Next CONSTRAINT Low"],
  ["a step property", `P == [][${MISS} # x']_x`, "INIT Init NEXT Next PROPERTY P"],
  ["a temporal property", `P == <>(${MISS} = x)`, "INIT Init NEXT Next PROPERTY P"],
])("an EXCEPT of a missing field in %s has one warning", (_, text, config) => {
  const { specWarnings } = explore(modelOf(`${RECORD}\n${text}`, config));
  expect(specWarnings.map(({ name, location }) => [name, location!.line])).toEqual([["EXCEPT", 6]]);
});

test("an EXCEPT that an invariant never evaluates has no warning", () => {
  const model = modelOf(`${RECORD}\nInv == x.count = 7 => ${MISS} = ${FIXED}`, CHECK);
  expect(explore(model).specWarnings).toEqual([]);
});

test.each([
  ["{a}", ["SYMMETRY Alike saves no states for the set {a}"]],
  ["{a, b}", []],
])("a symmetry set %s has the warnings %j", (set, messages) => {
  const text = `${TOGGLE}\nINSTANCE TLC\nCONSTANTS S, T\nAlike == Permutations(S) \\cup Permutations(T)`;
  const { unused } = modelOf(text, `INIT Init NEXT Next SYMMETRY Alike CONSTANTS S = ${set} T = {c, d}`)
    .frontEnd!;
  expect(unused.map(({ message }) => message.split(",")[0])).toEqual(messages);
});

test.each([
  ["x = 1 ~> x = 1", "is a tautology"],
  ["[](x = 1) => <>(x = 1)", "is a tautology"],
  ["<>(x = 1) \\/ ~<>(x = 1)", "is a tautology"],
  ["WF_x(Next)", "follows directly from the fairness of the SPECIFICATION"],
  ["x = 0 ~> x = 1", undefined],
  ["<>(x = 1) => [](x = 1)", undefined],
  ["WF_x(x' = 1)", undefined],
  ["[](x < 2) /\\ WF_x(Next)", undefined],
])("the property %s: %s", (formula, reason) => {
  const text = `${TOGGLE}\nSpec == Init /\\ [][Next]_x /\\ WF_x(Next)\nP == ${formula}`;
  const [remark] = modelOf(text, "SPECIFICATION Spec PROPERTY P").frontEnd!.unused;
  expect(remark?.message.replace(/^PROPERTY P (.*), so.*/, "$1")).toBe(reason);
});

test.each([
  ["<>(x = 1)", "INIT Init NEXT Next", "INIT and NEXT have no fairness"],
  ["<>(x = 1)", "SPECIFICATION Spec", "the SPECIFICATION has no fairness"],
  ["<>(x = 1)", "SPECIFICATION Fair", undefined],
  ["<>(x = 0)", "SPECIFICATION Spec", undefined],
  ["[](x = 1 => [](x = 1))", "SPECIFICATION Spec", undefined],
])("%s under %s: %s", (formula, config, cause) => {
  const text = `${TOGGLE}\nSpec == Init /\\ [][Next]_x\nFair == Spec /\\ WF_x(Next)\nP == ${formula}`;
  const [warning] = explore(modelOf(text, `${config} PROPERTY P`)).specWarnings;
  expect(warning?.message.replace(/.*because (.*);.*/, "$1")).toBe(cause);
});

const COUNTERS = String.raw`(* --algorithm Counters {
  variables total = 0, seen = [p \in P |-> [by |-> {}]];
  macro Add(sum, amount) { sum := sum + amount * 2 }
  macro Mark(p) { await seen[p].by = {} }
  macro Unused() { total := 99 }
  fair+ process (Worker \in P) variable mine = CHOOSE n \in 1..3 : n > 1; {
    Work:+ if (mine < 5) seen[self].by := {"a: b"};
    Report: Mark(self); Add(total, mine); goto Done
  } } *)
\* BEGIN TRANSLATION
VARIABLES total, seen, pc, mine
Init == /\ total = 0 /\ seen = [p \in P |-> [by |-> {}]]
        /\ mine = [self \in P |-> CHOOSE n \in 1..3 : n > 1] /\ pc = [self \in P |-> "Work"]
Work(self) == IF mine[self] < 5 THEN seen' = [seen EXCEPT ![self].by = {"a: b"}] ELSE UNCHANGED seen
Report(self) == seen[self].by = {} /\ total' = total + mine[self] * 2 /\ pc' = [pc EXCEPT ![self] = "Done"]
Worker(self) == Work(self) \/ Report(self)
\* END TRANSLATION`;

test.each([
  ["mine < 5", "(mine<5) (* small *)", undefined],
  ["mine < 5", "mine <= 5", "mine <= 5"],
  ["sum + amount", "sum - amount", "-"],
  ["total = 0,", "total = 1 + 1,", "1 + 1"],
  ['"a: b"', '"a: c"', '"a: c"'],
  ["Report:", "Finish:", "Finish"],
])("PlusCal: after %s becomes %s, the translation lacks %s", (before, after, phrase) => {
  const remark = pluscalRemark({ file: "M.tla", text: COUNTERS.replace(before, after) });
  expect(remark?.message.replace(/.*lacks `(.*)`.*/, "$1")).toBe(phrase);
});

const algorithm = (step: number): string => `(* --algorithm A { variable n = 0; { n := ${step} } } *)`;
const translation = (marker: string): string =>
  `\\* BEGIN TRANSLATION ${marker}\nVARIABLE n\nInit == n = 0\nNext == n' = 1\n\\* END TRANSLATION`;

test.each([
  [algorithm(1), "has no translation"],
  [`${algorithm(2)}\n${translation("")}`, "is out of date: it lacks `2`"],
  [
    `${algorithm(1)}\n${translation('(chksum(pcal) = "1" /\\ chksum(tla) = "1")')}`,
    "was edited after it was generated",
  ],
  [`${algorithm(1)}\n${translation("")}`, undefined],
])("PlusCal: %j %s", (body, problem) => {
  const remark = pluscalRemark({ file: "M.tla", text: `---- MODULE M ----\n${body}\n====` });
  expect(remark?.message.match(/algorithm (.*);/)?.[1]).toBe(problem);
});

test("a module that has only an algorithm is refused", () => {
  expect(errorOf(() => modelOf(algorithm(1), CHECK))).toMatch(
    /^4:1 The PlusCal algorithm has no translation/,
  );
});
