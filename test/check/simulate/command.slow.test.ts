/** `--simulate`: which searches it makes, what it tells, and that the same seed finds the same. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Five counters to `most`, one of which must not follow another at once; 1,000 states of a level are too few for all. */
const large = (most: number): string =>
  scratch.write(
    "large.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "large", parameters: {}, model(m) {
  const places = m.orderedIds("place", 5);
  const count = m.perNode("count", places, 0);
  m.action("Up", { p: places }, (s, { p }) => (s.get(count, p) < 5 ? s.update(count, p, (n) => n + 1) : undefined));
  m.final("Full", () => true);
  m.invariant("Few", (s) => places.count((p) => s.get(count, p) === 5) < ${most});
} });
`,
  );

test("a counterexample has no needless step, and the same seed finds it again", { tags: "costly" }, () => {
  const found = (workers: string) => {
    const { code, stdout } = dscheck([large(2), "--simulate", "--seed", "3", "--workers", workers]);
    expect(code).toBe(12);
    return stdout.replaceAll(/\n(Time|Search).*/g, "");
  };
  const text = found("1");
  expect(text).toContain("VIOLATED: invariant Few after 10 steps");
  expect(found("2")).toBe(text.replace("1 worker;", "2 workers;"));
});

test("a model that a sample covers completely gets a verdict", { tags: "costly" }, () => {
  const { code, stdout } = dscheck([large(6), "--simulate"]);
  expect(stdout).toContain("HOLDS: every property holds in every reachable state");
  expect(stdout).toContain("7,776 distinct, 0 queued");
  expect(code).toBe(0);
});

test.each([
  [["--vary"], "--vary has no effect without --simulate"],
  [["--simulate", "--vary", "--continue"], "--vary cannot be combined with --continue"],
  [["--simulate", "--repeat", "w1..2"], '--repeat: "w1..2" is not a key'],
  [["--seed", "1"], "--seed has no effect without --simulate"],
  [
    ["--simulate", "--minimal-faults", "--faults", "loss=1"],
    "--simulate cannot be combined with --minimal-faults, which needs complete searches",
  ],
])("%j is refused", (words, message) => {
  const { code, stderr } = dscheck(["test/fixtures/ten.ts", ...words]);
  expect(stderr).toContain(message);
  expect(code).toBe(151);
});

test("--vary finds figure 8 beyond the default budgets, and its command gives the same trace", {
  tags: "costly",
  timeout: 400_000,
}, () => {
  const words =
    "specs/raft.ts --set bug=commit-old-term --property StateMachineSafety --simulate --vary --max-states 20000 --format json";
  const report = JSON.parse(dscheck(words.split(" ")).stdout);
  expect(report.parameters).toMatchObject({ nodes: 3, maxElections: 4, requests: 2, restart: 0 });
  expect(report.simulation.spent).toEqual({ elections: 4, requests: 2 });
  const again = dscheck([...report.command.split(" ").slice(2), "--workers", "3", "--format", "json"]);
  expect(again.code).toBe(12);
  expect(JSON.parse(again.stdout).violations).toEqual(report.violations);
});
