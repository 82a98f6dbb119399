/** Reports a command that ends with an error. A CI system would otherwise read the report files of an earlier run. */

import { EXIT } from "../../base/errors.ts";
import { shellCommand } from "../../base/os/shell.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { givenWords } from "../../check/command-line/raw-options.ts";
import { type Target, writeReports } from "../../check/command-line/report-files.ts";
import { print } from "../../check/command-line/terminal.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";

/** The options that a report omits from its command. A value of --conf may be a credential. */
const OMITTED = ["report", "format", "conf"];

/** Returns the result of `work`. If `work` throws, writes the error to every `--report`, and throws it again. */
export async function reportingFailure<Result>(
  given: CommandArguments,
  targets: readonly Target[],
  work: () => Result | Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (targets.length > 0) await print(await writeReports(targets, await failedRun(given, error)));
    throw error;
  }
}

/** Describes a run that has no result, for example because the spec or an option is wrong. */
export async function failedRun(given: CommandArguments, error: unknown): Promise<ReportInput> {
  const { errorData } = await import("../../check/errors/error-data.ts");
  const { packageVersion } = await import("../../base/os/version.ts");
  const { failedInput } = await import("../../report/formats/failed-run.ts");
  const { code: exitCode, message, place } = errorData(error);
  const command = given.command === "check" ? [] : [given.command];
  return failedInput({
    version: packageVersion(),
    file: given.spec!,
    command: shellCommand([...command, given.spec!, ...givenWords(given, OMITTED)]),
    exitCode,
    message,
    kind: exitCode === EXIT.internal ? "internal" : "spec",
    location: place,
  });
}
