/** A checkpoint stores the decisions of earlier restarts. A further restart cannot use its states. */
import type { Adjustments, Restart } from "../../search/restart/restart.ts";
import type { SearchHooks, SearchOptions } from "../../search/result.ts";

const OTHER_FORMAT =
  "cannot be used, because the search has switched to another storage format for the spec's Sets and Maps";
const LACKS_MESSAGES = "lacks messages that m.ignore dropped but the search needs";

/** Each text completes the sentence "the checkpoint ...". */
const WHY_UNUSABLE: Readonly<Record<Restart["reason"], string>> = {
  split: OTHER_FORMAT,
  unsplit: OTHER_FORMAT,
  "ignore-off": LACKS_MESSAGES,
  "ignore-false": LACKS_MESSAGES,
  learned: LACKS_MESSAGES,
  "symmetry-off": "relies on SYMMETRY, but the spec is not symmetric",
  "idle-off": "lacks states that --skip-idle omitted but the search needs",
  "reduce-off": OTHER_FORMAT,
  "own-tests": OTHER_FORMAT,
  "compact-off": OTHER_FORMAT,
  "pile-up": OTHER_FORMAT,
  relax: OTHER_FORMAT,
  "rounds-off": OTHER_FORMAT,
};

/** Returns the adjustments of the checkpoint that a search resumes; none for a new search. */
export async function storedAdjustments({ checkpoint }: SearchOptions): Promise<Adjustments> {
  if (checkpoint?.resume !== true) return {};
  const { readManifest } = await import("../../search/checkpoint/checkpoint-file.ts");
  const manifest = readManifest(checkpoint.directory);
  if (manifest === null) return {};
  const { idleOff, symmetryOff, staysWhole, search } = manifest;
  const { ignoreOff, learned, plans } = search?.model ?? {};
  return { idleOff, symmetryOff, staysWhole, ignoreOff, learned, plans };
}

/** Returns the options for searching from the start. Reports why a resumed checkpoint is given up. */
export async function withNewCheckpoint(
  options: SearchOptions,
  { reason }: Restart,
  { onRestart }: SearchHooks,
): Promise<SearchOptions> {
  const { checkpoint } = options;
  if (checkpoint === undefined) return options;
  if (checkpoint.resume) onRestart?.(WHY_UNUSABLE[reason]);
  const { lastStateFile, prepareDirectory } = await import("../../search/checkpoint/checkpoint-file.ts");
  // Recreate the directory: the previous search removed it if that search wrote no checkpoint.
  prepareDirectory(checkpoint.directory);
  const filesBefore = lastStateFile(checkpoint.directory);
  return { ...options, checkpoint: { ...checkpoint, resume: false, filesBefore } };
}
