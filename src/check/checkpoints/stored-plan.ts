/** A checkpoint stores the plan of its search (`withPlan` writes it). An attempt with another plan cannot use its states. */
import type { Plan } from "../../plan/plan.ts";
import type { Manifest } from "../../search/checkpoint/checkpoint-file.ts";
import type { SearchHooks, SearchOptions } from "../../search/options.ts";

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

/** Adds the decisions that a checkpoint has stored to the first plan of its check. */
export function storedPlan(first: Plan, { idleOff, symmetryOff, staysWhole, search }: Manifest): Plan {
  const { ignoreOff = [], learned, plans } = search?.model ?? {};
  return {
    ...first,
    symmetry: first.symmetry && symmetryOff === undefined,
    skipsIdle: first.skipsIdle && idleOff === undefined,
    ignoreOff,
    learned,
    splits: plans ?? (staysWhole ? "never" : "when-large"),
    givenUp: { skipIdle: idleOff, symmetry: symmetryOff },
  };
}

/** Returns `first` unless the search resumes a checkpoint. */
export async function resumedPlan(first: Plan, { checkpoint }: SearchOptions): Promise<Plan> {
  if (checkpoint?.resume !== true) return first;
  const { readManifest } = await import("../../search/checkpoint/checkpoint-file.ts");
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
  const { lastStateFile, prepareDirectory } = await import("../../search/checkpoint/checkpoint-file.ts");
  // Recreate the directory: the previous search removed it if that search wrote no checkpoint.
  prepareDirectory(checkpoint.directory);
  const filesBefore = lastStateFile(checkpoint.directory);
  return { ...options, checkpoint: { ...checkpoint, resume: false, filesBefore } };
}
