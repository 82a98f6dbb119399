/** The thread program of `dscheck replay`: reads a scenario or a recorded trace, and replays it. */

import { orElse, wrongOption } from "../../base/errors.ts";
import { jsonMistake } from "../../report/json-mistake.ts";
import type { CommandArguments } from "../command-line/arguments.ts";
import { readText } from "../command-line/files.ts";
import { portOf } from "../command-line/port.ts";
import { rawOptions } from "../command-line/raw-options.ts";
import { savedFailure } from "../debug/saved-failures.ts";
import { isScript, specPath } from "../load/spec-path.ts";
import { isTla } from "../options/tla-files.ts";
import { type FileRequest, type ReplayRun, runReplay } from "../replay/run-replay.ts";

/** The port on which debuggers look for Node.js. */
const INSPECTOR_PORT = 9229;

export async function replayFile(given: CommandArguments): Promise<ReplayRun> {
  const file = given.spec!;
  const { fullStates, ...overrides } = rawOptions(given);
  const stepsOnly = given.flags.has("steps-only");
  const request = await requestFor(file, given);
  // Only a recorded trace sets `mayDiffer`, so undefined means a scenario.
  if (stepsOnly && request.mayDiffer === undefined)
    throw wrongOption(
      `--steps-only has no effect on the scenario ${file}, which has no recorded values to ignore; remove the option`,
    );
  const asked = { ...request, ...(stepsOnly && { mayDiffer: true }), fullStates: fullStates === true };
  return runReplay({ ...asked, ...inspection(given, request) }, overrides, "command");
}

/** Returns the spec and the parameters of a scenario, or of a recorded trace. */
export async function modelOfFile(
  file: string,
): Promise<{ spec: string; parameters: FileRequest["parameters"] }> {
  const { spec, parameters } = await requestIn(file, null);
  return { spec: String(spec), parameters };
}

/** Replays a file on another version of its spec, with all values of its parameters. */
export async function replayOn(
  file: string,
  model: Pick<FileRequest, "spec" | "parameters">,
): Promise<ReplayRun> {
  return runReplay({ ...(await requestIn(file, null)), ...model, fullStates: false }, {}, "command");
}

/** A spec in place of a trace stands for its saved failure. */
async function requestFor(file: string, { values }: CommandArguments): Promise<FileRequest> {
  const violation = values.get("violation")?.[0] ?? null;
  const id = values.get("failure")?.[0] ?? null;
  if (isScript(file)) {
    const spec = specPath(file);
    const saved = await requestIn(savedFailure(file, id), violation);
    return { ...saved, spec, source: file, placeOf: () => `the saved failure of ${file}: ` };
  }
  if (id !== null) throw wrongOption(`--failure has no effect: ${file} is not a TypeScript spec`);
  return requestIn(file, violation);
}

function inspection(given: CommandArguments, { spec }: FileRequest): Pick<FileRequest, "inspectorPort"> {
  if (!given.flags.has("inspect")) {
    if (given.values.has("port")) throw wrongOption("--port has no effect without --inspect");
    return {};
  }
  if (isTla(String(spec)))
    throw wrongOption("--inspect needs a TypeScript spec; to step through a TLA+ spec, use dscheck repl");
  return { inspectorPort: portOf(given, INSPECTOR_PORT) };
}

/** Reads a file as a recorded trace if it is a JSON report or ITF, and otherwise as a scenario in YAML or JSON. */
export async function requestIn(file: string, violation: string | null): Promise<FileRequest> {
  const text = readText(file);
  if (text.trimStart().startsWith("{")) {
    // Text that is not JSON may still be YAML, so errors are left to the YAML reader.
    const document: unknown = orElse(() => JSON.parse(text), null);
    const { isTrace, readTrace } = await import("./trace-file.ts");
    if (isTrace(document)) return readTrace(file, document, violation);
  }
  if (violation !== null)
    throw wrongOption(
      `--violation has no effect on the scenario ${file}; it applies only to the JSON report of a check`,
    );
  const { readScenario } = await import("./scenario-file.ts");
  try {
    return readScenario(file, text);
  } catch (error) {
    const mistake = /\.json$/i.test(file) ? jsonMistake(text) : null;
    throw mistake === null ? error : wrongOption(`${file}: invalid JSON: ${mistake}`);
  }
}
