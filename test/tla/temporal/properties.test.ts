/** Temporal formulas, action constraints and views: TLC's results, and what dscheck says beyond them. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { codeOfKind } from "../../../src/check/errors/exit-code.ts";
import { type Explored, explore } from "../../support/engine.ts";
import { CASES, lamp, modelOf, mutex, SERVED, STRONG, type TlaCase, viewed, WEAK } from "./cases.ts";

const RECORDED: Record<string, string> = JSON.parse(
  readFileSync(new URL("recorded.json", import.meta.url), "utf8"),
);

function searched(one: TlaCase): Explored {
  return explore(modelOf(one), { trustsView: one.trustsView === true, statesMax: 10_000 });
}

test.each(Object.entries(CASES))("as in TLC: %s", (name, one) => {
  const { violations, generated, distinct, properties } = searched(one);
  const [first] = violations;
  const code = first && (first.isInitial === true ? EXIT.step : codeOfKind(first.kind));
  // TLC has the code of an invariant for any formula that a finite run violates.
  const recorded = name === "safety with two boxes fails" ? `exit code ${EXIT.step}` : RECORDED[name];
  expect(first === undefined ? `${generated} generated, ${distinct} distinct` : `exit code ${code}`).toBe(
    recorded,
  );
  expect(properties.filter(({ verdict }) => verdict === "undecided")).toEqual([]);
});

describe("liveness", () => {
  test("a loop says why it is fair", () => {
    const { trace, ending } = searched(lamp(WEAK, "<>(n = 2)")).violations[0]!;
    expect(trace.map(({ action }) => action)).toEqual([null, "Blink", "Blink"]);
    expect(ending).toEqual({
      loopTo: 0,
      fair: [
        { name: "Blink", strength: "weak", takenAt: 1, impossibleAt: null },
        { name: "Count", strength: "weak", takenAt: null, impossibleAt: 0 },
      ],
    });
  });

  test.each([
    ["\\A p \\in Proc : SF_pc(Step(p))", "holds"],
    ["\\A p \\in Proc : WF_pc(Step(p))", "violated"],
  ])("symmetry leaves the verdict as it is under %s", (fairness, verdict) => {
    expect(searched(mutex(fairness, SERVED, "SYMMETRY Alike"))).toMatchObject({
      distinct: 7,
      properties: [{ verdict }],
    });
  });

  test.each(["a fair action that Next never takes", "a constraint does not disable a fair action"])(
    "a property is vacuous where no run is fair: %s",
    (name) => expect(searched(CASES[name]!).properties).toMatchObject([{ verdict: "vacuous" }]),
  );

  test.each(['[](pc[p] # "in")', '[][pc\'[p] # "in"]_pc', 'pc[p] = "in"'])(
    "%s for each member of a symmetry set is violated",
    (body) => {
      const { violations } = searched(
        mutex("TRUE", `\\A p \\in Proc : ${body} /\\ <>TRUE`, "SYMMETRY Alike"),
      );
      expect(violations).toMatchObject([{ property: "P", message: "" }]);
    },
  );

  test("the parts of a refinement are one property", () => {
    expect(searched(CASES["a refinement holds"]!).properties).toEqual([
      { name: "P", kind: "temporal", verdict: "holds" },
    ]);
  });

  test.each([
    ["[]on -+-> []on", "-+->"],
    ["\\EE y : [](y = n)", "\\EE"],
    ["[](\\A k \\in 0..n : <>(n > k))", "non-constant set"],
    ["[](n < 3) /\\ <>Count", "a bare action in a temporal formula"],
  ])("%s is refused with its line", (property, construct) => {
    expect(modelOf(lamp(STRONG, property)).properties).toMatchObject([
      { refusal: { message: expect.stringContaining(construct), at: { line: 10 } } },
    ]);
  });
});

describe("a view", () => {
  test("hides no violation unless it is trusted", () => {
    const { trustsView: _, ...untrusted } = CASES["a view that hides a violation"]!;
    expect(searched(untrusted).violations).toMatchObject([{ property: "I" }]);
  });

  test.each([
    "h < 9 /\\ h' = h + 1",
    "h' = h + 1 /\\ h' < 9",
    "h' = 1 /\\ UNCHANGED h",
    "h' \\in h..3",
    "\\E k \\in h..3 : h' = k",
    "IF h < 3 THEN h' = h + 1 ELSE FALSE",
    "CASE h < 3 -> h' = h + 1 [] OTHER -> FALSE",
    "LET Small(k) == k < 3 IN Small(h) /\\ h' = h + 1",
    'h\' = IF Assert(h < 9, "large") THEN h + 1 ELSE 0',
  ])("is not trusted if an action has %s", (next) => {
    expect(modelOf(viewed(next)).frontEnd!.view!.doubt).toBe("Next depends on h, which the VIEW omits");
  });

  test("is not trusted if an invariant reads a variable that it omits", () => {
    expect(modelOf(viewed("h' = h + 1", "x", "h < 7")).frontEnd!.view!.doubt).toMatch(/^I depends on h/);
  });

  test("leaves the hidden variables in a trace", () => {
    expect(searched(CASES["a violation under a view"]!).violations[0]!.trace.at(-1)!.state).toEqual({
      x: 2,
      h: 2,
    });
  });

  test("counts the 10 multisets of three counters, also if the hidden variable has names", () => {
    const { text, config } = CASES["a view under symmetry"]!;
    expect(searched({ text: text.replace("(last, 0)", "(last, p)"), config }).distinct).toBe(10);
  });
});
