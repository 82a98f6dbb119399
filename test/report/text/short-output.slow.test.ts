/** The default text report: its size, its order, and what it must never hide. */
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const linesOf = (text: string): string[] => text.trimEnd().split("\n");
const labelsOf = (text: string): string[] =>
  text.match(/^(?:Warning|Cause|Verdict|States|Command)(?= {2})/gm) ?? [];
const unwrapped = (text: string): string => text.replaceAll(/\s+/g, " ");

describe("a pass", () => {
  test.each([
    ["specs/raft.ts", "--nodes", "3"],
    ["specs/zab.ts"],
    ["specs/first/lock-service.ts", "--set", "fencing=true"],
  ])("of %s takes at most 18 lines", { tags: "costly" }, (...words) => {
    const { code, stdout } = dscheck(words);
    expect(code).toBe(0);
    expect(linesOf(stdout).length, stdout).toBeLessThanOrEqual(18);
    expect(stdout).toMatch(/^Verdict {3}HOLDS WITHIN BOUNDS/m);
    expect(stdout).toMatch(/^States {4}[\d,]+ generated, [\d,]+ distinct, 0 queued/m);
  });

  test("shows warnings, assumptions and skipped checks, and --verbose adds the checks that passed", () => {
    const model = `
    m.action("Never", {}, () => undefined);
    m.invariant("Fine", () => true);
    m.invariant("Other", () => true);
    m.assume("clocks do not drift");`;
    const words = [scratch.write("gaps.ts", specText({ model })), "--no-deadlock", "--property", "Fine"];
    const [short, full] = [dscheck(words).stdout, dscheck([...words, "--verbose"]).stdout].map(unwrapped);
    for (const text of [
      "Action Never is never enabled",
      "Assumed but not checked: clocks do not drift",
      "deadlocks were not checked",
      "properties checked (--property)",
    ]) {
      expect(short).toContain(text);
      expect(full).toContain(text);
    }
    for (const text of [
      "Fine invariant holds",
      "cross-checked",
      "symmetry and purity",
      "TLC would report depth",
    ]) {
      expect(short).not.toContain(text);
      expect(full).toContain(text);
    }
  });
});

describe("a failure", () => {
  const dqlite = "specs/dqlite.ts --nodes 5 --set snapshots=0 --set defect=failed-write-kept --no-properties";

  test("of 13 steps takes at most 72 lines, and ends with the cause and the verdict", {
    tags: "costly",
  }, () => {
    const { stdout } = dscheck([...dqlite.split(" "), "--faults", "restart=0,writeError=1"]);
    expect(linesOf(stdout).length, stdout).toBeLessThanOrEqual(72);
    expect(labelsOf(stdout)).toEqual(["Cause", "States", "Verdict"]);
    expect(stdout.replaceAll(/\s+/g, " ").match(/is the first that differs/g)).toHaveLength(1);
    for (let step = 1; step <= 13; step++)
      expect(stdout).toMatch(new RegExp(`^[* ][! ] +${step}  [A-Z]`, "m"));
    // A failed assertion shows the values that the action read, and not the whole state.
    expect(stdout).toMatch(/which step N wrote:\n .*n4\n {2}server\.currentTerm .* @7\n/);
    expect(stdout).not.toContain("server[n3");
  });

  test("does not blame one value if the failure has several sufficient reasons", () => {
    const model = `const [note, a, b] = ["note", "a", "b"].map((name) => m.cell(name, 0));
    m.action("Both", {}, (s) => s.set(note, 1).set(a, 1).set(b, 1));
    m.invariant("Zero", (s) => s.get(note) >= 0 && s.get(a) + s.get(b) === 0);`;
    expect(dscheck([scratch.write("both.ts", specText({ model }))]).stdout).toContain(
      "Cause     Step 1, Both, changed note, a and b. Zero read these values.",
    );
  });

  test("shows a message that an action discards, and a goal that the complete search did not reach", () => {
    const model = `const nodes = m.scalarset("node", 1);
    const [to] = nodes;
    const net = m.network("net", nodes, { kind: "set" });
    const at = m.cell("at", 0);
    m.action("Send", {}, (s) => s.get(at) === 0 && s.set(at, 1).send(net, { type: "Commit", to }));
    m.action("Reconnect", {}, (s) => s.get(at) === 1 && s.set(at, 2).discard(net, { type: "Commit", to }));
    m.invariant("Early", (s) => s.get(at) < 2);
    m.reachable("Late", (s) => s.get(at) === 9);`;
    const { stdout } = dscheck([scratch.write("discard.ts", specText({ model })), "--continue"]);
    expect(stdout).toMatch(/Reconnect\n +discarded +->n1 {2}Commit/);
    expect(stdout).toMatch(/^Checked .*Late is NOT REACHED/m);
  });

  test("advises the diagram, unless the command has written it", () => {
    scratch.write("on.ts", specText({ model: 'm.invariant("Off", (s) => !s.get(on));' }));
    const [, words] = /diagram:\n +npx dscheck (.*)/.exec(
      dscheck(["on.ts", "--verbose"], scratch.directory).stdout,
    )!;
    const { stdout } = dscheck([...words.split(" "), "--verbose"], scratch.directory);
    expect(stdout).toContain("Wrote the html report to trace.html");
    expect(stdout).not.toContain("diagram");
  });

  test("does not break a path with spaces", () => {
    const model = 'm.invariant("ThisPropertyHasALongNameThatFillsTheLine", () => false);';
    scratch.write("my first specs/a small spec.ts", specText({ model }));
    const { stdout } = dscheck(["my first specs/a small spec.ts"], scratch.directory);
    expect(stdout).toMatch(/at my first specs.a small spec\.ts:\d+\./);
    expect(stdout).toMatch(/^ +npx dscheck diff ["']my first specs.a small spec\.ts["'] /m);
  });
});

test.each([
  [["--format", "json"], "--verbose has no effect with --format json"],
  [["--minimal-faults", "--faults", "expiries=1"], "--verbose has no effect with --minimal-faults"],
])("--verbose is refused with %j", (words, message) => {
  const { code, stderr } = dscheck(["specs/first/lock-service.ts", "--verbose", ...words]);
  expect(code).toBe(151);
  expect(stderr).toContain(message);
});

describe("reproduce", () => {
  test("starts with symptom, cause and repair, and leaves further runs to --all", () => {
    const { code, stdout } = dscheck(["reproduce", "rd-9688"]);
    expect(code).toBe(0);
    expect(stdout.match(/^\w+(?= {2})/gm)?.slice(0, 3)).toEqual(["Symptom", "Cause", "Repair"]);
    expect(stdout).toMatch(/^Trace +The trace ends when the buffer exceeds its limit, because/m);
    expect(stdout.match(/^Verdict +\w+/gm)).toEqual(["Verdict   VIOLATED", "Verdict   HOLDS"]);
    expect(linesOf(stdout).at(-1)).toBe("To see 2 more runs: npx dscheck reproduce rd-9688 --all");
  });

  test("shows every run with --all, and in JSON", { tags: "costly" }, () => {
    expect(dscheck(["reproduce", "rd-9688", "--all"]).stdout.match(/^Verdict/gm)).toHaveLength(4);
    expect(JSON.parse(dscheck(["reproduce", "rd-9688", "--format", "json"]).stdout).runs).toHaveLength(4);
  });
});
