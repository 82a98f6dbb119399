/** A check for any number of rounds that falls back to bounds. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { ROOT } from "../../../cli/binary.ts";
import { configOf, queueRepository, unwrapped } from "../queue.ts";

const PAXOS = readFileSync(join(ROOT, "specs/plain/paxos.ts"), "utf8");
const IMPURE = readFileSync(join(ROOT, "test/fixtures/impure-in-third-round.ts"), "utf8");
const parameters = { nodes: 2, ballots: "any" };
const BUGGY = { parameters: { ...parameters, nodes: 3, bug: "votes-ignored" } };

function gate(fields: object, text = PAXOS) {
  const check = { name: "any", spec: "paxos.ts", parameters, fallback: { ballots: 2 } };
  const repository = queueRepository([{ ...check, ...fields }]);
  repository.write("paxos.ts", text);
  const { code, stdout, stderr } = repository.ci(["--workers", "1"], { GITHUB_ACTIONS: "true" });
  return { code, log: unwrapped(stdout + stderr), repository };
}

test.each([
  ["a proof", {}, 0],
  ["a violation", BUGGY, 1],
])("%s needs no fallback", { tags: "costly" }, (_, fields, wanted) => {
  const { code, log } = gate(fields);
  expect(log).not.toMatch(/fell back/i);
  expect(code).toBe(wanted);
});

test("a limit leads to the bounded search, and the log, an annotation, the summary and the JSON say so", {
  tags: "costly",
}, () => {
  const { code, log, repository } = gate({ maxStates: 1 });
  expect(log).toContain("warning: FELL BACK to ballots=2.");
  expect(log).toContain("1 of 1 checks as expected, 1 fell back to bounds");
  expect(log).toMatch(/::warning [^:]*::FELL BACK/);
  expect(repository.read("dscheck-report/summary.md")).toContain("FELL BACK");
  expect(code).toBe(0);
  expect(repository.checks()).toMatchObject([
    { cached: true, parameters: { ballots: 2 }, fellBack: expect.stringContaining("ballots=2") },
  ]);
});

test("a fallback that is too large names its limit, and the command for its smaller sizes", {
  tags: "costly",
}, () => {
  const fallback = { nodes: 5, ballots: 4 };
  const { code, log } = gate({
    parameters: { ...parameters, nodes: 5 },
    maxStates: 1,
    fallback,
    fallbackSeconds: 1,
  });
  expect(log).toContain("FELL BACK to nodes=5, ballots=4.");
  expect(log).toContain("the field fallbackSeconds sets this limit of 1 s");
  expect(log).toMatch(/largest size that holds, .* run: npx dscheck paxos\.ts .*--set ballots=4/);
  expect(code).toBe(1);
});

test.each([
  [{ fallbackSeconds: 0 }, "fallbackSeconds must be a number above 0, got 0"],
  [{ fallbackSeconds: "9" }, 'fallbackSeconds must be a number above 0, got "9"'],
  [
    { fallback: undefined, fallbackSeconds: 9 },
    '"fallbackSeconds" has no effect without values in "fallback"',
  ],
])("%j is refused", (fields, message) => {
  expect(gate(fields).log).toContain(message);
});

test("a refusal leads to the bounded search", { tags: "costly" }, () => {
  const { code, log } = gate({}, PAXOS.replace(/fields: \["promised", /, "fields: ["));
  expect(log).toMatch(/FELL BACK .* cannot check any number of ballots/);
  expect(code).toBe(0);
});

test("an impure spec fails, even if the bounded search passes and is cached", () => {
  const proof = { name: "any", spec: "impure.ts", parameters: { rounds: "any" }, fallback: { rounds: 2 } };
  const repository = queueRepository([
    { name: "bounded", spec: "impure.ts", parameters: { rounds: 2 } },
    proof,
  ]);
  repository.write("impure.ts", IMPURE);
  const { code, stdout } = repository.ci(["--workers", "1"]);
  expect(unwrapped(stdout)).toMatch(/FAILED any .*Math\.random/);
  expect(stdout).toContain("1 of 2 checks as expected");
  expect(stdout).not.toMatch(/fell back/i);
  expect(code).toBe(1);
});

test("an error that only real steps show prevents the fallback, and the log names it", () => {
  const misusing = IMPURE.replace("Math.random() < 0.5", 'String(to) === ""').replace(
    "round + 1",
    "round + 2",
  );
  const { code, log } = gate({ parameters: { rounds: "any" }, fallback: { rounds: 2 } }, misusing);
  expect(log).toMatch(/no fallback, because the spec has an error.*as a string/);
  expect(code).toBe(1);
});

test.each(["s.left(rounds) > 0 && s", "s.spend(rounds, p.rounds)"])(
  "a correct spec falls back if only any number of rounds causes its error: %s",
  (step) => {
    const counting = IMPURE.replace("Math.random() < 0.5", "false").replace(
      "m.receive(",
      `m.action("Count", (s) => ${step}); $&`,
    );
    const { code, log } = gate({ parameters: { rounds: "any" }, fallback: { rounds: 2 } }, counting);
    expect([code, log]).toEqual([0, expect.stringContaining("FELL BACK")]);
  },
);

test("a violation in the bounded search fails the check", () => {
  const { code, log } = gate({ ...BUGGY, reduce: true, maxStates: 1 });
  expect(log).toMatch(/FAILED any violated.*FELL BACK/);
  expect(code).toBe(1);
});

test("a violation that is found before a refusal fails the check, although the fallback would pass", () => {
  const refused = PAXOS.replace(/fields: \["promised", /, "fields: [");
  const { code, log } = gate({ ...BUGGY, fallback: { ballots: 1 } }, refused);
  expect(log).toContain("FAILED any violated");
  expect(log).not.toMatch(/fell back/i);
  expect(code).toBe(1);
});

test("the attempt that has reached its limit is cached, and a second run still says that it fell back", () => {
  const { repository } = gate({ maxStates: 1 });
  const entries = () =>
    readdirSync(join(repository.directory, "node_modules/.cache/dscheck"), { recursive: true });
  expect(entries().filter((name) => /[0-9a-f]{64}\.json$/.test(String(name)))).toHaveLength(2);
  expect(unwrapped(repository.ci([]).stdout)).toContain("FELL BACK to ballots=2.");
});

describe("fallback: true", () => {
  const withEntry = (text: string) =>
    text.replace("  model(", '  checks: [{ name: "any rounds", parameters: { rounds: "any" } }],\n$&');
  const PURE = withEntry(IMPURE.replace("Math.random() < 0.5", "false"));
  const COUNTING = PURE.replace("m.receive(", 'm.action("Count", (s) => s.left(rounds) > 0 && s); $&');
  const CHECK = { name: "all", spec: "rounds.ts", fallback: true };

  test("gives up an entry that is refused, which is weaker than the base", () => {
    const repository = queueRepository([CHECK]);
    repository.write("rounds.ts", PURE);
    repository.commit("rounds");
    repository.write("rounds.ts", COUNTING);
    const { code, stdout } = repository.ci(["--base", "HEAD"]);
    expect(unwrapped(stdout)).toMatch(
      /FELL BACK .* No verdict for "any rounds" .*WEAKER .* it has lost "any rounds"/,
    );
    expect(code).toBe(0);
    // The cached result must not pass a check that may not fall back.
    repository.write("dscheck.config.ts", configOf([{ ...CHECK, fallback: undefined, oneModel: false }]));
    expect(repository.ci([]).code).toBe(1);
  });

  test("does not hide an error of the spec", () => {
    const { code, log } = gate({ parameters: { rounds: 2 }, fallback: true }, withEntry(IMPURE));
    expect([code, log]).toEqual([1, expect.stringContaining("Math.random")]);
  });
});

test("without a fallback, the limit fails the check", () => {
  expect(gate({ reduce: true, maxStates: 1, fallback: undefined }).code).toBe(1);
});

test.each([
  [{ fallback: 3 }, "fallback must be true, or give values"],
  [{ fallback: { balots: 2 } }, "balots"],
  [{ parameters: { ballots: 3 } }, '"fallback" needs a check with any number of rounds'],
])("a wrong fallback is refused before it is needed: %j", (fields, message) => {
  expect(gate(fields)).toMatchObject({ code: 151, log: expect.stringContaining(message) });
});
