/** The thread program of `--walks`: writes the paths of a test to files, in the formats of a counterexample. */

import { removeReport, writeOutput } from "../../../base/files/outputs.ts";
import { attempt } from "../../../check/command-line/files.ts";
import { numberedFiles } from "../../../check/command-line/output-files.ts";
import { Stepper } from "../../../engine/step/stepper.ts";
import { guessedMessagesIn } from "../../../engine/step/subformulas.ts";
import type { TraceStep } from "../../../engine/step/trace.ts";
import { actionStep, traceStep } from "../../../engine/step/trace-step.ts";
import { itfOfWalk } from "../../../report/formats/itf-trace.ts";
import { scriptFile } from "../../../report/formats/script.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import type { Missed } from "../api.ts";
import type { TraceRequest } from "../transferred.ts";
import { walkFile } from "../walk-settings.ts";
import { WalkTally } from "../walk-tally.ts";
import { failedPathError } from "./failed-path.ts";
import { successorOf, valuesOf } from "./successor.ts";
import { loadTestedModel, withSpecErrors } from "./tested-model.ts";
import type { TestedSystem } from "./tested-system.ts";

export interface WalkTarget {
  /** `itf` or `script`. */
  readonly kind: string;
  readonly file: string;
  readonly inputs: readonly string[];
}

export type WrittenWalks =
  | { readonly count: number; readonly missed: Missed }
  /** The spec has failed on a walk. No file is left then. */
  | { readonly code: number; readonly message: string };

export async function writeWalks(
  request: TraceRequest,
  targets: readonly WalkTarget[],
  tallyMemory: SharedArrayBuffer,
): Promise<WrittenWalks> {
  const tally = new WalkTally(tallyMemory);
  const tested = await loadTestedModel(request);
  const stepper = new Stepper(tested.model, { keepsIgnored: true });
  const remaining = tested.paths.all();
  removeWalks(targets);
  return withSpecErrors(() => {
    for (let count = 0; ; count++) {
      const next = remaining.next();
      if (next.done) return { count, missed: next.value };
      if (next.value.failure !== null) {
        removeWalks(targets);
        const { code, message } = failedPathError(tested, next.value);
        return { code, message };
      }
      const trace = stepsAlong(stepper, tested.paths.system, next.value);
      tally.add(() => {
        for (const { kind, file, inputs } of targets) {
          const name = walkFile(file, count + 1);
          attempt(`cannot write the walk ${name}`, () =>
            writeOutput({ file: name, inputs }, textOf(kind, tested.run, trace)),
          );
        }
      });
    }
  });
}

/** A test that reads all files of the folder would take the walks of an earlier run for this run's. */
function removeWalks(targets: readonly WalkTarget[]): void {
  for (const { file, inputs } of targets)
    for (const walk of numberedFiles(file, "walk-"))
      attempt(`cannot remove the walk ${walk}`, () => removeReport({ file: walk, inputs }));
}

function stepsAlong(stepper: Stepper, system: TestedSystem, { start, steps }: WalkTrace<Ids>): TraceStep[] {
  const first = system.starts[start];
  const later = steps.map((step, at): TraceStep => {
    const made = successorOf(stepper, system, steps[at - 1]?.to ?? first, step);
    const state = stepper.stateOf(made.parts);
    return { ...actionStep(stepper, made), ...guessedMessagesIn(stepper, made), step: at + 1, state };
  });
  return [traceStep(stepper, 0, null, valuesOf(system, first)), ...later];
}

function textOf(kind: string, run: RunInfo, trace: readonly TraceStep[]): string {
  if (kind === "itf") return itfOfWalk(run, trace);
  const unfailed = { property: "", instance: "", message: "", reads: [], location: null };
  return scriptFile(run, { kind: "scenario", ...unfailed, trace });
}
