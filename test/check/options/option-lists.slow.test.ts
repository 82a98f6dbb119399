/** Lists with commas, and other forms in which users type the values of options. */
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import type { CheckReport } from "../../../src/index.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

scratch.write(
  "spec.ts",
  specText({
    before: 'import { faultBudget } from "dscheck";',
    parameters: 'slips: faultBudget({ default: 0, meaning: "slips" })',
    model: `const slips = m.faultBudget("slips", p.slips);
    m.action("Slip", (s) => s.spend(slips).set(on, false));
    for (const name of ["A", "B", "C", "A,B"]) m.invariant(name, (s) => s.get(on) !== null);`,
  }),
);

function reportOf(words: readonly string[]): CheckReport {
  return JSON.parse(
    dscheck(["spec.ts", ...words, "--workers", "1", "--format", "json"], scratch.directory).stdout,
  );
}

test.each([
  ["--skip-property", "A, C,", ["B", "A,B"]],
  ["--skip-property", "A,B", ["A", "B", "C"]],
  ["--property", "C,A,B", ["C", "A,B"]],
])("%s %j checks %j", (flag, list, names) => {
  expect(reportOf([flag, list]).properties.map(({ name }) => name)).toEqual(names);
});

test("a fault may be ANY, and its list may end with a comma", () => {
  expect(reportOf(["--faults", "slips=ANY,"])).toMatchObject({
    exitCode: EXIT.ok,
    parameters: { slips: "any" },
  });
});

test.each([
  ["--property", "A,D", "has no property D"],
  ["--faults", "slips=all", '"all" is not a whole number or "any"'],
  ["--faults", ",", "--faults ,: expected fault=count"],
])("%s %j is refused", (flag, value, message) => {
  expect(reportOf([flag, value]).error).toMatchObject({
    code: EXIT.option,
    message: expect.stringContaining(message),
  });
});
