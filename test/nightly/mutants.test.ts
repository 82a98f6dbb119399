/**
 * Mutates every condition and update in the rules of Raft, Zab and the star. No mutant may pass the default check if it
 * fails with one shortcut off, or with all. `-t` selects mutants: `npm run test:nightly -- mutants -t raft/sending.ts`.
 */
// Resumes at any test.
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { inSpecs } from "../../src/base/os/packaged.ts";
import { judge } from "../support/mutants/judge.ts";
import { RAFT, STAR, ZAB } from "../support/mutants/subjects.ts";

describe.each([RAFT, ZAB, STAR])("$spec", (subject) => {
  const counts = { fails: 0, endless: 0, survives: 0, revealed: 0, hidden: 0, named: 0 };
  afterAll(() => console.log(subject.spec, counts));

  // Otherwise a broken setting would count as the failure of every mutant.
  test("the unchanged spec survives", async () => {
    const text = readFileSync(inSpecs(subject.spec), "utf8");
    expect(await judge(subject, { name: "unchanged", file: subject.spec, text })).toEqual({
      outcome: "survives",
    });
  });

  for (const mutant of subject.mutants())
    test(mutant.name, async ({ annotate }) => {
      const { outcome, why } = await judge(subject, mutant);
      counts[outcome]++;
      await annotate(why === undefined ? outcome : `${outcome}: ${why}`);
      expect(outcome, why).not.toBe("hidden");
    });
});
