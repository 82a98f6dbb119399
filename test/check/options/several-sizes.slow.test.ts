/** Which callers search several sizes. The spec is safe until a restart makes a node forget its vote. */
import { createRequire } from "node:module";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { checkOptions, type RawOptions } from "../../../src/check/options/options.ts";
import { withSizes } from "../../../src/check/options/several-sizes.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const { assertHolds }: typeof import("../../../src/index.ts") = createRequire(import.meta.url)(
  "../../../dist/index.js",
);

const scratch = new Scratch();
afterAll(() => scratch.remove());
afterEach(() => vi.unstubAllEnvs());

const ELECTION = scratch.write(
  "election.ts",
  `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "election",
  model(m) {
    const nodes = m.scalarset("node", 3);
    const vote = m.perNode("vote", nodes, null, { persistent: false });
    const leads = m.perNode("leads", nodes, false);
    m.action("Vote", { i: nodes, j: nodes }, (s, { i, j }) => s.get(vote, i) === null && s.set(vote, i, j));
    m.action("Lead", { i: nodes }, (s, { i }) => {
      const votes = nodes.count((j) => s.get(vote, j) === i);
      return votes >= nodes.majority && !s.get(leads, i) && s.set(leads, i, true);
    });
    m.invariant("OneLeader", (s) => nodes.count((i) => s.get(leads, i)) <= 1);
    m.final("AllVoted", (s) => nodes.every((i) => s.get(vote, i) !== null));
  },
});`,
);

test.each<[RawOptions, string]>([
  [{}, "several"],
  [{ set: { fixed: true, quorum: "majority", modelOf: "0.6.0" } }, "several"],
  [{ expect: "holds", only: "safety", maxSeconds: 5 }, "several"],
  [{ nodes: 3, oneModel: false }, "several"],
  [{ oneModel: true }, "one"],
  [{ nodes: 3 }, "one"],
  [{ set: { requests: 1 } }, "one"],
  [{ set: { requests: "1" } }, "one"],
  [{ set: { maxTerm: "any" } }, "one"],
  [{ faults: { restart: 0 } }, "one"],
  [{ expect: "violated" }, "one"],
  [{ maxDepth: 3 }, "one"],
])("a program with %j gets the sizes: %s", (raw, sizes) => {
  vi.stubEnv("DSCHECK_ONE_MODEL", "");
  expect(withSizes(checkOptions(raw, "program")).sizes).toBe(sizes);
});

test("the plain command keeps its sizes with --nodes", () => {
  vi.stubEnv("DSCHECK_ONE_MODEL", "");
  expect(withSizes(checkOptions({ nodes: "3" }, "command"), true).sizes).toBe("several");
});

test("check() finds the bug that needs a restart, unless it asks for one model", async () => {
  expect((await checked(ELECTION)).exitCode).toBe(0);
  vi.stubEnv("DSCHECK_ONE_MODEL", "");
  expect((await checked(ELECTION, { oneModel: true })).exitCode).toBe(0);
  expect(await checked(ELECTION)).toMatchObject({ exitCode: 12, parameters: { restart: 1 } });
});

test("assertHolds rejects with that bug", async () => {
  vi.stubEnv("DSCHECK_ONE_MODEL", "");
  await expect(assertHolds(ELECTION, { workers: 1 })).rejects.toThrow(/^.*OneLeader.*restart=1/s);
});

test("--expect holds and the gate fail for that bug", () => {
  const codeOf = (...words: string[]): number | null =>
    dscheck([...words, "--workers", "1"], scratch.directory, { DSCHECK_ONE_MODEL: "" }).code;
  expect(codeOf("election.ts", "--expect", "holds")).toBe(1);
  expect(codeOf("election.ts", "--expect", "holds", "--faults", "restart=0")).toBe(0);
  const config = 'export default defineConfig({ checks: [{ spec: "election.ts" }] });';
  scratch.write("dscheck.config.ts", `import { defineConfig } from "dscheck"; ${config}`);
  expect(codeOf("ci")).toBe(1);
});
