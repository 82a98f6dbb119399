/** The commit that the Spark driver stores for each level, and the conditions under which a search resumes from it. */

import { isDeepStrictEqual } from "node:util";
import { ENGINE, FORMATS } from "../base/formats.ts";
import { differenceFrom, type SearchedSpec } from "../check/stored-searches/checkpoints/same-spec.ts";
import { correctionsSince } from "../check/stored-searches/upgrade/corrections.ts";
import { evidenceFrom, type PresentSpec } from "../check/stored-searches/upgrade/evidence.ts";
import { withPresentPackage } from "../check/stored-searches/upgrade/revisions.ts";
import { STATS } from "../engine/store/memory.ts";
import type { StoredSearch } from "../search/checkpoint/checkpoint.ts";
import { withNewFinals } from "../search/checkpoint/new-finals.ts";
import type { Observation } from "../spec/doubts.ts";
import type { ExpandedLevel } from "./cluster-search.ts";
import { type CountsSchema, type Progressed, sumOf } from "./counts.ts";
import type { DataRead } from "./data-reads.ts";

/** The engine of dscheck 0.3.0. Earlier corrections need facts that a commit lacks. */
const ENGINE_MIN = 13;

export interface Committed {
  /** Format 1 has neither this field nor `schema`. */
  readonly format?: number;
  readonly schema?: CountsSchema;
  readonly depth: number;
  readonly partitions: number;
  readonly about: SearchedSpec;
  readonly progressed: Progressed;
  /** The commits of dscheck 0.4.0 and earlier have neither this field nor `observations`. */
  readonly reads?: readonly DataRead[];
  readonly observations?: readonly Observation[];
  /** The number of first levels that dscheck 0.3.0 has stored, if a later version has continued its search. */
  readonly parquetLevels?: number;
}

export interface PresentSearch extends PresentSpec {
  readonly schema: CountsSchema;
}

/** `what` completes the sentence "the search in the storage ...". */
export type ResumeObstacle = readonly [what: string, remedy: string];

export function ofOtherBuild({ about }: Committed, why: string): ResumeObstacle {
  return [
    `was written by a different build of dscheck (${about.version}), ${why}`,
    "resume with the original installation",
  ];
}

/** Returns a commit as if a packaged spec had always had its present final states. Other differences remain. */
export function withPresentFinals(committed: Committed, now: CountsSchema): Committed {
  const { schema, progressed } = committed;
  if (schema === undefined) return committed;
  const stored = { model: schema.model, tables: tablesOf(progressed, schema) };
  const { model, tables } = withNewFinals(stored, now);
  // A new final state might excuse a stored deadlock.
  if (model === schema.model || tables.deadlock[0] !== 0) return committed;
  return {
    ...committed,
    schema: { ...schema, model, noteCount: now.noteCount, notes: now.notes },
    progressed: { ...progressed, notes: now.notes.flatMap(({ name }) => tables[name] ?? []) },
  };
}

function tablesOf({ notes }: Progressed, schema: CountsSchema): StoredSearch["tables"] {
  return Object.fromEntries(schema.notes.map(({ name, at, length }) => [name, notes.slice(at, at + length)]));
}

/** Returns null if the commit allows a resume. The search must also pass data-check.ts and repetition.ts. */
export function obstacleTo(committed: Committed, now: PresentSearch): ResumeObstacle | null {
  const { about, progressed, format = 1, schema = now.schema } = withPresentPackage(committed, now);
  if (format > FORMATS.spark || about.engine > ENGINE)
    return ofOtherBuild(committed, "which is newer than this one");
  if (!(about.engine >= ENGINE_MIN))
    return ofOtherBuild(committed, "whose states may be affected by later corrections");
  // A spec that reads files can continue, because data-check.ts compares them.
  const difference = differenceFrom(about, { ...now.about, readers: [] });
  if (difference !== null || about.tool === now.about.tool) return difference;
  const { stats, notes } = progressed;
  if (
    stats.length !== now.schema.statCount ||
    notes.length !== now.schema.noteCount ||
    !isDeepStrictEqual(namesIn(schema), namesIn(now.schema))
  )
    return ofOtherBuild(committed, "in which the spec has other variables, actions or properties");
  const evidence = evidenceFrom({ model: schema.model, tables: tablesOf(progressed, schema) }, about, now);
  const mayBeContinued = (committed.parquetLevels ?? 0) > 0;
  const mayHaveStuckStates = !about.words.includes("--no-deadlock") && mayHaveMetStuck(progressed, now);
  const hasExcusedStates = progressed.stats[STATS.excused] > 0;
  const known = { ...evidence, mayBeContinued, mayHaveStuckStates, hasExcusedStates };
  const subjects = correctionsSince(about.engine, known);
  return subjects.length === 0
    ? null
    : ofOtherBuild(committed, `and may be affected by later corrections to: ${subjects.join("; ")}`);
}

/** Where engines up to 18 counted the states with only faults, and those with only stuttering steps. */
const FORMER_STUCK_STATS = [4, 5];

/** Those counters omit a stuck state in which a limit blocks a step, and one with both a fault and a stuttering step. */
function mayHaveMetStuck({ stats, boundsHit }: Progressed, { schema, code }: PresentSearch): boolean {
  const hasFaults = schema.hasFaults === true || code.includes(".asFault(");
  return hasFaults || boundsHit !== 0 || FORMER_STUCK_STATS.some((at) => stats[at] > 0);
}

/** Returns the names that give the slots, counts and findings their meaning. */
function namesIn({ model, notes }: CountsSchema): unknown {
  const checks = model.checks.map(([kind, name]) => [kind, name]);
  return [model.sets, model.variables, model.actions, model.limits, checks, notes, model.corrected];
}

/**
 * Returns whether a second expansion of a level agrees with the stored one, which led from `before` to `after`. Each
 * action must take the same number of steps, and every successor must be stored. This tests that two builds agree on
 * the encoding of states, their representatives and their partitions.
 */
export function isRepeated(before: Progressed, after: Progressed, again: ExpandedLevel): boolean {
  const { stats, notes, failure } = again.counted.reduce(sumOf, before);
  return (
    failure === null &&
    again.stateCount === 0 &&
    isDeepStrictEqual(stats.slice(STATS.first), after.stats.slice(STATS.first)) &&
    isDeepStrictEqual(notes, after.notes)
  );
}
