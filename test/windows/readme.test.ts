/** The README's commands that need only Node.js. Those of `init` are in project.test.ts. */
import { expect, test } from "vitest";
import { expectReadmeOutput, wordsFor } from "./readme.ts";
import { DSCHECK, Terminal } from "./terminal.ts";

const clone = new Terminal();

test("Raft holds with three nodes", () => {
  expect(clone.report("specs/raft.ts --nodes 3")).toMatchObject({
    verdict: "holds-within",
    states: { generated: 9972, distinct: 3449 },
  });
});

test("Raft holds with five nodes", () => {
  expect(clone.report("specs/raft.ts --nodes 5 --one-model")).toMatchObject({
    verdict: "holds-within",
    states: { generated: 5_455_540, distinct: 883_455 },
  });
});

test("the paper's Raft prints the sample of its guide", () => {
  const words = "examples/paper/raft.ts --set maxTerm=any --faults restart=any,duplication=any";
  expectReadmeOutput(words, clone.run(`${DSCHECK} ${words}`).stdout, "docs/protocols/SPECS.md");
});

test("reproduce finds the trace of the manual's picture", () => {
  const { stdout } = clone.run(`${DSCHECK} reproduce mallory-11`);
  expect(stdout).toContain("VIOLATED: invariant DiskIsMemory after 16 steps");
});

test.each([
  ["specs/plain/zab-star.ts", "106,854", "docs/protocols/ZAB.md"],
  ["specs/raft.ts --reduce", "41,247", "docs/protocols/RAFT.md"],
])("the strongest check of %s holds with %s sets", (spec, sets, page) => {
  // On Windows, the default limit is too low for Raft on most machines.
  const { stdout } = clone.run(`${DSCHECK} ${wordsFor(spec, page)} --max-memory 3GiB`);
  expect(stdout).toContain("HOLDS WITHIN BOUNDS");
  expect(stdout).toContain(`${sets} stored, 0 queued`);
});

test("bugs lists the published bugs", () => {
  const { stdout } = clone.run(`${DSCHECK} bugs`);
  for (const id of ["mallory-11", "et-7331", "zk-4646"]) expect(stdout).toContain(id);
});

test("a check finds the bug of a TLA+ module", () => {
  expect(clone.report("examples/tla/Lock.tla", 12)).toMatchObject({
    violations: [{ property: "InOrder", steps: 5 }],
    states: { generated: 39, distinct: 31 },
  });
});

test("tlc finds that bug too", () => {
  const { stdout } = clone.run(`${DSCHECK} tlc examples/tla/Lock.tla`, 12);
  expect(stdout).toContain("39 states generated, 31 distinct states found");
});
