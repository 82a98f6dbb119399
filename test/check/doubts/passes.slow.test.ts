/** The command, `check()`, `assertHolds` and `dscheck ci` agree on what passes. */
import { afterAll, expect, test } from "vitest";
import { assertHolds, type CheckOptions, replay } from "../../../dist/index.js";
import { optionWords } from "../../../src/check/options/option-words.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function specWith(name: string, body: string): string {
  return scratch.write(
    `${name}.ts`,
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "${name}", model(m) {
  const x = m.cell("x", 0);
  m.action("Flip", (s) => s.set(x, 1 - s.get(x)));
  ${body}
} });`,
  );
}

const LOW = 'm.invariant("Low", (s) => s.get(x) < 2);';
const NEVER = 'm.action("Never", (s) => s.get(x) === 2 && s.set(x, 0));';
const VACUOUS = 'm.invariant("High", (s) => s.get(x) < 3, { premise: (s) => s.get(x) === 2 });';
const fault = (name: string, limit: number, from: number) =>
  `const ${name} = m.faultBudget("${name}s", ${limit});
  m.action("${name}", (s) => s.get(x) === ${from} && s.spend(${name}).set(x, 0), { fault: true });`;
const NOTE = 'm.note("tiny", "The model is tiny");';

const CASES: [name: string, body: string, options: CheckOptions, code: number, ids: string[]][] = [
  ["clean", LOW, {}, 0, []],
  ["never", LOW + NEVER, {}, 15, ["never-enabled:Never"]],
  ["fault-off", LOW + fault("a", 0, 1), {}, 0, []],
  ["one-fault-off", LOW + fault("a", 0, 1) + fault("b", 1, 2), {}, 15, ["never-enabled:b"]],
  [
    "unbudgeted-fault",
    LOW + fault("a", 0, 1) + NEVER.replace("));", "), { fault: true });"),
    {},
    15,
    ["never-enabled:Never"],
  ],
  [
    "given",
    `${LOW} const y = m.cell("y", 0); m.action("Boot", (s) => s.get(y) === 0 && s.set(y, 1)); m.startAfter(["Boot"]);`,
    {},
    0,
    [],
  ],
  ["vacuous", VACUOUS, {}, 15, ["vacuous:High"]],
  ["empty", "", {}, 15, ["no-property:all"]],
  ["counted", "", { deadlock: false }, 15, ["no-property:all"]],
  ["skipped", LOW, { skipProperties: ["Low"] }, 15, ["no-property:all"]],
  ["only-temporal", LOW, { only: "temporal" }, 15, ["no-property:temporal"]],
  ["only-deadlocks", LOW, { properties: [] }, 0, []],
  ["asked-to-count", LOW, { properties: [], deadlock: false }, 0, []],
  ["noted", LOW + NEVER + NOTE, {}, 150, ["spec:tiny", "never-enabled:Never"]],
  [
    "accepted",
    `${LOW + NEVER + NOTE} m.accept("never-enabled:Never", "a"); m.accept("spec:tiny", "b");`,
    {},
    0,
    [],
  ],
  ["half-accepted", `${LOW + NEVER + NOTE} m.accept("spec:tiny", "b");`, {}, 15, ["never-enabled:Never"]],
  ["allowed", LOW + NEVER, { allowNotes: ["never-enabled:Never"] }, 0, []],
  ["lenient", LOW + NOTE, { strict: false }, 0, ["spec:tiny"]],
  ["violated", `${NEVER + NOTE} m.invariant("Zero", (s) => s.get(x) === 0);`, {}, 12, ["spec:tiny"]],
];

test.each(CASES)(
  "%s gets one answer from the command and the functions",
  async (name, body, options, code, ids) => {
    const file = specWith(name, body);
    const report = await checked(file, options);
    expect([report.exitCode, (report.notes ?? []).map(({ id }) => id)]).toEqual([code, ids]);
    expect(report.conclusion?.kind === "in-doubt").toBe(code === 15 || code === 150);
    expect(dscheck([file, "--workers", "1", ...optionWords(options)], scratch.directory).code).toBe(code);
    const asserting = assertHolds(file, { workers: 1, ...options });
    if (code === 0) await expect(asserting).resolves.toMatchObject({ exitCode: 0 });
    else await expect(asserting).rejects.toThrow(`[${ids[0]}]`);
  },
);

test("dscheck ci gives the same answers", () => {
  const checks = CASES.map(([name, body, options]) => ({ name, spec: specWith(name, body), ...options }));
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`,
  );
  const words = ["ci", "--workers", "1", "--format", "json", "--allow-note", "uncovered"];
  const { stdout } = dscheck(words, scratch.directory);
  expect(JSON.parse(stdout).checks).toMatchObject(
    CASES.map(([name, , , code]) => ({ name, asExpected: code === 0 })),
  );
});

