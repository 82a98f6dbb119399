/** Makes the rows and results of the checks and scenarios that did not run to their end. */

import { EXIT } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { packageVersion } from "../../base/os/version.ts";
import { errorData } from "../../check/errors/error-data.ts";
import { failedInput } from "../../report/formats/failed-run.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiCheck } from "./recorded-check.ts";

/** Returns the row of a check without a result. */
export function notRun(check: Omit<CiCheck, "spec">, why: string | null): CiRow {
  return {
    ...check,
    file: displayPath(check.path),
    input: null,
    good: null,
    why,
    differences: [],
    unusedAllowances: [],
    key: null,
    changed: null,
    cached: false,
    statesBefore: 0,
    statesKept: 0,
  };
}

export function inputOfError(error: unknown, file: string, command: string): ReportInput {
  const { code, message, place } = errorData(error);
  return failedInput({
    version: packageVersion(),
    file,
    command,
    exitCode: code,
    message,
    kind: code === EXIT.internal ? "internal" : code === EXIT.system ? "system" : "spec",
    location: place,
  });
}
