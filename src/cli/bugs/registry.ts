/**
 * The registry of published bugs (specs/bugs): what each bug is, and the runs that show it and its repair, with their
 * recorded results.
 */
import { fileURLToPath } from "node:url";
import { EXIT, UserError } from "../../check/errors.ts";
import { loadDefaultExport } from "../../check/load/load-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { CheckConfig, RecordedCheck } from "../ci/config.ts";

/** A check that shows a bug or its repair; the spec's file is relative to specs/. */
export interface BugRun extends CheckConfig {
  /** What the run shows, in a few words. */
  readonly shows: string;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly expect: string;
  /** The length of the shortest trace; null if there is none. */
  readonly steps: number | null;
  /** How long the run takes with two cores, about. */
  readonly seconds: number;
}

export interface PublishedBug {
  readonly id: string;
  readonly system: string;
  /** The symptom that was observed, in one line. */
  readonly symptom: string;
  /** The facts that were published. */
  readonly happened: string;
  /** What was not published and is assumed here; null if nothing is. */
  readonly inference: string | null;
  readonly sources: readonly string[];
  /** What another checker needed to find the bug, as published: the steps of its trace, and the time. */
  readonly elsewhere?: { readonly steps: number; readonly seconds: number };
  /** The run that shows the bug best comes first. */
  readonly runs: readonly BugRun[];
}

const REGISTRY = new URL("../../../specs/bugs/index.ts", import.meta.url);

export async function readBugs(): Promise<readonly PublishedBug[]> {
  return (await loadDefaultExport(fileURLToPath(REGISTRY))) as readonly PublishedBug[];
}

/** `others`: ids that the user may have meant, too. */
export async function findBug(id: string, others: readonly string[]): Promise<PublishedBug> {
  const bugs = await readBugs();
  const found = bugs.find((bug) => bug.id === id.toLowerCase());
  if (found !== undefined) return found;
  const hint = didYouMean(id, [...bugs.map((bug) => bug.id), ...others]);
  throw new UserError(
    EXIT.option,
    `there is no bug ${id}${hint.startsWith("; did") ? hint : "; see dscheck bugs"}`,
  );
}

/** Returns the bugs in whose texts all words occur, in any case. */
export function matching(bugs: readonly PublishedBug[], words: readonly string[]): readonly PublishedBug[] {
  return bugs.filter((bug) => {
    const text = JSON.stringify(bug).toLowerCase();
    return words.every((word) => text.includes(word.toLowerCase()));
  });
}

/** Runs up to this long are small enough for every run of the suite. */
const SMALL_SECONDS_MAX = 5;
/** The limit for a repair is lower: it cannot show a missed violation. */
const SMALL_REPAIR_SECONDS_MAX = 1;

/** Returns a run in the form that the suite has. */
export function recordedCheck({ id }: PublishedBug, run: BugRun): RecordedCheck {
  const { shows, steps, seconds, ...check } = run;
  return {
    ...check,
    counts: { ...check.counts, ...(steps === null ? {} : { traceLength: steps }) },
    source: `dscheck reproduce ${id}: ${shows}`,
    small: seconds <= (steps === null ? SMALL_REPAIR_SECONDS_MAX : SMALL_SECONDS_MAX),
  };
}
