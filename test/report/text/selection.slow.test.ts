/** The words of a report if options turn checks or reductions off. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const clock = (body: string): string => `import { assert, defineSpec } from "dscheck";
export default defineSpec({ name: "clock", model(m) {
  const hour = m.cell("hour", 0);
  assert(hour !== null, "this runs before the search");
  ${body}
} });`;

const TICK = 'm.action("Tick", {}, (s) => s.set(hour, (s.get(hour) + 1) % 3));';

function check(body: string, ...words: string[]): string {
  const { code, stdout, stderr } = dscheck([
    scratch.write("clock.ts", clock(body)),
    "--workers",
    "1",
    ...words,
  ]);
  expect(code, stderr).toBe(0);
  return stdout;
}

test("a spec with only assertions says that they hold, and accepts --no-symmetry without a scalarset", () => {
  const asserting = `${TICK} m.action("Look", {}, (s) => { assert(s.get(hour) < 3, "late"); return s; });`;
  expect(check(asserting, "--no-deadlock", "--no-symmetry")).toContain("HOLDS: every assertion holds");
});

test("--no-properties is named, and an assertion outside the search does not count", () => {
  const report = check(
    `${TICK} m.invariant("Early", (s) => s.get(hour) < 3);`,
    "--no-properties",
    "--no-deadlock",
  );
  expect(report).toContain("COUNTED the states only");
  expect(report).toContain("only 0 of 1 properties checked (--no-properties)");
});
