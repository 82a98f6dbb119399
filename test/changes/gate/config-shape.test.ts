import { expect, test } from "vitest";
import { shapedConfig } from "../../../src/changes/gate/config-shape.ts";

const wrong = (what: string, message: string, landmark: unknown): Error =>
  new Error(`${what}: ${message} (near ${landmark})`);

const withCheck = (fields: object): object => ({ checks: [{ spec: "a.ts", ...fields }] });

test("a configuration gets its defaults, and a check keeps its options", () => {
  expect(shapedConfig(withCheck({ deadlock: false }), wrong)).toEqual({
    checks: [{ spec: "a.ts", deadlock: false }],
    scenarios: [],
    reportDirectory: "dscheck-report",
    reports: ["junit", "sarif", "markdown", "html", "itf", "scenario"],
  });
});

test.each([
  [[], "defineConfig(): expected an object, got []"],
  [Promise.resolve(), "defineConfig(): expected a plain object, got a promise; await it first"],
  [{}, "checks: is missing; add it"],
  [{ checks: [] }, "checks: expected a list of at least one check, got [] (near checks)"],
  [{ checks: [null] }, "checks[0]: expected an object, got null"],
  [{ checks: [{ spce: "a.ts" }] }, "checks[0]: unknown field spce; did you mean spec? (near spce)"],
  [
    { ...withCheck({}), reports: ["html", "pdf"] },
    'reports[1]: unknown value "pdf"; choose from junit, sarif',
  ],
  [{ ...withCheck({}), strict: 1n }, "strict: expected true or false, got 1n (near strict)"],
  [withCheck({ name: " " }), "checks[0]: name: expected one line"],
  [withCheck({ name: "-x" }), "checks[0]: name: expected one line"],
  [withCheck({ parameters: [] }), "checks[0]: parameters: expected an object, got [] (near a.ts)"],
  [withCheck({ counts: { depth: -1 } }), "checks[0]: counts: depth: expected a whole number, got -1"],
  [withCheck({ counts: { depth: undefined } }), "counts: depth: expected a whole number, got undefined"],
])("a wrong configuration is refused with its field and value: %#", (given, message) => {
  expect(() => shapedConfig(given, wrong)).toThrow(message);
});
