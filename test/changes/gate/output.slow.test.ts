/** `dscheck ci` as a test runner: names, short passes, full failures, gaps over all checks, and scenarios. */
import { describe, expect, test } from "vitest";
import { dscheck } from "../../cli/binary.ts";
import { configOf, LARGE, OVERFLOWING, QUEUE, queueRepository, SMALL, unwrapped } from "./queue.ts";

test("a pass takes one line above its assumptions, and a name selects a check", () => {
  const repository = queueRepository([LARGE, SMALL]);
  repository.write("queue.ts", QUEUE.replace("const size", 'm.assume("items are alike");\nconst size'));
  const { code, stdout } = repository.ci(["large"]);
  expect(stdout.split("\n").slice(1, 7)).toEqual([
    expect.stringMatching(/^ok {6}large {2}holds within bounds +5 states +[\d.]+ s$/),
    "",
    "In large:",
    "  ASSUMED, not checked: items are alike.",
    "",
    "1 of 2 checks as expected, 1 not run",
  ]);
  expect(code).toBe(0);
  expect(repository.read("dscheck-report/junit.xml")).toContain('<testsuite name="large"');
  expect(repository.ci(["lage"])).toMatchObject({
    code: 151,
    stderr: "dscheck: dscheck.config.ts has no check named lage; did you mean large?\n",
  });
});

test.each([
  [configOf([LARGE, { ...SMALL, ...LARGE }]), 'checks[1]: checks[0] has the name "large" too'],
  [configOf([{ name: "two\nlines" }]), "checks[0]: name: expected one line"],
  [configOf([LARGE], { scenarios: "a.yaml" }), "scenarios: expected a list of file names"],
  [configOf([LARGE], { scenarios: ["a.yaml"] }), "scenarios[0]: there is no file a.yaml"],
])("a wrong name or scenario is refused: %#", (config, message) => {
  const repository = queueRepository([LARGE]);
  repository.write("dscheck.config.ts", config);
  expect(repository.ci()).toMatchObject({ code: 151, stderr: expect.stringContaining(message) });
});

describe("an action that is never enabled, and a vacuous property", () => {
  test("pass if another check covers them, even a later one that is not selected", () => {
    const repository = queueRepository([SMALL, LARGE]);
    for (const word of ["small", "--fail-fast"]) {
      const { code, stdout } = repository.ci([word], { GITHUB_ACTIONS: "true" });
      expect(unwrapped(stdout)).toContain(
        "TakeTwo is never enabled here, but large covers it. FullIsEven is vacuous here",
      );
      expect(stdout).not.toContain("::error");
      expect(code).toBe(0);
    }
  });

  test("do not hide a violation of the check that has run for them", () => {
    const repository = queueRepository([LARGE, SMALL]);
    repository.write("queue.ts", OVERFLOWING);
    expect(repository.ci(["small"])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("Invariant Fits is violated"),
    });
  });

  test("fail otherwise, with the bound to raise, and without a bold verdict", () => {
    const repository = queueRepository([SMALL, { ...LARGE, expect: "violated:Fits" }]);
    repository.write("queue.ts", OVERFLOWING);
    const { code, stdout } = repository.ci();
    expect(code).toBe(1);
    expect(unwrapped(stdout).match(/raise a bound that the search reached \(arrivals=1\)/g)).toHaveLength(2);
    const summary = repository.read("dscheck-report/summary.md");
    expect(summary).toContain("## small: FAILED");
    expect(summary).not.toMatch(/\*\*HOLDS|: met/);
  });

  test("are not covered by another spec, and a premise not by walks", () => {
    const walks = { name: "walks", simulate: true, maxStates: 100 };
    const repository = queueRepository([SMALL, walks, { spec: "copy.ts" }]);
    repository.write("copy.ts", QUEUE);
    const { code, stdout } = repository.ci();
    expect(code).toBe(1);
    expect(unwrapped(stdout)).toMatch(/but walks covers it\..*Invariant FullIsEven is vacuous/);
  });
});

