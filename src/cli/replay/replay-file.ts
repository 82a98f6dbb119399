/** Replays a file: a scenario, or a recorded trace. */
import { readFileSync } from "node:fs";
import { EXIT, UserError } from "../../check/errors.ts";
import type { RawOptions } from "../../check/options/options.ts";
import { type ReplayRun, runReplay } from "../../check/replay/run-replay.ts";
import { decoded } from "../../report/decoded.ts";
import { jsonMistake } from "../../report/json-mistake.ts";
import type { FileRequest } from "./scenario-file.ts";

export interface FileOptions {
  /** The violation of a JSON document, by its number or its property. */
  readonly violation: string | null;
  readonly fullStates: boolean;
  /** Whether the values of a recorded trace may differ. */
  readonly stepsOnly: boolean;
  /** Parameters that the command line sets. */
  readonly overrides: RawOptions;
}

export async function replayFile(
  file: string,
  { violation, fullStates, stepsOnly, overrides }: FileOptions,
): Promise<ReplayRun> {
  const request = await requestIn(file, violation);
  // Only the request of a recorded trace has the field.
  if (stepsOnly && request.mayDiffer === undefined)
    throw new UserError(
      EXIT.option,
      `--steps-only has no effect on the scenario ${file}, which has only steps; remove it`,
    );
  return runReplay({ ...request, ...(stepsOnly && { mayDiffer: true }), fullStates }, overrides, "command");
}

/** Reads a file. A JSON document is a trace or a scenario; everything else is a scenario in YAML. */
export async function requestIn(file: string, violation: string | null): Promise<FileRequest> {
  const text = readText(file);
  if (text.trimStart().startsWith("{")) {
    const document = parsed(text);
    const { isTrace, readTrace } = await import("./trace-file.ts");
    if (isTrace(document)) return readTrace(file, document, violation);
  }
  if (violation !== null)
    throw new UserError(
      EXIT.option,
      `--violation has no effect on the scenario ${file}; it chooses one of a JSON document`,
    );
  const { readScenario } = await import("./scenario-file.ts");
  try {
    return readScenario(file, text);
  } catch (error) {
    const mistake = /\.json$/i.test(file) ? jsonMistake(text) : null;
    throw mistake === null ? error : new UserError(EXIT.option, `${file}: this is not JSON: ${mistake}`);
  }
}

function readText(file: string): string {
  try {
    return decoded(readFileSync(file));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const what =
      code === "ENOENT"
        ? "there is no such file"
        : code === "EISDIR"
          ? "is a directory; name a scenario or a trace"
          : (error as Error).message;
    throw new UserError(EXIT.option, `${file}: ${what}`);
  }
}

/**
 * Returns the JSON in a text; null if it is none. It may then be YAML in braces, and the reader of YAML says what is
 * wrong, and where.
 */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
