/**
 * Adds to each counterexample the first step at which a correct version of the spec differs. This only explains a
 * verdict, and must never change it. So the correct version runs in its own thread with a time limit, and an internal
 * error becomes a sentence of the explanation. A warning would not do, because warnings can fail a check.
 */

import { onAbort } from "../../base/disposal.ts";
import { EXIT } from "../../base/errors.ts";
import { after } from "../../base/os/timers.ts";
import type {
  EffectDifference,
  StepChange,
  TraceComparison,
  TraceStep,
  Violation,
} from "../../engine/step/trace.ts";
import { changesOf, isSetChange } from "../../report/changes.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { errorData } from "../errors/error-data.ts";
import { SpecThread } from "../load/spec-thread.ts";
import { isTla } from "../options/tla-files.ts";
import type { CorrectVersion } from "./compare-thread.ts";
import { isOmittedWrite, overlap } from "./step-effects.ts";

/** A replay takes a fraction of a second. The limit ends a version that never returns. */
const SECONDS_MAX = 10;

export async function withComparison(
  run: RunInfo,
  result: SearchResult,
  correct: CorrectVersion,
  signal?: AbortSignal,
): Promise<SearchResult> {
  if (signal?.aborted === true || !isComparable(run, result)) return result;
  const { violations } = result;
  const found = await compareInThread(run, violations, correct, signal).catch((error: unknown) =>
    violations.map(() => failureOf(error)),
  );
  // A switch changes only the mistake. Another file may differ in many correct steps too, such as those of a new feature.
  const hasOtherChanges = "path" in correct && correct.isRepair !== true;
  const kept = found.map((one, at) => (hasOtherChanges && isInnocent(one, violations[at]) ? null : one));
  return { ...result, violations: violations.map((one, at) => explained(one, kept[at] ?? null)) };
}

/** Whether a comparison names a step that is no cause of the failure, and differs in no needed value. */
function isInnocent(comparison: TraceComparison | null, { trace, reads, causes = [] }: Violation): boolean {
  if (comparison === null || !("step" in comparison)) return false;
  // A step that omits a write is no cause.
  if (comparison.omitsNeededWrite) return false;
  const paths = comparison.effects.flatMap((effect) => ("path" in effect ? effect.path : []));
  if (paths.some((path) => reads.some(({ what }) => overlap(path, what)))) return false;
  return !trace[comparison.step].relevant && !causes.some(({ step }) => step === comparison.step);
}

/** A replay of TLA+ or of a real library may write files or start programs. */
function isComparable(run: RunInfo, { violations }: SearchResult): boolean {
  if (isTla(run.file) || run.implementation !== undefined) return false;
  return violations.some(({ trace, isCutShort }) => trace.length > 1 && isCutShort !== true);
}

async function compareInThread(
  run: RunInfo,
  violations: readonly Violation[],
  correct: CorrectVersion,
  signal?: AbortSignal,
): Promise<(TraceComparison | null)[]> {
  await using thread = new SpecThread<typeof import("./compare-thread.ts")>(
    new URL("./compare-thread.js", import.meta.url),
  );
  const timeUp = Promise.withResolvers<TraceComparison[]>();
  const failures = violations.map(() => ({ failure: `it took more than ${SECONDS_MAX} s` }));
  using _timer = after(SECONDS_MAX * 1000, () => timeUp.resolve(failures));
  using _listener = onAbort(signal, thread.interrupt);
  return await Promise.race([thread.call("compare", correct, run, violations), timeUp.promise]);
}

/** Returns null after an interrupt, and for a mistake or refusal of the other version: it then cannot be compared. */
function failureOf(error: unknown): TraceComparison | null {
  const { code, message } = errorData(error);
  if (code === EXIT.internal) return { failure: `${message}. This is a bug in dscheck; please report it` };
  return code === EXIT.system ? { failure: message } : null;
}

function explained(violation: Violation, comparison: TraceComparison | null): Violation {
  if (comparison === null) return violation;
  if (!("step" in comparison)) return { ...violation, comparison };
  const { step, effects } = comparison;
  // The mistake may be that the step keeps a value. The reader then also needs the step that wrote it.
  const keptSince = effects.length === 0 ? 0 : writerOfKept(effects[0], violation.trace.slice(0, step));
  // Without causes, a star means only that the step wrote a value that was read.
  const marked = violation.causes === undefined && violation.reads.length > 0 ? [] : [step, keptSince];
  const trace = violation.trace.map((one) =>
    one.step > 0 && marked.includes(one.step) ? { ...one, relevant: true } : one,
  );
  const prevented = effects.length === 0 ? neededChange(step, violation) : undefined;
  const details = { ...(keptSince > 0 && { keptSince }), ...(prevented && { prevented }) };
  return { ...violation, comparison: { ...comparison, ...details }, trace };
}

/** If the failing version leaves a value unchanged, returns the last of the `earlier` steps that changed it. Else returns 0. */
function writerOfKept(effect: EffectDifference, earlier: readonly TraceStep[]): number {
  if (!("path" in effect) || effect.before === undefined || !isOmittedWrite(effect)) return 0;
  const writer = earlier.findLast(
    ({ state }, at) =>
      at > 0 && changesOf(earlier[at - 1].state, state).some(({ path }) => overlap(path, effect.path)),
  );
  return writer?.step ?? 0;
}

/** Returns a change of the step that the failure read, or else one that a later cause needed. */
function neededChange(step: number, { trace, reads, causes = [] }: Violation): StepChange | undefined {
  const changes = changesOf(trace[step - 1].state, trace[step].state).flatMap((change) =>
    isSetChange(change) ? [] : [change],
  );
  const needed = [...reads, ...causes.filter((cause) => cause.step === step && cause.message === undefined)];
  return needed.flatMap(({ what }) => changes.filter(({ path }) => overlap(path, what))).at(0);
}
