/** Prepares a search that writes checkpoints. */

import type { SearchHooks } from "../../search/result.ts";
import { checkpointIn, expectNoCheckpoint, expectSameSearch, writtenIn } from "../checkpoints/checkpoints.ts";
import { searchedSpec } from "../checkpoints/same-spec.ts";
import { ownDirectory } from "../checkpoints/versions.ts";
import { oneLine } from "../errors.ts";
import type { Bundle } from "../load/bundle.ts";
import { variablesRead } from "../load/content-hash.ts";
import type { Notebook } from "../notes/notebook.ts";
import type { CheckedOptions } from "../options/options.ts";
import { presentSpec } from "../upgrade/evidence.ts";
import { upgrade } from "../upgrade/upgrade.ts";

/** Decides whether the search resumes from the checkpoint or starts afresh. Throws a UserError if it may do neither. */
export async function prepareCheckpointing(
  path: string,
  bundled: Bundle,
  options: CheckedOptions,
  notebook: Notebook,
): Promise<{ readonly options: CheckedOptions; readonly hooks: SearchHooks }> {
  const checkpoint = options.search.checkpoint!;
  const { directory, isDisk } = checkpoint;
  const own = ownDirectory(directory);
  // Hash the source files now: after a later edit they would describe a different spec.
  const about = {
    ...(await searchedSpec(path, bundled, options)),
    isDisk,
    ...(options.types && { types: options.types }),
    ...(options.notePolicy && { notePolicy: options.notePolicy }),
  };
  const say = (text: string): void => void process.stderr.write(`dscheck: ${text}\n`);
  const onRestart = (why: string): void => {
    notebook.closeGap();
    say(`the checkpoint in ${directory} ${why}; the search restarts with the same options`);
  };
  const found = checkpoint.resume ? checkpointIn(directory) : null;
  let resume = found !== null;
  if (found === null) expectNoCheckpoint(directory, about);
  else if (found.place === own) expectSameSearch(own, found.about, about);
  else {
    const { continues, lines } = upgrade(directory, found, presentSpec(about, bundled));
    for (const line of lines) say(line);
    resume = continues;
  }
  const readBefore = resume ? (found!.about.variablesRead ?? []) : [];
  if (resume) notebook.restore(found!.about.observations);
  const hooks: SearchHooks = {
    aboutCheckpoint: {
      ...writtenIn(own, about),
      // An action may first read an environment variable late in the search, so each checkpoint recomputes the list.
      get variablesRead() {
        return [...new Map([...readBefore, ...variablesRead(bundled)])];
      },
      get observations() {
        return notebook.stored(bundled);
      },
    },
    onRestart,
    onCheckpointFailed: (why, isOver) =>
      say(
        `${isOver ? "could not write the final checkpoint, so the progress since the last checkpoint is lost" : "could not write a checkpoint, but the search continues"}: ${oneLine(why)}`,
      ),
  };
  const search = { ...options.search, checkpoint: { ...checkpoint, directory: own, resume } };
  return { options: { ...options, search }, hooks };
}
