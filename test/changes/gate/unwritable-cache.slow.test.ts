/** `dscheck ci` with a cache that it cannot write. A file takes the directory's place, because root ignores permissions. */
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

scratch.write("node_modules/.cache", "");
scratch.write("spec.ts", specText({ model: 'm.reachable("On", (s) => s.get(on));' }));
scratch.write(
  "dscheck.config.ts",
  `import { defineConfig } from "dscheck";
export default defineConfig({ checks: [{ spec: "spec.ts" }] });`,
);

const OUTSIDE_GITHUB = {
  GITHUB_ACTIONS: "",
  GITHUB_STEP_SUMMARY: "",
  GITHUB_OUTPUT: "",
  GITHUB_BASE_REF: "",
};
const ci = (...words: string[]) =>
  dscheck(["ci", "--workers", "1", ...words], scratch.directory, OUTSIDE_GITHUB);

test("the default cache gives a warning, and the checks run", () => {
  const { code, stdout, stderr } = ci("--format", "json");
  expect(stderr).toMatch(/cannot write to the cache .* with --cache, or use --no-cache/);
  expect([code, JSON.parse(stdout).checks[0].verdict]).toEqual([EXIT.ok, "holds"]);
});

test("so does a cache that the user has named", () => {
  const { code, stderr } = ci("--cache", "node_modules/.cache/own");
  expect(stderr).toMatch(/^dscheck: cannot write to the cache node_modules.\.cache.own /m);
  expect(code).toBe(EXIT.ok);
});

test("a cache that fails during the run changes no result", () => {
  expect(ci("--cache", "broken").code).toBe(EXIT.ok);
  // Neither a result nor a checkpoint can take the place of these.
  for (const name of readdirSync(join(scratch.directory, "broken"))) {
    rmSync(join(scratch.directory, "broken", name), { recursive: true });
    scratch.write(`broken/${name}/file`, "");
  }
  scratch.write("broken/checkpoints", "");
  const { code, stderr } = ci("--cache", "broken");
  expect(stderr).toContain("starting over without a checkpoint");
  expect(stderr).toMatch(/cannot write to the cache broken .* so the next run repeats this check/);
  expect(code).toBe(EXIT.ok);
});
