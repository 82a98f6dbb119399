/** A SYMMETRY that the spec does not have. */

import { afterAll, beforeAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../support/check.ts";

const { raw } = String;
const scratch = new Scratch();
// A report names files relative to the working directory.
beforeAll(() => process.chdir(scratch.directory));
afterAll(() => {
  process.chdir(ROOT);
  scratch.remove();
});

/** The definitions begin in line 6. */
function check(definitions: string, options: CheckOptions = {}): Promise<CheckReport> {
  const head =
    "---- MODULE M ----\nEXTENDS Naturals, Sequences, SequencesExt, TLC\nCONSTANTS S, a\nVARIABLE x";
  scratch.write("M.tla", `${head}\nAlike == Permutations(S)\n${definitions}\n====\n`);
  scratch.write(
    "M.cfg",
    "INIT Init NEXT Next INVARIANT Safe SYMMETRY Alike CONSTANTS a = a S = {a, b, c} CHECK_DEADLOCK FALSE",
  );
  return checked("M.tla", options);
}

function remarkIn({ summary }: CheckReport): string | undefined {
  return summary!.flatMap(({ text }) => text).find((text) => text.includes("SYMMETRY"));
}

const TAKING = raw`Init == x = S
Pick(T) == CHOOSE s \in T : TRUE
Next == x # {} /\ x' = x \ {Pick(x)}
Safe == x \subseteq S`;

test.each([
  ["CHOOSE", TAKING, 7, 4],
  ["SetToSeq", TAKING.replace(raw`CHOOSE s \in T : TRUE`, "Head(SetToSeq(T))"), 7, 4],
  [
    "CHOOSE",
    raw`Init == x \in S
First == CHOOSE s \in S : TRUE
Next == x' = First
Safe == x \in S`,
    7,
    3,
  ],
])("the report names the %s, and the search keeps all states", async (construct, text, line, distinct) => {
  const report = await check(text);
  expect(report).toMatchObject({ exitCode: 0, symmetry: [], states: { distinct } });
  expect(remarkIn(report)).toContain(`because of ${construct} at M.tla:${line}.`);
  expect(remarkIn(report)).not.toContain("--trust-symmetry");
});

test.each(["a", raw`CHOOSE s \in S : s # a`])("a violation only at %s is found", async (member) => {
  const report = await check(raw`Init == x = {}
Next == x = {} /\ \E s \in S : x' = {s}
Safe == x # {${member}}`);
  expect(report).toMatchObject({ exitCode: 12, symmetry: [] });
  expect(remarkIn(report)).toContain("SYMMETRY");
});

test("--trust-symmetry applies it, and the report names the assumption", async () => {
  const report = await check(TAKING, { trustSymmetry: true });
  expect(report.notes).toBeUndefined();
  expect(report).toMatchObject({
    exitCode: 0,
    symmetry: ["{a, b, c}"],
    assumed: ["the spec is symmetric (--trust-symmetry)"],
  });
});

test("a resumed search continues without symmetry, and says so again", { tags: "costly" }, async () => {
  const stopped = await check(TAKING, { checkpoint: "kept", maxStates: 2 });
  expect([stopped.verdict, remarkIn(stopped)]).toEqual(["stopped", expect.stringContaining("SYMMETRY")]);
  const { code, stdout, stderr } = dscheck(
    ["resume", "kept", "--max-states", "99", "--format", "json"],
    scratch.directory,
  );
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(JSON.parse(stdout)).toMatchObject({ states: { distinct: 4 } });
  expect(remarkIn(JSON.parse(stdout))).toBe(remarkIn(stopped));
});

test("--trust-symmetry is advised if there are too many permutations for the test", async () => {
  const report = await check(TAKING, { set: { S: "{a, b, c, d, e, f, g, h}" } });
  expect(remarkIn(report)).toMatch(/too many permutations.*if the spec is symmetric, --trust-symmetry/);
});

test("a verdict does not assume a trusted symmetry that a trace has refuted", async () => {
  const proposer = raw`Init == x = [started |-> [s \in S |-> FALSE], proposed |-> [s \in S |-> FALSE]]
Chosen == CHOOSE s \in S : TRUE
Next == \E s \in S : x' = [x EXCEPT !.started[s] = TRUE] \/ (s = Chosen /\ x' = [x EXCEPT !.proposed[s] = TRUE])
Safe == \A s, t \in S : x.proposed[s] /\ x.proposed[t] => s = t`;
  const report = await check(proposer, { trustSymmetry: true });
  expect(report).toMatchObject({ exitCode: 0, symmetry: [], states: { distinct: 16 } });
  expect(report.assumed).toBeUndefined();
});
