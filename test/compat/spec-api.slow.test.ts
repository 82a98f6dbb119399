/** Correct specs of 0.3.0 that look like common mistakes. They keep their exit codes and counts, and get at most a note. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { check } from "../../dist/index.js";
import { dscheck, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const PROGRAMS = new URL("programs/spec-api/", import.meta.url);
for (const file of readdirSync(PROGRAMS)) scratch.write(file, readFileSync(new URL(file, PROGRAMS), "utf8"));

test.each([
  ["panic.ts", {}, 34, 15, ["restart:Accept"]],
  ["arrange.ts", { expect: "holds-without-warnings" }, 2, 1, ["arrange:node"]],
  ["kinds.ts", {}, 11, 4, ["comparison:List-Set"]],
  ["sender.ts", { set: { forwards: 0 } }, 4, 3, ["sender:net"]],
  ["timer.ts", {}, 27, 7, []],
  ["unacked.ts", {}, 15, 10, ["unreturned:Linearizable"]],
  ["patterns.ts", {}, 19, 6, []],
] as const)("%s holds as in 0.3.0", async (file, options, generated, distinct, ids) => {
  const report = await check(join(scratch.directory, file), { workers: 1, ...options });
  expect(report).toMatchObject({ exitCode: 0, states: { generated, distinct } });
  expect(report.assumed ?? []).toEqual([]);
  expect((report.notes ?? []).map(({ kind, name }) => `${kind}:${name}`)).toEqual(ids);
});

test.each(["unacked.config.ts", "allowed.config.ts"])("ci passes with %s", (config) => {
  expect(dscheck(["ci", "--config", config], scratch.directory).code).toBe(0);
});