describe("scenarios", () => {
  test("a failure shows its trace, and the command that turns it into a regression check", {
    tags: "costly",
  }, () => {
    const repository = queueRepository([LARGE]);
    repository.write("queue.ts", OVERFLOWING);
    const { stdout } = repository.ci();
    expect(stdout).toMatch(
      /Invariant Fits is violated after 3 steps \(queue\.ts:14\)\n.* 3 {2}Put\n.*\nRead /s,
    );
    expect(unwrapped(stdout)).toContain("To test a repair: npx dscheck ci large");
    expect(unwrapped(stdout)).toContain('add "queue-Fits.yaml" to the list "scenarios"');
    const [, command] = /npx dscheck (.* --report .*)/.exec(stdout)!;
    expect(repository.read("dscheck-report/summary.md")).toContain(command);
    dscheck(command.split(" "), repository.directory);
    repository.write("dscheck.config.ts", configOf([LARGE], { scenarios: ["queue-Fits.yaml"] }));
    const replayed = (spec: string): string => {
      repository.write("queue.ts", spec);
      const ran = repository.ci(["queue-Fits.yaml"], { GITHUB_ACTIONS: "true" });
      const failures = /failures="(\d+)" errors="(\d+)"/.exec(repository.read("dscheck-report/junit.xml"))!;
      expect(Math.sign(Number(failures[1]) + Number(failures[2]))).toBe(ran.code);
      return `${ran.code} ${unwrapped(ran.stdout)}`;
    };
    expect(replayed(OVERFLOWING)).toMatch(/^1 .*fails after step 3.*::error file=queue.ts,line=14/);
    expect(replayed(QUEUE)).toMatch(/^0 .*the spec refuses step 3 of 3, Put/);
    expect(replayed(OVERFLOWING.replace("<= 2", "<= 3"))).toMatch(/^0 .*nothing fails in 3 steps/);
    expect(replayed(QUEUE.replace("% 2", "% 3"))).toMatch(/^1 .*FullIsEven is violated after 2 steps/);
    expect(replayed(QUEUE.replace("return;", 'throw new Error("full");'))).toMatch(/^1 .*Action Put threw/);
    expect(replayed(QUEUE.replace('"Fits"', '"Other"'))).toMatch(/^1 .*no property or action named Fits/);
    expect(replayed(QUEUE.replace('"Put"', '"Add"'))).toMatch(/^1 .*has no action Put/);
    expect(replayed(OVERFLOWING.replace('"Put",', '"Put", { item: [1] },'))).toMatch(
      /^1 .*has no step Put in any state/,
    );
  });

  const VIOLATED = "expect: violated:Fits";

  test.each([
    ["steps: [Put, Put, TakeTwo]\r\nexpect: holds", 0, "holds is met, 3 steps"],
    ["steps: [Put, TakeTwo]\nexpect: holds", 1, "step 2, TakeTwo, is not enabled"],
    ["steps: [Put]\nexpect: reached:Empty", 1, "Empty is false in the last state"],
    ["steps: [Put]", 1, "this scenario claims nothing"],
    [`steps: [Put, TakeTwo, Put]\n${VIOLATED}`, 1, 'write the line "refusedAt: 2"'],
    [`steps: [TakeTwo]\n${VIOLATED}`, 1, 'write the line "refusedAt: 1"'],
    [`steps: [Put, TakeTwo, Put]\n${VIOLATED}\nrefusedAt: 2`, 0, "the spec refuses step 2 of 3, TakeTwo"],
    [`steps: [TakeTwo, Put, Put]\n${VIOLATED}\nrefusedAt: 2`, 1, 'write the line "refusedAt: 1"'],
    [`steps: [Put]\n${VIOLATED}\nrefusedAt: 2`, 1, "a.yaml:4: refusedAt: expected the number of a step"],
    ["steps: [Put]\nexpect: holds\nrefusedAt: 1", 1, "refusedAt needs a scenario that claims a failure"],
  ])("a scenario must meet its claim, or say where the spec refuses it: %j", (text, code, message) => {
    const repository = queueRepository([LARGE]);
    repository.write(
      "queue.ts",
      QUEUE.replace("m.invariant", 'm.reachable("Empty", (s) => s.get(size) === 0); $&'),
    );
    repository.write("a.yaml", `spec: queue.ts\n${text}\n`);
    repository.write("dscheck.config.ts", configOf([LARGE], { scenarios: ["a.yaml"] }));
    const ran = repository.ci(["a.yaml"]);
    expect(unwrapped(ran.stdout)).toContain(message);
    expect(ran.code).toBe(code);
  });
});
