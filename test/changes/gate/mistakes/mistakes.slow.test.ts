/** `dscheck ci --base` judges an edited spec by the mistakes that its checks still catch. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { OutlineChange } from "../../../../src/changes/diff/outline/change.ts";
import type { MutantCounts } from "../../../../src/changes/gate/mistakes/counts.ts";
import { dscheck, ROOT, Scratch } from "../../../cli/binary.ts";
import { configOf, LARGE, QUEUE, queueRepository, unwrapped } from "../queue.ts";
import type { Repository } from "../repository.ts";
import { HARMLESS, type SpecEdit, versionsOf, WEAKER } from "./edits.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The tests share a cache, so that equal bases get their mutants only once. */
const GATE = ["--base", "main", "--fail-on-weaker", "--workers", "1", "--cache", scratch.directory];

function changedFrom(before: string, after: string, check: object = LARGE): Repository {
  const repository = queueRepository([check]);
  repository.write("dscheck.config.ts", configOf([check], { types: "off" }));
  repository.write("queue.ts", before);
  repository.commit("base");
  repository.write("queue.ts", after);
  return repository;
}

function reportOf(repository: Repository, ...words: string[]) {
  const { stdout } = repository.ci([...GATE, ...words, "--format", "json"]);
  const report = JSON.parse(stdout) as { verdict: string; changes: OutlineChange[]; mutants: MutantCounts[] };
  return { ...report, weaker: report.changes.filter(({ isWeaker }) => isWeaker) };
}

function afterEdit(edit: SpecEdit): Repository {
  const { correct, changed } = versionsOf(edit);
  const repository = changedFrom(correct, changed);
  for (const [file, text] of Object.entries(edit.files ?? {})) repository.write(file, text);
  return repository;
}

test.each(Object.keys(WEAKER))("the edit %s hides a bug, and is weaker", { tags: "costly" }, (name) => {
  const repository = afterEdit(WEAKER[name]);
  const { verdict, weaker } = reportOf(repository);
  // A history that nothing writes already fails its check.
  expect(verdict).toBe(name === "record-lost" ? "in-doubt" : "weaker");
  for (const change of weaker.filter(({ mistake }) => mistake)) expectShown(repository, change);
});

test.each(Object.keys(HARMLESS))("the harmless edit %s passes", { tags: "costly" }, (name) => {
  expect(reportOf(afterEdit(HARMLESS[name]))).toMatchObject({ verdict: "as-expected", weaker: [] });
});

/** The invariant reads only the history. TakeTwo records too, because a history without any record is a doubt. */
const RECORDING = QUEUE.replace(
  "const arrivals",
  'const most = m.history("most", 0, (n, now) => Math.max(n, now)); $&',
)
  .replace(".spend(arrivals)", "$&.record(most, s.get(size) + 1)")
  .replace("s.set(size, 0)", "$&.record(most, 0)")
  .replace("fits(s.get(size))", "fits(s.get(most))");
const FORGETTING = RECORDING.replace(".record(most, s.get(size) + 1)", "");

/** Runs the commands of a lost mistake: its check must fail in the base, and pass now. */
function expectShown(repository: Repository, { mistake }: OutlineChange): void {
  const codeOf = (commands: readonly string[]): (number | null)[] =>
    commands.flatMap((command) => {
      const [program, ...words] = command.split(" ");
      if (program === "npx") return dscheck(words.slice(1), repository.directory).code;
      repository.git(...words);
      return [];
    });
  expect([codeOf(mistake!.baseCommands), codeOf(mistake!.commands)]).toEqual([[1], [0]]);
}

test("the report names a lost mistake, and its commands show that only the base catches it", () => {
  const repository = changedFrom(RECORDING, FORGETTING, {
    ...LARGE,
    deadlock: false,
    properties: ["Fits"],
    allowNotes: ["uncovered"],
  });
  const { weaker, mutants } = reportOf(repository);
  expect(weaker).toMatchObject([
    { kind: "mistake", name: "queue.ts:10", evidence: expect.stringContaining("Fits") },
  ]);
  expect(mutants).toMatchObject([{ spec: "queue.ts", lost: 1, caught: 0, covered: ["Fits"] }]);
  expectShown(repository, weaker[0]);
  expect(repository.read("queue.ts")).toBe(FORGETTING);
});

