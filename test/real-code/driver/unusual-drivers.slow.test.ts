/** Correct drivers that use the protocol in unusual ways. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { dscheck, ROOT } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";

const PROGRAMS = join(ROOT, "test/real-code/driver/fixtures/unusual");
const HAS_PYTHON = spawnSync("python3", ["--version"]).status === 0;

afterEach(() => void vi.unstubAllEnvs());

async function check(spec: string, options: CheckOptions, environment: Record<string, string> = {}) {
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const report = await checked(join(PROGRAMS, spec), options);
  return { ...report, noteIds: (report.notes ?? []).map(({ kind, name }) => `${kind}:${name}`) };
}

describe("a driver function whose data loses nothing that is read", () => {
  test.each([
    ["getter-message.ts", "body"],
    ["getter-view.ts", "view"],
    ["instance-argument.ts", "argument"],
    ["callback.ts", "done"],
  ])("%s holds, but has a doubt about the field %s", async (spec, field) => {
    expect(await check(spec, {})).toMatchObject({
      exitCode: 150,
      verdict: "in-doubt",
      states: { generated: 21, distinct: 15 },
      noteIds: [`driver-data:${field}`],
    });
  });
});

async function expectViolationInWalk(DRIVER: string) {
  const report = await check("ring.ts", { simulate: true }, { DRIVER });
  expect(report).toMatchObject({ exitCode: 12, violations: [{ property: "Few", steps: 16 }] });
  expect(report.simulation?.walks).toBeGreaterThan(0);
  return report;
}

describe("a driver process", { tags: "costly" }, () => {
  test.runIf(HAS_PYTHON)("may use the streams of asyncio", async () => {
    await expectViolationInWalk("python3 asyncio-driver.py");
  });

  test("gets no unknown field in an exhaustive search", async () => {
    const report = await check("ring.ts", {}, { DRIVER: "node hello-driver.mjs rejects", LIMIT: "2" });
    expect(report).toMatchObject({ exitCode: 12, violations: [{ property: "Few", steps: 4 }] });
  });

  test("may have fields of its own in the answer to hello, which get notes", async () => {
    const report = await check("ring.ts", {}, { DRIVER: "node hello-driver.mjs own-fields", LIMIT: "2" });
    expect(report).toMatchObject({ exitCode: 12, violations: [{ property: "Few", steps: 4 }] });
    expect(report.noteIds.sort()).toEqual([
      "driver-hello:links",
      "driver-hello:members",
      "driver-hello:timers",
    ]);
  });
});

test("a driver process may rely on walks needing no digest", { tags: "costly" }, async () => {
  await expectViolationInWalk("node hello-driver.mjs needs");
});

test.each([{}, { expect: "nothing-found" } as const])(
  "--simulate --max-states %j takes a sample of a tiny library, which then holds",
  { tags: "costly" },
  async (more) => {
    const options = { simulate: true, maxStates: 1000, allowNotes: ["never-enabled:Deliver"], ...more };
    expect(await check("digits.ts", options)).toMatchObject({
      exitCode: 0,
      verdict: "holds",
      states: { generated: 2407, distinct: 401 },
    });
  },
);

describe("a Raft driver that needs two voters", () => {
  function started(refusal: string) {
    const settings = [`driver=node two-voters-driver.mjs ${refusal}`, "shapes=1", "removals=1"];
    const words = ["raft-library", ...settings.flatMap((one) => ["--set", one]), "--max-depth", "1"];
    // The command finds the spec by its name, and runs the driver in its working directory.
    return JSON.parse(dscheck([...words, "--workers", "1", "--format", "json"], PROGRAMS).stdout);
  }

  test.each([
    ["exit", "its process exits"],
    ["error", "needs two voters"],
    ["crashed", "needs two voters"],
  ])("may refuse one voter by %s, and starts with two and three", { tags: "costly" }, (refusal, reason) => {
    const report = started(refusal);
    expect(report).toMatchObject({
      error: null,
      violations: [],
      notes: [{ kind: "spec", name: "shape-1-voter" }],
    });
    expect(report.notes[0].message).toContain(reason);
    expect(report.levels[0]).toBe(2);
  });

  test("gets an error that names the members if its answer is invalid", () => {
    expect(started("nonsense").error.message).toContain('"voters":[1]');
  });
});
