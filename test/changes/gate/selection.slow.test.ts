/** `--only` and `--skip-property`, and what `dscheck ci` reports about uncovered properties and unfinished checks. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { CheckConfig } from "../../../src/changes/gate/config.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";
import { ANSWERED, FINAL, pingText } from "./ping.ts";
import { OUTSIDE } from "./repository.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const PROPERTIES = `${FINAL} ${ANSWERED}
  m.reachable("Waits", isIn("waiting"));
  if (p.tries > 1) m.invariant("NeverDone", (s) => !isIn("done")(s));`;

/** Returns the exit code, and all output on one line. */
function run(after: string, words: string): [number | null, string] {
  scratch.write("spec.ts", pingText({ after }));
  const { code, stdout, stderr } = dscheck(`${words} --workers 1`.split(" "), scratch.directory, OUTSIDE);
  return [code, (stdout + stderr).replaceAll(/\s+/g, " ")];
}

test.each([
  ["--only safety", 0, "Answered was NOT CHECKED (--only safety)."],
  ["--only temporal --set tries=2", 0, "Sane, Waits and NeverDone were NOT CHECKED (--only temporal)."],
  ["--skip-property NeverDone --set tries=2", 0, "NeverDone was NOT CHECKED (--skip-property)."],
  ["--only safety --simulate --vary --max-states 99 --expect violated", 0, "VIOLATED: invariant NeverDone"],
  ["--skip-property Sain", 151, "--skip-property: ping has no property Sain"],
  ["--only liveness", 151, "choose from safety, temporal"],
  ["--only safety --property Sane", 151, "--only cannot be combined with --property"],
])("%s", (words, code, text) => {
  expect(run(PROPERTIES, `spec.ts ${words}`)).toEqual([code, expect.stringContaining(text)]);
});

test("a skipped property is still checked if a reduction rests on it", () => {
  const after = `${PROPERTIES} m.restsOn("shortcut", ["NeverDone"]);`;
  const [, text] = run(after, "spec.ts --set tries=2 --skip-property NeverDone");
  expect(text).toContain("VIOLATED: invariant NeverDone");
});

test.each(["--only temporal", "--require-progress --simulate"])(
  "%s without a temporal property says so",
  (words) => {
    const text = "TESTED NOTHING, because the spec has no temporal property";
    expect(run(FINAL, `spec.ts ${words}`)).toEqual([15, expect.stringContaining(text)]);
  },
);

function configure(...checks: Omit<CheckConfig, "spec">[]): void {
  const config = JSON.stringify({ checks: checks.map((check) => ({ spec: "spec.ts", ...check })) });
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${config});`,
  );
}

test("a property that no check covers fails the gate, unless the configuration accepts that", () => {
  configure({ only: "safety" });
  const [code, text] = run(PROPERTIES, "ci --format json");
  expect([code, JSON.parse(text)]).toMatchObject([
    1,
    { verdict: "in-doubt", uncovered: [{ spec: "spec.ts", properties: ["Answered"] }] },
  ]);
  for (const report of ["summary.md", "junit.xml", "results.sarif"])
    expect(readFileSync(join(scratch.directory, "dscheck-report", report), "utf8")).toContain(
      "No check covers the property Answered",
    );
  configure({ only: "safety" }, { properties: ["Sane"], allowNotes: ["uncovered:Answered"] });
  expect(run(PROPERTIES, "ci")[0]).toBe(0);
  configure({ name: "safety", only: "safety" }, { only: "temporal" });
  expect(run(PROPERTIES, "ci safety")[0]).toBe(0);
});

test("a check of a seeded bug does not cover a property of the correct protocol", () => {
  const spec = specText({
    parameters: 'bug: flag({ default: false, meaning: "the bug" })',
    model: 'm.invariant("Off", (s) => !s.get(on)); m.invariant("Sane", (s) => s.get(on) !== null);',
  });
  scratch.write("spec.ts", spec.replace("{ defineSpec", "{ flag, defineSpec"));
  configure({ parameters: { bug: true }, expect: "violated:Off" }, { skipProperties: ["Off"] });
  const { code, stdout } = dscheck(["ci"], scratch.directory, OUTSIDE);
  expect([code, stdout]).toEqual([1, expect.stringContaining("[uncovered:Off]")]);
});

test("ci names the properties that no check covers, also from cached results", { tags: "costly" }, () => {
  const larger = { parameters: { tries: 2 }, only: "safety", skipProperties: ["NeverDone", "Sane"] } as const;
  configure({ reduce: true, only: "safety" }, larger);
  expect(run(PROPERTIES, "ci")).toEqual([
    1,
    expect.stringMatching(/uncovered:Answered.*uncovered:NeverDone/),
  ]);
  configure({ reduce: true, only: "safety" }, larger, { only: "temporal" });
  const { totals, uncovered, exitCode } = JSON.parse(run(PROPERTIES, "ci --format json")[1]);
  expect([exitCode, totals.cached, uncovered]).toEqual([
    1,
    2,
    [{ spec: "spec.ts", properties: ["NeverDone"] }],
  ]);
});

test("a check that asks for temporal properties fails, unless some check of its spec tests one", () => {
  const after = `${FINAL} if (p.tries > 1) { ${ANSWERED} }`;
  const larger = { parameters: { tries: 2 } };
  configure({ only: "temporal" }, { ...larger, only: "safety" });
  expect(run(after, "ci")).toEqual([1, expect.stringContaining("[no-property:temporal]")]);
  configure({ only: "temporal" }, larger);
  expect(run(after, "ci")[0]).toBe(0);
  configure({ simulate: true, requireProgress: true, maxStates: 50 });
  expect(run(after, "ci")[0]).toBe(0);
});

const HUGE = `${FINAL} const count = m.cell("count", 0);
  m.action("Count", { by: [0, 1] }, (s, { by }) => s.spend(tries).update(count, (n) => n + by));`;

test("a search that is too large gets the command for smaller sizes, and --fail-fast still runs the simulation", {
  tags: "costly",
}, () => {
  configure(
    { parameters: { tries: 1_000_000 }, faults: { restart: 1 }, maxSeconds: 1 },
    { simulate: true, maxStates: 50 },
  );
  const [code, text] = run(HUGE, "ci --fail-fast --no-cache");
  expect(text).toMatch(/largest size that holds, .* run: npx dscheck spec\.ts .*--set tries=1000000/);
  expect([code, text]).toEqual([1, expect.stringContaining("ok spec.ts simulate")]);
});

test("simulations run first if the checks share a time limit", () => {
  configure({}, { simulate: true, maxStates: 50 });
  expect(run(FINAL, "ci --max-seconds 600 --no-cache")[1]).toMatch(/nothing found.* ok spec.ts holds/);
});