test("a property that catches nothing any more is weaker, even if another one catches its mistakes", () => {
  const [before, after] = [RECORDING, FORGETTING].map((text) =>
    text.replace("m.invariant", 'm.invariant("Short", (s) => s.get(size) < 3); $&'),
  );
  const repository = changedFrom(before, after);
  const log = unwrapped(repository.ci(GATE).stdout);
  expect(log).toContain(
    "WEAKER changed property Fits in queue.ts. Its meaning is the same, but it catches none",
  );
  expect(log).toContain("npx dscheck queue.ts --property Fits --no-deadlock");
  expectShown(repository, reportOf(repository).weaker[0]);
  expect(repository.read("dscheck-report/summary.md")).toMatch(/^ {6}queue\.ts:\d+\n {8}- /m);
});

test.each([
  ["((n) => n <= 2)(size)", false, "It gives the same answers as before"],
  ["size < 3", false, "It gives the same answers as before"],
  ["size <= 2 || size === 77", true, "no state fully tests"],
  ["size <= 9", true, "It gives another answer than before in a state of a mutant"],
  ["size <= 3", true, "It gives another answer than before in a state of a mutant"],
  ["true", true, "It gives another answer than before in a state of a mutant"],
])(
  "the property %s in place of size <= 2 is weaker: %s",
  { tags: "costly" },
  (formula, isWeaker, evidence) => {
    const check = { parameters: { requests: 5 } };
    const { changes } = reportOf(changedFrom(QUEUE, QUEUE.replace("size <= 2", formula), check));
    expect(changes.find(({ name }) => name === "Fits")).toMatchObject({
      isWeaker,
      evidence: expect.stringContaining(evidence),
    });
  },
);

test("an exemption that hides a bug of the same change is weaker", () => {
  const exempted = QUEUE.replace(
    "m.invariant",
    'm.action("Flood", (s) => s.set(size, s.get(size) === 77 ? 0 : 77)); $&',
  ).replace("size <= 2", "size === 77 || size <= 2");
  const { verdict, weaker } = reportOf(changedFrom(QUEUE, exempted));
  expect([verdict, weaker[0].name]).toEqual(["weaker", "Fits"]);
});

test.each([
  ["size <= 2 && (size > -5 || size < -9)", "(size <= 2 && size > -5) || size < -9"],
  ["size <= 2 && size !== -77", "size <= 2 && size !== -78"],
  ["size <= 2 && size !== -77", "size <= 2"],
])("%s becomes %s, which no state tests, and so is weaker", { tags: "costly" }, (...formulas) => {
  const [before, after] = formulas.map((formula) => QUEUE.replace("size <= 2", formula));
  const { weaker } = reportOf(changedFrom(before, after));
  expect(weaker).toMatchObject([
    { name: "Fits", evidence: expect.stringContaining("no state fully tests line 2") },
  ]);
});

test.each([
  ["(s) => s.get(size) >= 2", false],
  ["(s) => s.get(size) >= 1", true],
])("the goal %s of a temporal property is weaker: %s", { tags: "costly" }, (goal, isWeaker) => {
  const [before, after] = ["(s) => 1 < s.get(size)", goal].map((one) =>
    QUEUE.replace("m.invariant", `m.fair("weak", "Put"); m.eventually("Fills", ${one}); $&`),
  );
  expect(reportOf(changedFrom(before, after)).changes).toMatchObject([{ name: "Fills", isWeaker }]);
});

test("a property with a computed name is not renamed", { tags: "costly" }, () => {
  const [before, after] = [3, 4].map((limit) =>
    QUEUE.replace(
      "m.invariant",
      `for (const n of [${limit}]) m.invariant("Below" + n, (s) => s.get(size) < n); $&`,
    ),
  );
  expect(reportOf(changedFrom(before, after)).weaker).toMatchObject([{ name: "Below3", change: "removed" }]);
});

test("a comparison that gets no time is weaker", { tags: "costly" }, () => {
  const repository = changedFrom(RECORDING, FORGETTING);
  repository.ci(["--cache", scratch.directory]);
  const { weaker } = reportOf(repository, "--max-seconds", "0.5");
  expect(weaker).toMatchObject([{ detail: "NOT COMPARED: --max-seconds 0.5 was reached" }]);
});

