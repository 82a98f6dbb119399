/** A resumed search continues with the plan of its checkpoint. An attempt with another plan cannot use its states. */

import { storedPlan } from "../../../search/checkpoint/stored-plan.ts";
import type { SearchHooks, SearchOptions } from "../../../search/options.ts";
import type { Plan } from "../../../search/plan/plan.ts";

const OTHER_FORMAT =
  "cannot be used, because the search has switched to another storage format for the spec's Sets and Maps";
const LACKS_MESSAGES = "lacks messages that m.ignore dropped but the search needs";

/** Completes the sentence "the checkpoint ...". */
function whyUnusable(stored: Plan, next: Plan): string {
  if (stored.skipsIdle !== next.skipsIdle)
    return "lacks states that --skip-idle omitted but the search needs";
  if (stored.symmetry !== next.symmetry) return "relies on SYMMETRY, but the spec is not symmetric";
  return next.splits === "when-large" ? LACKS_MESSAGES : OTHER_FORMAT;
}

/** Returns the plan of the options, unless the search resumes a checkpoint. */
export async function resumedPlan({ plan: first, checkpoint }: SearchOptions): Promise<Plan> {
  if (checkpoint?.resume !== true) return first;
  const { readManifest } = await import("../../../search/checkpoint/checkpoint-file.ts");
  const manifest = readManifest(checkpoint.directory);
  return manifest === null ? first : storedPlan(first, manifest);
}

/** Returns the options for searching from the start. Reports why a resumed checkpoint is given up. */
export async function withNewCheckpoint(
  options: SearchOptions,
  stored: Plan,
  next: Plan,
  { onRestart }: SearchHooks,
): Promise<SearchOptions> {
  const { checkpoint } = options;
  if (checkpoint === undefined) return options;
  if (checkpoint.resume) onRestart?.(whyUnusable(stored, next));
  const { lastStateFile, prepareDirectory } = await import("../../../search/checkpoint/checkpoint-file.ts");
  // Recreate the directory: the previous search removed it if that search wrote no checkpoint.
  prepareDirectory(checkpoint.directory);
  const filesBefore = lastStateFile(checkpoint.directory);
  return { ...options, checkpoint: { ...checkpoint, resume: false, filesBefore } };
}
