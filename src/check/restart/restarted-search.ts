import type { SearchHooks, SearchOptions } from "../../search/result.ts";

/** Returns the options for restarting a search that may have left a checkpoint. `why` says what is wrong with it. */
export async function restartOptions(
  options: SearchOptions,
  { onRestart }: SearchHooks,
  why = "has Sets or Maps that must be stored in another way",
): Promise<SearchOptions> {
  const { checkpoint } = options;
  if (checkpoint === undefined) return options;
  if (checkpoint.resume) onRestart?.(why);
  const { lastStateFile, prepareDirectory } = await import("../../search/checkpoint/checkpoint-file.ts");
  // A search that wrote nothing has removed its directory.
  prepareDirectory(checkpoint.directory);
  const filesBefore = lastStateFile(checkpoint.directory);
  return { ...options, checkpoint: { ...checkpoint, resume: false, filesBefore } };
}
