/**
 * The thread program of `dscheck drive`. The trace is only a schedule: the library gets its inputs, and the messages
 * that it has really sent. The answer comes from what the library did, never from a comparison with the spec's states.
 */

import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { shellWord } from "../../base/os/shell.ts";
import { specScope } from "../../base/spec-scope.ts";
import { readText } from "../../check/command-line/files.ts";
import { describeThrown } from "../../check/errors/describe-thrown.ts";
import { loadDefaultExport } from "../../check/load/load-spec.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { runReplay } from "../../check/replay/run-replay.ts";
import { requestIn } from "../../check/trace-files/replay-file.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { scriptFile } from "../../report/formats/script.ts";
import { RuleError } from "../../spec/errors.ts";
import { type DriveVerdict, type RealCluster, realCluster } from "./cluster.ts";
import type { DriveMap, ScriptStep } from "./map.ts";
import { parseScript, type Script } from "./script.ts";

// The driver runs until the thread ends.
specScope.retireThread();

export interface DriveRequest {
  readonly trace: string;
  readonly violation: string | null;
  readonly map: string;
  readonly driver: string;
  readonly directory: string;
}

export interface DriveResult {
  readonly library: string;
  readonly property: string;
  readonly answer: DriveVerdict;
  readonly reason: string;
  readonly stepCount: number;
  /** The steps that were begun, each with the commands that the nodes got for it. */
  readonly steps: readonly { readonly step: number; readonly text: string; readonly commands: string[] }[];
}

/** Reads a script. Any other recorded trace, or a scenario, is replayed on its spec first. */
async function readScript(file: string, violation: string | null): Promise<Script> {
  let text = readText(file);
  if (!/^\s*\{[^\n]*"format":\s*"dscheck-script"/.test(text)) {
    const { input } = await runReplay(
      { ...(await requestIn(file, violation)), fullStates: false },
      {},
      "command",
    );
    if (input.result.violations.length === 0)
      throw wrongOption(
        `${file}: the trace cannot be replayed on its spec; see dscheck replay ${shellWord(file)}`,
      );
    text = scriptFile(input.run, input.result.violations[0]);
  } else if (violation !== null)
    throw wrongOption("--violation has no effect on a script, which has one trace");
  return parseScript(file, text);
}

async function loadMap(file: string, script: Script): Promise<DriveMap & { readonly nodes: string }> {
  const { property, steps, idSets, prepared } = script;
  const map = (await loadDefaultExport(specPath(file))) as DriveMap;
  const wrong = (what: string): UserError => new UserError(EXIT.spec, `${file}: ${what}`);
  if (!isFields(map?.actions))
    throw wrong("the default export must be defineDriveMap({ actions, properties })");
  const unmapped = steps.find(({ action }) => !Object.hasOwn(map.actions, action));
  if (unmapped !== undefined)
    throw wrong(
      `"actions" has no entry for ${unmapped.action} (step ${unmapped.step}); give an input, a function, or null`,
    );
  if (typeof map.properties?.[property] !== "function" && !(map.aborts?.[property] instanceof RegExp))
    throw wrong(
      `neither "properties" nor "aborts" says how to recognize a failure of ${property}; add an entry`,
    );
  if (prepared && map.start === undefined)
    throw wrong(
      'the spec has m.initial, m.startAfter or several initial states; add "start", which brings fresh nodes to the start of the trace',
    );
  const sets = Object.keys(idSets);
  const nodes = map.nodes ?? (sets.length === 1 ? sets[0] : "");
  if (!sets.includes(nodes))
    throw wrong(`"nodes" must name the id set of the library's nodes; the trace has: ${sets.join(", ")}`);
  const isAmbiguous = ({ action, node, arguments: given }: ScriptStep): boolean =>
    typeof map.actions[action] === "string" &&
    (node === null ||
      Object.values(given).some((one) => one !== node && idSets[nodes].includes(one as string)));
  const ambiguous = steps.find(isAmbiguous);
  if (ambiguous)
    throw wrong(`${ambiguous.text} does not name exactly one node; map ${ambiguous.action} to a function`);
  return { ...map, nodes };
}

function expectDone(returned: unknown): void {
  if (returned instanceof Promise) throw new Error("a map must not be async");
}

export async function drive(request: DriveRequest): Promise<DriveResult> {
  const script = await readScript(request.trace, request.violation);
  const map = await loadMap(request.map, script);
  const { property } = script;
  const steps: DriveResult["steps"][number][] = [];
  // The first ending counts, even if a `try` in the map catches the error.
  let ending = null as Pick<DriveResult, "answer" | "reason"> | null;
  const end = (answer: DriveVerdict, reason: string): never => {
    ending ??= { answer, reason };
    throw new Error("the replay has ended");
  };
  let isChecking = false;
  const check = (isEnd: boolean): void => {
    // The function may itself give inputs, for example to read the disk.
    if (isChecking || map.properties?.[property] === undefined) return;
    isChecking = true;
    const failure = map.properties[property](cluster!, isEnd);
    isChecking = false;
    if (typeof failure === "string") end("reproduced", failure);
    if (failure !== null) throw new Error(`the function for ${property} must return a description or null`);
  };
  let cluster: RealCluster | undefined;
  try {
    cluster = realCluster(script.idSets[map.nodes], {
      ...request,
      command: request.driver,
      answerSeconds: map.answerSeconds,
      abort: map.aborts?.[property],
      onCommand: (text) => steps.at(-1)?.commands.push(text),
      afterStep: () => check(false),
      end,
    });
    expectDone(map.start?.(cluster));
    for (const step of script.steps) {
      steps.push({ step: step.step, text: step.text, commands: [] });
      const rule = map.actions[step.action];
      if (typeof rule === "string") cluster.input(step.node!, rule);
      else expectDone(rule?.(cluster, step));
      if (ending !== null) break;
    }
    check(true);
    // A `try` in the map must not hide an error.
    if (cluster.failure !== null) throw cluster.failure;
  } catch (error) {
    const at = steps.length === 0 ? "" : `at step ${steps.length}, ${steps.at(-1)!.text}: `;
    if (ending === null && error instanceof RuleError) throw new UserError(EXIT.rule, at + error.message);
    if (ending === null || cluster === undefined)
      throw new UserError(EXIT.spec, `${request.map}: ${at}${describeThrown(error)}`);
  }
  ending ??= { answer: "not reproduced", reason: "the library took all steps, and did not fail" };
  return { library: cluster.library, property, ...ending, stepCount: script.steps.length, steps };
}
