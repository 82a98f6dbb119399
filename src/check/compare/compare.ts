/**
 * Adds to each counterexample the first step at which a correct version of the spec differs. This only explains a
 * verdict, and must never change it. So the correct version runs in its own thread with a time limit, and an internal
 * error becomes a sentence of the explanation. A warning would not do, because warnings can fail a check.
 */

import { SpecThread } from "../../load/spec-thread.ts";
import { isTla } from "../../options/tla-files.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Comparison, Violation } from "../../step/trace.ts";
import { errorData } from "../../system/error-data.ts";
import { EXIT } from "../../system/errors.ts";
import type { CorrectVersion } from "./compare-thread.ts";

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
  const kept = found.map((one, at) => ("path" in correct && isInnocent(one, violations[at]) ? null : one));
  return { ...result, violations: violations.map((one, at) => explained(one, kept[at] ?? null)) };
}

/** Whether a comparison names a step that is not among the causes of the failure. */
function isInnocent(comparison: Comparison | null, { trace, causes = [] }: Violation): boolean {
  if (comparison === null || !("step" in comparison)) return false;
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
): Promise<(Comparison | null)[]> {
  const thread = new SpecThread<typeof import("./compare-thread.ts")>(
    new URL("./compare-thread.js", import.meta.url),
  );
  let timer: NodeJS.Timeout | undefined;
  const timeUp = new Promise<Comparison[]>((resolve) => {
    const failures = violations.map(() => ({ failure: `it took more than ${SECONDS_MAX} s` }));
    timer = setTimeout(resolve, SECONDS_MAX * 1000, failures);
  });
  signal?.addEventListener("abort", thread.interrupt);
  try {
    return await Promise.race([thread.call("compare", correct, run, violations), timeUp]);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", thread.interrupt);
    await thread.end();
  }
}

/** Returns null after an interrupt, and for a mistake or refusal of the other version: it then cannot be compared. */
function failureOf(error: unknown): Comparison | null {
  const { code, message } = errorData(error);
  if (code === EXIT.internal) return { failure: `${message}. This is a bug in dscheck; please report it` };
  return code === EXIT.system ? { failure: message } : null;
}

function explained(violation: Violation, comparison: Comparison | null): Violation {
  if (comparison === null) return violation;
  if (!("step" in comparison)) return { ...violation, comparison };
  const trace = violation.trace.map((one) =>
    one.step === comparison.step ? { ...one, relevant: true } : one,
  );
  return { ...violation, comparison, trace };
}
