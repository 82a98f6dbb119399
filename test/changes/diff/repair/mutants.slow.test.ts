/** `diff --max-nodes` counts the pass of a repair only if its check can still fail. */
import { expect, onTestFinished, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { dscheck, Scratch, specText } from "../../../cli/binary.ts";
import { HARMLESS, type SpecEdit, versionsOf, WEAKER } from "../../gate/mistakes/edits.ts";

function reportOf(edit: SpecEdit): RepairReport {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const { withBug, changed } = versionsOf(edit);
  for (const [file, text] of Object.entries(edit.files ?? {})) scratch.write(file, text);
  const files = [scratch.write("bug.ts", withBug), scratch.write("new.ts", changed)];
  return JSON.parse(
    dscheck(["diff", ...files, "--max-nodes", "3", "--workers", "1", "--format", "json"]).stdout,
  );
}

const namesIn = (edits: Record<string, SpecEdit>): string[] =>
  Object.keys(edits).filter((name) => !edits[name].onlyGate);

const DOUBTS: Record<string, string> = {
  "record-lost": "the repair changes only the history decisions",
  "guard-on-left": "only a budget or bound blocks",
  "assertion-loosened": "changed assertion in OnVote",
  "argument-of-property-function": "it accepts the very states with which the bug violates Agreement",
};

test.each(Object.entries(DOUBTS))("the edit %s gets the doubt: %s", (name, doubt) => {
  expect(reportOf(WEAKER[name])).toMatchObject({
    repaired: null,
    rows: [{ doubt: expect.stringContaining(doubt) }],
  });
});

test.each(namesIn(WEAKER).filter((name) => !(name in DOUBTS)))(
  "the edit %s only hides its bug",
  { tags: "costly" },
  (name) => {
    expect(reportOf(WEAKER[name])).toMatchObject({ repaired: null, error: null });
  },
);

test.each(namesIn(HARMLESS))("a repair with the harmless edit %s counts", { tags: "costly" }, (name) => {
  const { repaired, rows } = reportOf(HARMLESS[name]);
  expect([repaired, rows[0].hasNoFailingMutant]).toEqual([true, undefined]);
});

test("an exemption in the bug's property is no repair, although a mutant of its flag fails", {
  tags: "costly",
}, () => {
  const edit = [
    ["const elections", 'const isBusy = m.cell("isBusy", false);\nconst elections'],
    ['.set(server, i, me.set("done", true))', '.set(isBusy, true).set(server, i, me.set("done", true))'],
    ["s.get(decisions).every", "s.get(isBusy) || s.get(decisions).every"],
  ] as const;
  expect(reportOf({ bug: "lowQuorum", edit }).rows).toMatchObject([
    { doubt: expect.stringContaining("changed property Agreement") },
  ]);
});

test("a renamed action that no longer records is no repair", { tags: "costly" }, () => {
  const { edit, ...lost } = WEAKER["record-lost"];
  expect(reportOf({ ...lost, edit: [...edit, ['"Decide"', '"Commit"']] }).rows).toMatchObject([
    { doubt: expect.stringContaining("no mutant of the repair violates Agreement") },
  ]);
});

test("a repair that only deletes code counts, and the report says that no mutant has failed", () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const [bug, repair] = [".set(lost, true)", ""].map((mistake, at) => {
    const model = `const lost = m.cell("lost", false);
      m.action("Crash", (s) => s.set(on, !s.get(on))${mistake});
      m.accept("unwritten:lost", "the repair deletes the only write");
      m.invariant("Kept", (s) => !s.get(lost));`;
    const parameters = 'nodes: integer({ default: 1, meaning: "nodes" })';
    return scratch.write(`${at}.ts`, specText({ model, parameters }));
  });
  const { code, stdout } = dscheck(["diff", bug, repair, "--max-nodes", "1", "--workers", "1"]);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/NO\s+MUTANT/)]);
});

test.each([
  [0, "keeps the term that the bug lowers", ["s.set(term, 0).set(isLost, true)", "s.set(isLost, true)"]],
  [
    152,
    "only skips a term",
    ["s.get(term) + 1", "s.get(term) + 1 + Number(s.get(term) === 0 && s.get(isLost)) * p.maxTerm"],
  ],
])("a repair gets %i if a bound blocks the bug's trace because it %s", (code, _, [from, to]) => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const text = specText({
    parameters:
      'nodes: integer({ default: 1, meaning: "nodes" }), maxTerm: integer({ default: 1, max: 3, meaning: "terms" })',
    model: `const [term, isLost, used] = [m.cell("term", 0), m.cell("isLost", false), m.cell("used", 0)];
      const terms = m.bound("maxTerm", p.maxTerm);
      m.action("Timeout", (s) => {
        const next = s.get(term) + 1;
        if (!s.within(terms, next)) return;
        assert(next > s.get(used), "a term is new");
        return s.set(term, next).set(used, next);
      });
      m.action("Crash", (s) => s.get(term) > 0 && s.set(term, 0).set(isLost, true));`,
  }).replace("{ defineSpec", "{ assert, defineSpec");
  const files = [scratch.write("bug.ts", text), scratch.write("new.ts", text.replace(from, to))];
  expect(dscheck(["diff", ...files, "--max-nodes", "1", "--workers", "1"]).code).toBe(code);
});
