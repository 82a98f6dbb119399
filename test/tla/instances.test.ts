/** ENABLED, fairness and \cdot in an instance, with arguments from within and from outside. */
import { expect, test } from "vitest";
import { specOfTla } from "../../src/tla/spec.ts";
import { explore } from "../support/engine.ts";

const DOOR = String.raw`VARIABLES a, b
Apart == a' = a /\ b' = b + 1
Flip == a' = 1 - a
Can(A) == ENABLED A
Within == Can(Apart)
CanClose(A) == ENABLED (A /\ a' = 0)
CloseAndOpen == CanClose(a' = 1)
CanCloseB(A) == ENABLED (A /\ b' = 0)
CanOpenB(A) == CanCloseB(b' = 1 /\ A)
CanSet(v) == ENABLED (v' = 1 /\ a' = 0)
CanApply(F(_)) == ENABLED (F(1) /\ a' = 0)
CanApplyOwn(F(_)) == ENABLED (F(a) /\ a' = 0)
CanReach(n) == ENABLED (a' = n /\ a' = 0)
Fair(A) == WF_<<a, b>>(A)
FairInA(A) == WF_a(A)
Twice == Apart \cdot Apart
FlipTwice == Flip \cdot Flip
Repeat(A) == A \cdot A
RepeatApart == Repeat(Apart)
ThenFlip(A) == A \cdot Flip
RECURSIVE Deep(_, _)
Deep(A, n) == IF n = 0 THEN ENABLED (a' = 0 /\ A) ELSE Deep(A, n - 1)`;

const HALL = String.raw`VARIABLE h
D == INSTANCE Door WITH a <- h, b <- h
Pass(A) == D!CanClose(A)
Add(A) == D!Can(A /\ h' = 0)
Own == D!CanClose(h' = 1)`;

const ROOT = `VARIABLE x
Init == x = 0
Next == x' = 1 - x
Put(v, n) == v' = n
---- MODULE Inner ----
VARIABLE p
Direct == ENABLED (x' = 1 /\\ p' = 0)
Called == ENABLED (Next /\\ p' = x)
Own == ENABLED (Put(p, 1) /\\ p' = 0)
====
I == INSTANCE Inner WITH p <- x
D == INSTANCE Door WITH a <- x, b <- x
H == INSTANCE Hall WITH h <- x
Shifted == INSTANCE Hall WITH h <- x + 1`;

/** Returns the verdict on a formula, or the message that refuses it. */
function answerTo(formula: string, section = "INVARIANT"): string {
  const bodies = { M: `${ROOT}\nClaim == ${formula}`, Door: DOOR, Hall: HALL };
  const modules = Object.entries(bodies).map(([name, body]) => ({
    file: `${name}.tla`,
    text: `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`,
  }));
  const spec = specOfTla({
    modules,
    config: { file: "M.cfg", text: `INIT Init NEXT Next ${section} Claim` },
  });
  try {
    const { properties, violations } = explore(spec.instantiate(spec.resolve({})));
    return violations[0]?.message || properties[0]!.verdict;
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  "~D!Can(D!Apart)",
  "LET A == D!Apart IN ~D!Can(A)",
  "LET Pass(A) == D!Can(A) IN ~Pass(D!Apart)",
  "~D!Can(\\E i \\in {1} : D!Apart)",
  "~ENABLED D!Apart",
  "D!Within",
  "~I!Own",
  "~D!CloseAndOpen",
  "D!CanClose(x' = 0)",
  "D!CanClose(x = 0) <=> x = 0",
  "D!CanClose(x = 1 /\\ Next) <=> x = 1",
  "D!CanCloseB(x' = 1)",
  "~D!CanOpenB(x' = 1)",
  "~D!CanApplyOwn(LAMBDA v : v' = 1)",
  "D!CanReach(x) <=> x = 0",
  "ENABLED (D!FlipTwice /\\ x' = x)",
  "ENABLED (D!Repeat(Next) /\\ x' = x)",
  "~ENABLED D!Repeat(D!Apart)",
])("%s holds", (formula) => {
  expect(answerTo(formula)).toBe("holds");
});

test.each([
  "~D!CanClose(x' = 1)",
  "~D!CanClose(D!Flip /\\ x = 0)",
  "LET A == x' = 1 IN ~D!CanClose(A)",
  "LET Pass(A) == D!CanClose(A) IN \\A i \\in {1} : ~Pass(x' = i)",
  "~D!CanSet(x)",
  "~D!CanApply(LAMBDA n : x' = n)",
  "~H!Pass(x' = 1)",
  "~H!Add(x' = 1)",
  "~H!Own",
  "~I!Direct",
  "~I!Called",
  "~Shifted!Own",
])("%s is refused, because it depends on two next values of one variable", (formula) => {
  expect(answerTo(formula)).toMatch(
    /\. [xh]' occurs in the instantiated module, .* TLA\+ treats these two occurrences as different variables/,
  );
});

test.each([
  ["ENABLED D!Twice", /the INSTANCE does not map b to a variable of its own/],
  ["ENABLED D!RepeatApart", /the INSTANCE does not map b to a variable of its own/],
  ["ENABLED D!ThenFlip(Next)", /the INSTANCE does not map x to a variable of its own/],
  ["~D!Deep(x' = 1, 1)", /passing an action to a RECURSIVE operator/],
])("%s is refused", (formula, message) => {
  expect(answerTo(formula)).toMatch(message);
});

test.each([
  ["D!Fair(D!Apart)", /^holds$/],
  ["D!FairInA(Next) => []<>(x = 1)", /^holds$/],
  ["D!FairInA(Next)", /^violated$/],
  ["D!FairInA(x' = x)", /\. x' occurs in the instantiated module, and also/],
])("the fairness %s of an argument gives %s", (formula, answer) => {
  expect(answerTo(formula, "PROPERTY")).toMatch(answer);
});
