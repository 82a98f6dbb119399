/**
 * Programs that were written against earlier releases: their packaged specs, and the examples of their documents. They compile
 * with today's types, and have the verdicts and counts that their release gave. Each difference is in corrections.ts, with its reason.
 */
import { cpSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { FROZEN_VERSIONS, frozen } from "../../scripts/frozen/releases.js";
import { dscheck, Scratch } from "../cli/binary.ts";
import { CORRECTIONS } from "./corrections.ts";
import { COMPILING_MS, compile, HERE, outcomeOf, recorded } from "./programs.ts";

test("programs of earlier releases compile with today's types", {
  tags: "costly",
  timeout: COMPILING_MS,
}, () => {
  // tsconfig.json includes every release that is unpacked.
  for (const version of FROZEN_VERSIONS) frozen(version);
  expect(compile(HERE)).toBe("");
});

describe("programs of earlier releases have the outcome that these gave", { tags: "costly" }, () => {
  // The reports are a few lines on the modules, so modules.slow.test.ts runs them.
  const programs = recorded.filter(({ program }) => !program.includes("/reports/"));
  test.each(programs)("$program", async ({ program, set = {}, ...outcome }) => {
    const expected = { ...outcome, ...CORRECTIONS.find((one) => one.program === program)?.now };
    expect(await outcomeOf(frozen(program), set, outcome)).toEqual(expected);
  });
});

test("the project from init of the first release has its recorded results", { tags: "costly" }, () => {
  const scratch = new Scratch();
  try {
    scratch.write("dscheck.config.ts", readFileSync(frozen("0.1.0-pre.1/init/dscheck.config.ts"), "utf8"));
    scratch.write(
      "specs/lock-service.ts",
      readFileSync(frozen("0.1.0-pre.1/specs/first/lock-service.ts"), "utf8"),
    );
    const { code, stdout } = dscheck(["ci"], scratch.directory);
    expect(stdout).toContain("3 of 3 checks as expected");
    expect(code).toBe(0);
  } finally {
    scratch.remove();
  }
});

test("the project from init of 0.4.0 has its recorded results", { tags: "costly" }, () => {
  const scratch = new Scratch();
  try {
    cpSync(frozen("0.4.0/init"), scratch.directory, { recursive: true });
    const { code, stdout } = dscheck(["ci"], scratch.directory);
    expect(stdout).toContain("3 of 3 checks as expected");
    expect(code).toBe(0);
  } finally {
    scratch.remove();
  }
});

test("each correction is about a program, and says how it differs from what was recorded", () => {
  for (const { program, now, reason } of CORRECTIONS) {
    const known = recorded.find((one) => one.program === program);
    expect({ ...known, ...now }, program).not.toEqual(known);
    expect(reason).toMatch(/^[A-Z].*\.$/s);
  }
});
