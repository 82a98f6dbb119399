/** The page opens the JSON reports of every release, and lists the limits that they record. */
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/report/formats/json.ts";
import { snapshotOfReport } from "../../../src/viewer/app/report-file.ts";
import { FROZEN_VERSIONS, frozen } from "../../../scripts/frozen/releases.js";
import { join } from "node:path";

test.each(FROZEN_VERSIONS)("the page opens the reports of %s", { tags: "costly" }, (version) => {
  const files = ["holds", "violated", "tla-holds"].map((name) => join(frozen(version, "stored"), `${name}.json`));
  for (const file of files.filter((one) => existsSync(one))) {
    const text = readFileSync(file, "utf8");
    const report = JSON.parse(text) as CheckReport;
    if (report.model === undefined) {
      expect(() => snapshotOfReport(text)).toThrow("an older version of dscheck wrote this report");
      continue;
    }
    const { subject, traces } = snapshotOfReport(text);
    expect(subject.verdict).toBe(report.verdict);
    expect(traces[0].steps).toHaveLength(report.violations[0]?.trace.length ?? 0);
    if (report.summary !== undefined) {
      expect(subject.summary).toEqual(report.summary);
      continue;
    }
    for (const { name } of report.bounds.filter(({ hit }) => hit))
      expect(JSON.stringify(subject.summary)).toContain(name);
  }
});
