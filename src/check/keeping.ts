/** Prepares a search that keeps a checkpoint. */
import { lastStateFile } from "../search/checkpoint-file.ts";
import type { CheckpointOptions, SearchHooks } from "../search/result.ts";
import { checkpointIn, expectNoCheckpoint, whyAnew, writtenIn } from "./checkpoints.ts";
import { variablesRead } from "./content-hash.ts";
import { oneLine } from "./errors.ts";
import type { Bundle } from "./load/bundle.ts";
import type { CheckedOptions } from "./options.ts";
import { searchedSpec } from "./same-spec.ts";

/** Decides whether the search resumes from the checkpoint or begins anew. Throws a UserError if it may do neither. */
export async function keeping(
  path: string,
  bundled: Bundle,
  options: CheckedOptions,
  checkpoint: CheckpointOptions,
): Promise<{ readonly hooks: SearchHooks; readonly checkpoint: CheckpointOptions }> {
  const { directory, resume, isDisk } = checkpoint;
  // These are the files as they are now. If they change later, that is another spec.
  const about = { ...(await searchedSpec(path, bundled, options)), isDisk };
  const say = (text: string): void => void process.stderr.write(`dscheck: ${text}\n`);
  const onBegunAnew = (why: string): void =>
    say(`the checkpoint in ${directory} ${why}; the search begins anew with the same options`);
  const why = resume ? whyAnew(directory, about) : null;
  if (why !== null) onBegunAnew(why);
  else if (!resume) expectNoCheckpoint(directory, about);
  const readBefore = resume && why === null ? (checkpointIn(directory).about.variablesRead ?? []) : [];
  const hooks: SearchHooks = {
    aboutCheckpoint: {
      ...writtenIn(directory, about),
      // An action may read a variable late in the search, so each checkpoint asks again.
      get variablesRead() {
        return [...new Map([...readBefore, ...variablesRead(bundled)])];
      },
    },
    onBegunAnew,
    onCheckpointFailed: (why, isOver) =>
      say(
        `${isOver ? "what was found since the last checkpoint is lost" : "no checkpoint was written, and the search goes on"}: ${oneLine(why)}`,
      ),
  };
  if (why === null) return { hooks, checkpoint };
  return { hooks, checkpoint: { ...checkpoint, resume: false, filesBefore: lastStateFile(directory) } };
}
