/** Prepares a search that writes checkpoints. */

import { oneLine } from "../../base/errors.ts";
import { removeCheckpoint } from "../../search/checkpoint/checkpoint-file.ts";
import type { SearchHooks, SearchOptions } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import type { ObservationLog } from "../doubts/observations.ts";
import type { Bundle } from "../load/bundle.ts";
import { variablesRead } from "../load/content-hash.ts";
import { keyedHashes } from "../load/keyed-hashes.ts";
import type { CheckedOptions } from "../options/options.ts";
import {
  type CheckpointAbout,
  checkpointIn,
  expectNoCheckpoint,
  expectSameSearch,
  prepareCheckpoint,
  writtenIn,
} from "../stored-searches/checkpoints/checkpoints.ts";
import { searchedSpec } from "../stored-searches/checkpoints/same-spec.ts";
import { ownDirectory } from "../stored-searches/checkpoints/versions.ts";
import { presentSpec } from "../stored-searches/upgrade/evidence.ts";
import { repeatFirstLevels } from "../stored-searches/upgrade/first-levels.ts";
import { restartLines, upgrade } from "../stored-searches/upgrade/upgrade.ts";

export interface CheckToSave {
  readonly path: string;
  readonly bundled: Bundle;
  readonly options: CheckedOptions;
  readonly observationLog: ObservationLog;
  /** Runs one search of the spec, without checkpoints and restarts. */
  readonly searchOnce: (options: SearchOptions) => Promise<SearchResult>;
}

export interface Checkpointing {
  readonly options: CheckedOptions;
  readonly hooks: SearchHooks;
  /** See `CheckpointAbout.isInherited`. */
  readonly isInherited?: true;
}

/** The search restarts, and writes no checkpoint. */
const UNSAVED = "unsaved";

/** Decides whether the search resumes from the checkpoint or starts afresh. Throws a UserError if it may do neither. */
export async function prepareCheckpointing(check: CheckToSave): Promise<Checkpointing> {
  const { path, bundled, options, observationLog } = check;
  const checkpoint = options.search.checkpoint!;
  const { directory, isDisk } = checkpoint;
  const own = ownDirectory(directory);
  const { switchedOff } = options;
  // The command that the user gave must resume this search too.
  const asked = { ...options, parameters: switchedOff?.askedParameters ?? options.parameters };
  const { maxMemory, checkpointMinutes } = options.given;
  // Hash the source files now: after a later edit they would describe a different spec.
  const about = {
    ...(await searchedSpec(path, bundled, asked)),
    isDisk,
    ...(switchedOff && { switchedOff: switchedOff.shortcuts }),
    ...(options.types && { types: options.types }),
    ...(options.notePolicy && { notePolicy: options.notePolicy }),
    ...((maxMemory ?? checkpointMinutes) !== undefined && { resources: { maxMemory, checkpointMinutes } }),
  };
  // A search replaces the one that had a shortcut on. In the gate, it also replaces the one that has given way to another row.
  const replaces = switchedOff !== undefined || checkpoint.isOptional === true;
  if (!checkpoint.resume && !replaces) expectNoCheckpoint(directory, about);
  if (!checkpoint.resume && replaces) {
    removeCheckpoint(own);
    prepareCheckpoint(own);
  }
  // A search that restarts uses today's model.
  const { begunIn = about.version, ...ofToday } = options;
  const release = begunIn !== about.version && { begunIn };
  const resumed = checkpoint.resume ? await resumable(check, { ...about, ...release }) : null;
  if (resumed === UNSAVED) {
    const { checkpoint: _, ...search } = options.search;
    return { options: { ...ofToday, search }, hooks: {} };
  }
  if (resumed !== null) observationLog.restore(resumed.observations);
  const inherited = resumed?.isInherited && { isInherited: resumed.isInherited };
  const hooks: SearchHooks = {
    aboutCheckpoint: {
      ...writtenIn(own, about),
      ...(resumed && release),
      ...(resumed?.isCopy && { isCopy: true }),
      ...inherited,
      // An action may first read an environment variable late in the search, so each checkpoint recomputes the list.
      get variablesRead() {
        return keyedHashes([...new Map([...(resumed?.variablesRead ?? []), ...variablesRead(bundled)])]);
      },
      get observations() {
        return observationLog.stored(bundled);
      },
    },
    onRestart(why) {
      observationLog.closeGap();
      say(`the checkpoint in ${directory} ${why}; the search restarts with the same options`);
    },
    onCheckpointFailed: (why, isOver) =>
      say(
        `${isOver ? "could not write the final checkpoint, so the progress since the last checkpoint is lost" : "could not write a checkpoint, but the search continues"}: ${oneLine(why)}`,
      ),
  };
  const search = {
    ...options.search,
    checkpoint: { ...checkpoint, directory: own, resume: resumed !== null },
  };
  return { options: { ...ofToday, ...(resumed && release), search }, hooks, ...inherited };
}

/**
 * Returns the description of the checkpoint to resume, which is then in this version's directory. Returns null if the
 * search must restart. `isCopy` stays set if the first levels of another version's checkpoint are still to be repeated.
 */
async function resumable(
  check: CheckToSave,
  now: CheckpointAbout,
): Promise<CheckpointAbout | null | typeof UNSAVED> {
  const { bundled, options, searchOnce } = check;
  const { directory } = options.search.checkpoint!;
  const own = ownDirectory(directory);
  const found = checkpointIn(directory);
  if (found.place === own) expectSameSearch(own, found.about, now);
  const upgraded = found.place === own ? null : upgrade(directory, found, presentSpec(now, bundled));
  const { lines = [], aboutOld = [] } = upgraded ?? {};
  if (upgraded?.continues === false) {
    say(...lines, ...aboutOld);
    return upgraded.isUnsaved ? UNSAVED : null;
  }
  const { manifest, about } = checkpointIn(directory);
  if (about.isCopy !== true) return about;
  const repetition = await repeatFirstLevels({ directory: own, manifest }, options.search, searchOnce);
  if (repetition.outcome === "different") {
    say(...restartLines(directory, own, repetition.difference), ...aboutOld);
    removeCheckpoint(own);
    prepareCheckpoint(own);
    return null;
  }
  say(...lines, ...aboutOld);
  const { isCopy: _, ...repeated } = about;
  return repetition.outcome === "same" ? repeated : about;
}

function say(...lines: readonly string[]): void {
  for (const line of lines) process.stderr.write(`dscheck: ${line}\n`);
}