test("a check without a property closes no gap of another check", () => {
  const spec = scratch.write(
    "gap.ts",
    specText({
      parameters: 'big: integer({ default: 0, meaning: "big" })',
      model:
        'm.action("Big", (s) => p.big > 0 && s.set(on, true)); m.invariant("Set", (s) => s.get(on) !== null);',
    }),
  );
  const checks = [{ spec }, { spec, parameters: { big: 1 }, properties: [], deadlock: false }];
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`,
  );
  const { stdout } = dscheck(["ci", "--workers", "1", "--format", "json"], scratch.directory);
  expect(JSON.parse(stdout).checks).toMatchObject([{ asExpected: false }, { asExpected: true }]);
});

const outage = (begins: string, ends: string): string =>
  `const up = m.cell("up", true), crashes = m.faultBudget("crashes", 1);
  m.action("Work", (s) => s.get(up) && [s.set(x, 1 - s.get(x)), s.spend(crashes).set(up, false)${begins}]);
  m.action("Recover", (s) => !s.get(up) && s.set(up, true), { fault: ${ends} }); ${LOW}`;

test.each([
  ["a crash that is an outcome", outage('.asFault("crash")', '"restart"'), 0, "no deadlock"],
  ["a fault without a kind", outage("", "true"), 11, "If a fault ends an outage"],
])("the end of %s", (_, body, code, text) => {
  const file = scratch.write(
    "outage.ts",
    specText({ model: `const x = m.cell("x", 0); ${body}` }).replace(/m\.action\("Switch".*/, ""),
  );
  expect(dscheck([file, "--workers", "1"], scratch.directory)).toMatchObject({
    code,
    stdout: expect.stringContaining(text),
  });
});

test("a doubt fails a check whose violation is expected", async () => {
  const file = specWith("expected", `${NOTE} m.invariant("Zero", (s) => s.get(x) === 0);`);
  expect(await checked(file, { expect: "violated" })).toMatchObject({
    exitCode: 150,
    expected: { met: true },
  });
});

test("a pass with a doubt does not meet --expect holds", async () => {
  expect(await checked(specWith("unmet", LOW + NEVER), { expect: "holds" })).toMatchObject({
    exitCode: 15,
    expected: { met: false },
  });
});

test("replay() fails on a doubt, unless the spec accepts it", async () => {
  const steps = ["Flip"];
  expect((await replay(specWith("replayed", NOTE), { steps })).exitCode).toBe(150);
  expect(
    await replay(specWith("excused", `${NOTE} m.accept("spec:tiny", "on purpose");`), { steps }),
  ).toMatchObject({
    exitCode: 0,
    hiddenNotes: [{ by: "spec:tiny", reason: "on purpose" }],
  });
});

test.each(['"spec"', '"spec:tiny"', '"spec:tiny", " "'])("m.accept(%s) is refused", async (given) => {
  await expect(checked(specWith("refused", `m.accept(${given});`))).rejects.toThrow("takes the id");
});
