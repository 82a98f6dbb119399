/** The advice on the strongest check of a protocol. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { inSpecs } from "../../../src/base/os/packaged.ts";
import { slashed } from "../../../src/base/os/paths.ts";
import { strongestCheck, strongestChecks } from "../../../src/check/advice/strongest.ts";
import { checkOptions } from "../../../src/check/options/options.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function commandAfter(spec: string, directory = ROOT): string | undefined {
  const small = spec.endsWith("raft.ts") ? ["--set", "maxElections=1"] : ["--faults", "disconnect=0"];
  const { code, stdout } = dscheck(
    [
      spec,
      "--nodes",
      "5",
      ...small,
      "--set",
      "requests=1",
      "--only",
      "guarantees",
      "--workers",
      "1",
      "--types",
      "off",
    ],
    directory,
  );
  expect(code).toBe(0);
  return / {2}To check (?!again).*?(npx [^\n]*)/ms.exec(stdout)?.[1];
}

test.for(strongestChecks())(
  "a pass leads to the manual's command for $spec",
  { tags: "costly" },
  ({ after, spec }) => {
    const command = commandAfter(`specs/${after[0]}`);
    expect(command).toContain(spec);
    const page = `docs/protocols/${spec.includes("zab") ? "ZAB" : "RAFT"}.md`;
    expect(readFileSync(join(ROOT, page), "utf8").split("\n")).toContain(command);
  },
);

test("the command names the packaged file from another directory", { tags: "costly" }, () => {
  expect(commandAfter(inSpecs("zab.ts"), scratch.directory)).toContain(slashed(inSpecs("plain/zab-star.ts")));
});

test("only the unchanged protocol has the line", () => {
  const hasLine = ({ path = inSpecs("raft.ts"), isRecorded = true, set = {}, nodes = 5 }) => {
    const options = { ...checkOptions({ set }, "program"), printsText: true };
    const run = { shortcuts: { isRecorded }, parameters: { nodes } } as unknown as RunInfo;
    return strongestCheck(path, run, options).length > 0;
  };
  expect(hasLine({ set: { requests: 1 } })).toBe(true);
  expect(hasLine({ nodes: 3 })).toBe(false);
  expect(hasLine({ isRecorded: false })).toBe(false);
  expect(hasLine({ path: scratch.write("specs/raft.ts", readFileSync(inSpecs("raft.ts"))) })).toBe(false);
  expect(hasLine({ set: { bug: "vote-not-persisted" } })).toBe(false);
});

test("a search without a pass has no such line", { tags: "costly" }, () => {
  const { code, stdout } = dscheck(
    ["specs/raft.ts", "--nodes", "5", "--max-states", "1", "--workers", "1"],
    ROOT,
  );
  expect([code, stdout.includes("To check ")]).toEqual([152, false]);
});
