import { existsSync, linkSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { ENGINE, FORMATS } from "../../../../src/base/formats.ts";
import { packageVersion } from "../../../../src/base/os/version.ts";
import {
  ownDirectory,
  resumedDirectory,
} from "../../../../src/check/stored-searches/checkpoints/versions.ts";
import { CORRECTIONS, correctionsSince } from "../../../../src/check/stored-searches/upgrade/corrections.ts";
import type { Evidence } from "../../../../src/check/stored-searches/upgrade/evidence.ts";
import { ParsedModule } from "../../../../src/sanitizer/lint/parsed-module.ts";
import { DirectoryStorage } from "../../../../src/search/disk/directory-storage.ts";
import { Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("every engine number lists its corrections", () => {
  expect(Object.keys(CORRECTIONS).map(Number)).toEqual(Array.from({ length: ENGINE - 1 }, (_, at) => at + 2));
});

describe("the corrections of engine 6", () => {
  const evidence = (tla: string | null, words: string[] = [], model = {}, tables = {}): Evidence => ({
    tla,
    words,
    module: new ParsedModule("", []),
    search: {
      tables,
      model: {
        sets: [],
        variables: [],
        actions: [],
        instances: 0,
        checks: [],
        limits: [],
        kinds: [],
        ...model,
      },
    },
  });
  const symmetric = { sets: [["node", 3, true]] };
  const IDENTITY = "comparisons by object identity and reads of the clock";
  const INSTANCES = "ENABLED, fairness and \\cdot in instances";

  test.each<[string, Evidence, string[]]>([
    ["TypeScript", evidence(null), [IDENTITY, "the audit"]],
    ["TypeScript with a full audit", evidence(null, ["--audit", "full"]), [IDENTITY]],
    ["split variables", evidence(null, ["--no-audit"], { plans: {} }), [IDENTITY, "ranges that use filter"]],
    [
      "m.ignore",
      evidence(null, ["--no-audit"], {}, { "ignoring reads fields": [0] }),
      [IDENTITY, "m.ignore"],
    ],
    ["TLA+ with fairness", evidence("WF_x(A) /\\ ENABLED A"), []],
    ["TLA+ with an instance", evidence("I == INSTANCE Other"), []],
    ["TLA+ with an instance and fairness", evidence("I == INSTANCE Other SF_x(A)"), [INSTANCES]],
    ["TLA+ with an instance and ENABLED", evidence("INSTANCE Other ENABLED A"), [INSTANCES]],
    ["TLA+ with a composition", evidence("A ⋅ B"), [INSTANCES]],
    ["TLA+ with symmetry", evidence("", [], symmetric), ["the audit"]],
    ["TLA+ with symmetry and a full audit", evidence("", ["--audit", "full"], symmetric), []],
    [
      "TLA+ where warnings decide",
      evidence("", ["--expect", "holds-without-warnings"]),
      ["warnings about EXCEPT and UNCHANGED"],
    ],
  ])("%s", (_, known, subjects) => {
    expect(CORRECTIONS[6]!.filter(({ affects }) => affects(known)).map(({ subject }) => subject)).toEqual(
      subjects,
    );
  });

  test("do not decide for an earlier engine, or without evidence", () => {
    expect(correctionsSince(3, evidence(""))).toEqual(["the choice of representative states under symmetry"]);
    expect(correctionsSince(5, null)).toHaveLength(CORRECTIONS[6]!.length);
    expect(correctionsSince(ENGINE, null)).toEqual([]);
  });
});

test("resume reads this version's search, else that of the latest engine which is not later than its own", () => {
  const directory = join(scratch.directory, "kept");
  const beside = `dscheck-${packageVersion()}-engine-${ENGINE}`;
  const store = (name: string, version: string, engine: number): string => {
    const fields = { format: FORMATS.checkpoint, engine, about: { version } };
    scratch.write(join("kept", name, "checkpoint.json"), JSON.stringify(fields));
    return join(directory, name);
  };
  expect(ownDirectory(directory)).toBe(directory);
  store("", "0.0.1", 2);
  store("dscheck-9.0.0-engine-99", "9.0.0", 99);
  expect([resumedDirectory(directory), ownDirectory(directory)]).toEqual([
    directory,
    join(directory, beside),
  ]);
  const newer = store("dscheck-0.0.2-engine-3", "0.0.2", 3);
  expect(resumedDirectory(directory)).toBe(newer);
  expect(existsSync(join(directory, beside))).toBe(false);
  const own = store(beside, packageVersion(), ENGINE);
  expect(resumedDirectory(directory)).toBe(own);
});

test("a state file that replaces a leftover hard link leaves the linked file as it is", () => {
  const old = scratch.write("old.bin", "old states");
  linkSync(old, join(scratch.directory, "sorted-1-0.bin"));
  const storage = new DirectoryStorage(scratch.directory);
  for (const text of ["new ", "states"]) storage.append("sorted-1-0.bin", Buffer.from(text));
  expect(readFileSync(old, "utf8")).toBe("old states");
  expect(readFileSync(join(scratch.directory, "sorted-1-0.bin"), "utf8")).toBe("new states");
});
