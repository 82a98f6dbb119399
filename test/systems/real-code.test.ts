/** The drivers of examples/drivers on the real libraries. `.ci/systems` runs the tests whose names start with "quick". */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { realAnswers } from "./library-runs.ts";
import { output } from "./programs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const EXAMPLE = join(ROOT, "examples/drivers/etcd");

/** Builds the driver for a version of etcd's library, and searches it. */
function search(version: string, words: readonly string[]) {
  const old = version.startsWith("v3.1") ? ["-tags", "v31", "-modfile", `${version}.mod`] : [];
  const text = readFileSync(join(EXAMPLE, "spec.ts"), "utf8");
  const flags = old.length > 0 ? "" : " -async-nodes= -batching-nodes=";
  const edited = text
    .replace("../../../", ROOT.replaceAll("\\", "/"))
    .replace('"./driver"', `"./driver${flags}"`);
  const spec = scratch.write(`${version}/spec.ts`, edited);
  output("go", ["build", "-buildvcs=false", ...old, "-o", join(spec, "../driver")], EXAMPLE);
  const { implementation, verdict, states, violations } = JSON.parse(
    dscheck([spec, ...words, "--format", "json"]).stdout,
  );
  expect(implementation.library).toContain(version);
  return {
    verdict,
    distinct: states.distinct,
    violated: violations.map(({ property, steps }: Record<string, string>) => [property, steps]),
  };
}

const TWO_NODES = ["--nodes", "2", "--set", "elections=2", "--set", "reads=1"];

describe("etcd", () => {
  test("quick: the spec's counterexample is a stale read in v3.1.1, and impossible in v3.1.2", () => {
    expect(realAnswers("et-7331")).toEqual([
      "github.com/coreos/etcd v3.1.1: reproduced",
      "github.com/coreos/etcd v3.1.2: cannot follow",
    ]);
  });

  test("quick: a search of v3.1.1 finds the stale read without a model", () => {
    expect(search("v3.1.1", TWO_NODES).violated).toEqual([["Linearizable", 14]]);
  });

  test.each([
    ["v3.1.2", TWO_NODES, 8_402],
    // The synced commit index is part of a node's state, so it adds states even without restarts.
    ["v3.7.0", TWO_NODES, 9_608],
    ["v3.7.0", ["--faults", "restart=1"], 373_990],
  ])("%s holds with %j", (version, words, distinct) => {
    expect(search(version, words)).toEqual({ verdict: "holds-within", distinct, violated: [] });
  });
});

test.each(["cr-372", "cr-fig8"])("Debian 12's libraft has %s", (id) => {
  expect(realAnswers(id)).toEqual(["the installed libraft: reproduced"]);
});