test("the text decides about a property that no mutant violates, unless only its names change", () => {
  const withOwn = (name: string, limit: number): string =>
    QUEUE.replace(
      "m.invariant",
      `const ${name} = (n) => n < ${limit}; m.invariant("Far", (s) => ${name}(s.get(size))); $&`,
    );
  const edited = reportOf(changedFrom(withOwn("isNear", 50), withOwn("isNear", 60)));
  expect(edited.weaker).toMatchObject([
    { name: "Far", evidence: "Its text decides, because no mutant changes its answer." },
  ]);
  expect(edited.mutants).toMatchObject([{ uncovered: expect.arrayContaining(["Far"]) }]);
  expect(reportOf(changedFrom(withOwn("isNear", 50), withOwn("isClose", 50))).changes).toEqual([]);
});

test("the text decides while a check fails", () => {
  const { weaker, mutants } = reportOf(changedFrom(QUEUE, QUEUE.replace("size <= 2", "size < 2")));
  expect(weaker).toMatchObject([{ name: "Fits", evidence: "Its text decides." }]);
  expect(mutants).toEqual([{ spec: "queue.ts", notTried: "one of its checks fails" }]);
});

test("a comment or a higher bound costs no mutant", () => {
  const repository = changedFrom(QUEUE, `// A queue.\n${QUEUE}`);
  repository.write(
    "dscheck.config.ts",
    configOf([{ ...LARGE, parameters: { requests: 4 } }], { types: "off" }),
  );
  expect(reportOf(repository)).toMatchObject({ verdict: "as-expected", mutants: [] });
});

test("a higher tolerance in the configuration is weaker", { tags: "costly" }, () => {
  const tolerant = QUEUE.replace("fits(s.get(size))", "fits(s.get(size) - p.slack)").replace(
    "parameters: {",
    '$& slack: integer({ default: 0, max: 9, meaning: "items too many" }),',
  );
  const repository = changedFrom(tolerant, tolerant);
  repository.write("dscheck.config.ts", configOf([{ ...LARGE, parameters: { slack: 9 } }], { types: "off" }));
  expect(reportOf(repository).verdict).toBe("weaker");
});

test("a mutant that has lost its effect is named, but is no mistake", { tags: "costly" }, () => {
  const putting = (batch: number): string =>
    QUEUE.replace("const arrivals", `const batch = m.cell("batch", ${batch}); $&`).replace(
      "s.get(size) + 1",
      "s.get(size) + Math.min(s.get(batch), 1)",
    );
  const { verdict, mutants } = reportOf(changedFrom(putting(3), putting(1)));
  expect(mutants).toMatchObject([{ lost: 0, withoutEffect: expect.arrayContaining(["queue.ts:11"]) }]);
  expect(verdict).toBe("as-expected");
});

test("a mutant that never returns is given up", { tags: "costly" }, () => {
  const looping = QUEUE.replace("      if", "      for (let n = 0; n < 2; n = n + 1);\n$&").replace(
    "n = n + 1);",
    ") n = n + 1;",
  );
  const { verdict, mutants } = reportOf(changedFrom(looping, looping.replace("TakeTwo", "Take")));
  expect(mutants).toMatchObject([{ lost: 0, covered: expect.arrayContaining(["Fits"]) }]);
  expect(verdict).toBe("as-expected");
});

test("a check that falls back is weaker only if it did not in the base", { tags: "costly" }, () => {
  const paxos = readFileSync(join(ROOT, "specs/plain/paxos.ts"), "utf8");
  const outOfReach = paxos.replace(/fields: \["promised", /, "fields: [");
  const check = { name: "any", parameters: { nodes: 2, ballots: "any" }, fallback: { ballots: 2 } };
  expect(reportOf(changedFrom(paxos, outOfReach, check)).weaker).toContainEqual(
    expect.objectContaining({
      name: "any",
      detail: "falls back to ballots=2",
      evidence: "In main, it does not.",
    }),
  );
  expect(reportOf(changedFrom(outOfReach, `// Paxos.\n${outOfReach}`, check)).weaker).toEqual([]);
});
