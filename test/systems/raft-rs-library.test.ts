/** The driver of examples/drivers/raft-rs on three versions of the library. It needs cargo, and compiles for minutes. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { buildDriver } from "./drivers.ts";
import { output } from "./programs.ts";

const EXAMPLE = join(ROOT, "examples/drivers/raft-rs");
const scratch = new Scratch();
afterAll(() => scratch.remove());

beforeAll(() => {
  // All builds share their dependencies, including the builds of `reproduce --real`.
  process.env.CARGO_TARGET_DIR ??= join(scratch.directory, "target");
  const spec = readFileSync(join(EXAMPLE, "spec.ts"), "utf8").replace(
    "../../../",
    ROOT.replaceAll("\\", "/"),
  );
  for (const version of ["0.4.3", "0.6.0", "0.7.0"]) {
    const root = join(scratch.write(`${version}/spec.ts`, spec), "..");
    cpSync(join(buildDriver("raft-rs", `v${version}`).directory, "bin"), join(root, "bin"), {
      recursive: true,
    });
  }
});

function search(version: string, words: readonly string[]) {
  const { verdict, states, violations } = JSON.parse(
    dscheck([join(scratch.directory, version, "spec.ts"), ...words, "--format", "json"]).stdout,
  );
  return {
    verdict,
    distinct: states.distinct,
    violated: violations.map(({ property, steps }: Record<string, string>) => [property, steps]),
  };
}

const TWO_RESTARTS = ["--nodes", "2", "--set", "elections=2", "--faults", "restart=2"];

test("the spec's counterexample loses a committed entry in 0.4.3, and not in 0.6.0", () => {
  const { code, stdout, stderr } = dscheck(["reproduce", "raft-rs-128", "--real", "--format", "json"]);
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).real).toMatchObject([
    { library: "raft-rs 0.4.3", answer: "reproduced", property: "LeaderCompleteness" },
    { library: "raft-rs 0.6.0", answer: "not reproduced" },
  ]);
});

test("a search of 0.4.3 finds the lost entry without a model", () => {
  expect(search("0.4.3", TWO_RESTARTS).violated).toEqual([["LeaderCompleteness", 10]]);
});

test.each([
  ["0.6.0", TWO_RESTARTS, 20_146],
  ["0.7.0", TWO_RESTARTS, 20_146],
  ["0.7.0", ["--faults", "restart=1"], 998_455],
  ["0.7.0", ["--nodes", "2", "--set", "elections=2", "--set", "reads=1", "--set", "heartbeats=1"], 291_728],
])("%s holds with %j", (version, words, distinct) => {
  expect(search(version, words)).toEqual({ verdict: "holds-within", distinct, violated: [] });
});

function simulate(version: string, flags = "") {
  const { stdout } = dscheck([
    ...["raft-library", "--set", `driver=${buildDriver("raft-rs", version).command} ${flags}`, "--simulate"],
    ...["--set", "without=remove,NextAboveMatch", "--max-states", "15000", "--max-seconds", "240"],
    ...["--format", "json"],
  ]);
  return JSON.parse(stdout);
}

test("walks find the missing sync of 0.4.3", () => {
  expect(simulate("v0.4.3").violations).toMatchObject([
    { property: expect.stringMatching(/^(CommittedOnMajority|LeaderCompleteness|NoCrash|Progress)/) },
  ]);
});

test.each([
  ["v0.6.0", ""],
  ["v0.7.0", "--prevote --check-quorum"],
])("walks find nothing in %s %s", (version, flags) => {
  const { violations, simulation } = simulate(version, flags);
  expect(violations).toEqual([]);
  expect(simulation.steps).toBeGreaterThan(10_000);
});

test("0.7.0 shows each finding without dscheck", () => {
  const words = ["test", "--quiet", "--release", "--locked", "--test", "confirm"];
  expect(output("cargo", words, join(EXAMPLE, "v0.7.0"))).toContain("3 passed");
});
