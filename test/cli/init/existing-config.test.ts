/** The advice of `dscheck init` on the configuration of an existing project. */
import { expect, test } from "vitest";
import { configLacks } from "../../../src/cli/init/existing-config.ts";

const lacksOf = (fields: string) =>
  configLacks(`export default defineConfig({ ${fields} } as CiConfig);`, "a.ts");

test.each([
  'types: "error", checks: [{ spec: "a.ts" }]',
  '/* strict: true, */ checks: [{ spec: "a.ts" }]',
  'checks: [{ spec: "a.ts", parameters: { strict: true } }]',
  'checks: [{ spec: "a.ts", strict: true }, { spec: "b.ts" }]',
])("init asks for strict in { %s }", (fields) => {
  expect(lacksOf(fields)).toContain('add "strict: true"');
});

test.each([
  'strict: true, checks: [{ spec: "a.ts" }]',
  '"strict": false, "checks": checksOf("a.ts")',
  'checks: [{ spec: "a.ts", strict }]',
])("init accepts { %s }", (fields) => {
  expect(lacksOf(fields)).toBeNull();
});

test("init asks for strict also if the configuration lacks the first spec", () => {
  expect(lacksOf("checks")).toMatch(/^does not list a\.ts.* It also has no "strict"/);
});
