/** Decides whether to resume a checkpoint of another dscheck version, or to restart the search in a new directory. */
import { ENGINE } from "../../formats.ts";
import { damageIn } from "../../search/checkpoint/checkpoint-file.ts";
import {
  type CheckpointAbout,
  expectSameSearch,
  type FoundCheckpoint,
  prepareCheckpoint,
  writtenIn,
} from "../checkpoints/checkpoints.ts";
import { changedFile, type SearchedSpec } from "../checkpoints/same-spec.ts";
import { ownDirectory } from "../checkpoints/versions.ts";
import { EXIT, UserError } from "../errors.ts";
import { shellCommand } from "../system/shell.ts";
import { copyCheckpoint } from "./copy-checkpoint.ts";
import { correctionsSince, evidenceOf } from "./corrections.ts";

/** The current spec, which may have been edited since the checkpoint was written. */
export interface PresentSpec<About extends SearchedSpec = SearchedSpec> {
  readonly about: About;
  /** The paths of the spec's files. */
  readonly inputs: readonly string[];
}

/**
 * Returns why a checkpoint of an earlier engine cannot be resumed, as a phrase that continues "the checkpoint". Returns
 * null if no later correction affects it. The caller must still compare the spec and the options.
 */
export function whyOutdated({ manifest, about }: FoundCheckpoint, now: PresentSpec): string | null {
  if (about.engine >= ENGINE) return null;
  const changed = changedFile(about, now.about);
  const subjects = correctionsSince(about.engine, evidenceOf(manifest, about, now.inputs));
  const start = `is of dscheck ${about.version}`;
  if (subjects.length === 0) return changed === null ? null : `${start}, and ${changed} was changed since`;
  const corrections = `${start}, and later corrections may affect it: ${subjects.join("; ")}`;
  return changed === null ? corrections : `${corrections} (${changed} was changed as well)`;
}

/** Copies another version's checkpoint to `own`, as a checkpoint of this version. */
export function continueIn(
  own: string,
  { place, manifest, about }: FoundCheckpoint,
  now: SearchedSpec,
): void {
  const { isDisk, variablesRead = [] } = about;
  copyCheckpoint(place, own, manifest, writtenIn(own, { ...now, isDisk, variablesRead }));
}

/**
 * Prepares this version's directory when only another version has a checkpoint. Returns whether the search resumes from
 * that checkpoint, and messages for the user. Throws a UserError if it may neither resume nor restart.
 */
export function upgrade(
  directory: string,
  found: FoundCheckpoint,
  now: PresentSpec<CheckpointAbout>,
): { readonly continues: boolean; readonly lines: readonly string[] } {
  const { place, manifest, about } = found;
  if (about.engine > ENGINE)
    throw new UserError(
      EXIT.option,
      `the checkpoint in ${directory} is of dscheck ${about.version}, which has corrections that this one lacks; go on with that version`,
    );
  const own = ownDirectory(directory);
  const why = whyOutdated(found, now);
  // If the checkpoint is outdated, the search restarts. The spec may then have changed, so compare only the options.
  const before = why === null ? about : { ...now.about, words: about.words };
  expectSameSearch(directory, before, now.about);
  const damage = damageIn(place, manifest);
  const needs = changedFile(about, now.about) === null ? "" : ", with the spec as it was,";
  const old =
    damage === null
      ? `the old files stay; the build of dscheck ${about.version} that wrote them can${needs} finish its search with: ${shellCommand(["resume", directory])}`
      : "the old files stay, but they are damaged";
  if (why !== null) {
    prepareCheckpoint(own);
    const restarts = `the search begins anew in ${own}, with the same options`;
    return { continues: false, lines: [`the checkpoint in ${directory} ${why}`, restarts, old] };
  }
  if (damage !== null) throw new UserError(EXIT.system, damage.message);
  continueIn(own, found, now.about);
  const continued = `the checkpoint in ${directory} is of dscheck ${about.version}, and no later correction affects it; the search continues in ${own}`;
  const warnings = "warnings that this version has added cover only the states that it expands";
  return { continues: true, lines: [continued, ...(about.engine < ENGINE ? [warnings] : []), old] };
}
