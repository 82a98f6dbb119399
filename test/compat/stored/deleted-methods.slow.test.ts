/** A JSON report of 0.10.0 names methods in `attempts` that no longer exist. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { snapshotOfReport } from "../../../src/viewer/app/report-file.ts";
import { dscheck, ROOT } from "../../cli/binary.ts";

const REPORT = "test/compat/stored/deleted-methods/report.json";
const text = readFileSync(join(ROOT, REPORT), "utf8");
const report: { attempts: { method: string }[]; violations: { steps: number }[] } = JSON.parse(text);
const [{ steps }] = report.violations;

test("the viewer shows its whole trace", () => {
  const methods = report.attempts.map(({ method }) => method);
  expect(methods).toEqual(["levels", "compact", "basic", "relaxed", "few-rounds", "walks"]);
  const { subject, traces } = snapshotOfReport(text);
  expect([subject.verdict, traces[0].steps.length]).toEqual(["violated", steps + 1]);
});

test("its trace can be replayed", () => {
  const { code, stdout } = dscheck(["replay", REPORT]);
  expect(stdout).toMatch(new RegExp(`Recent.* is violated after ${steps} steps`));
  expect(code).toBe(EXIT.ok);
});
