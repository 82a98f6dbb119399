/** Any number of rounds selects `--reduce`. */

import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { inSpecs } from "../../../src/base/os/packaged.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const PAXOS = inSpecs("plain/paxos.ts");
const parameters = { nodes: 2, ballots: "any" };
const OPTIONS = { set: parameters, workers: 1, types: "off" } as const;

const run = (words: readonly string[]) =>
  dscheck([PAXOS, "--set", "ballots=any", "--workers", "1", "--types", "off", ...words], scratch.directory);

function ci(more: object) {
  const config = { types: "off", checks: [{ spec: PAXOS, parameters, ...more }] };
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify(config)});`,
  );
  return dscheck(["ci", "--workers", "1"], scratch.directory);
}

test("check() gives the result that it gives with reduce: true", async () => {
  const { reduce, properties } = await checked(PAXOS, { ...OPTIONS, reduce: true });
  expect(await checked(PAXOS, OPTIONS)).toMatchObject({ verdict: "holds-within", reduce, properties });
});

test("the report of a violation does not name --reduce", { tags: "costly" }, () => {
  const { code, stdout } = run(["--set", "bug=votes-ignored", "--verbose"]);
  expect(code).toBe(EXIT.invariant);
  expect(stdout).toMatch(/^Command .*=any/m);
  expect(stdout).not.toContain("--reduce");
});

test("ci passes without its checkpoint, but refuses counts", { tags: "costly" }, () => {
  expect(ci({ counts: { distinct: 0 } })).toMatchObject({
    code: EXIT.option,
    stderr: expect.stringContaining('remove "counts"'),
  });
  expect(ci({})).toMatchObject({ code: EXIT.ok, stdout: expect.stringContaining("sets") });
});

test.for([{ maxDepth: 3 }, { simulate: true, maxStates: 200 }])("%o keeps its search", async (options) => {
  const { reduce, states } = await checked(PAXOS, { ...OPTIONS, ...options });
  expect(reduce).toBeUndefined();
  expect(states.generated).toBeGreaterThan(0);
});

test.for([{ reduce: false }, { deadlock: true }])("%o is not overridden", async (options) => {
  const [[name, value]] = Object.entries(options);
  await expect(checked(PAXOS, { ...OPTIONS, ...options })).rejects.toThrow(`${name}: ${value}`);
});

test.for(["--checkpoint saved", "--faults loss=1 --minimal-faults"])("%s is refused", (words) => {
  expect(run(words.split(" "))).toMatchObject({
    code: EXIT.option,
    stderr: expect.stringMatching(/any number of ballots, this search would never end.* give a number/),
  });
});
