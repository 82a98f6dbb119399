/**
 * Changes the rules of a spec one at a time, and finds out which changes no property notices.
 *
 * All changes are in one module, which threads load once. Without any change it must give the counts of the spec as it
 * is written, which has been checked before. Only text that the rules run with the given parameters is changed.
 */

import { InternalError } from "../../check/errors.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { interrupted } from "../../check/system/interrupt.ts";
import { changesOf, judge, type Tried } from "./judge.ts";
import { MutantSearch } from "./mutant-search.ts";
import { RUN, type Searched } from "./mutant-thread.ts";
import type { MutationReport } from "./mutation-report.ts";
import type { Mutants } from "./read-mutants.ts";

/**
 * The search with a change is given up if it has so many times the states, or takes so many times the time, of the spec
 * as it is written.
 */
const STATES_FACTOR = 10;
const STATES_MIN = 10_000;
const TIME_FACTOR = 20;
const TIME_MS_MIN = 10_000;

export interface MutationOptions {
  readonly options: CheckedOptions;
  /** The number of changes that are checked at a time. */
  readonly together: number;
  readonly onProgress: (tried: number, of: number, survived: number) => void;
}

export type Mutation = Pick<MutationReport, "changes" | "notRun" | "untried">;

/** `checked`: the spec as it is written, which holds. */
export async function mutate(
  { run, report }: FinishedRun,
  { all, bundle: { file, inputs, readers, links } }: Mutants,
  { options, together, onProgress }: MutationOptions,
): Promise<Mutation> {
  const spec = {
    file: run.file,
    bundle: { file, inputs, readers, links },
    parameters: run.parameters,
    options: {
      ...options.search,
      workers: 1,
      others: "together" as const,
      statesMax: Math.max(STATES_MIN, STATES_FACTOR * report.states.distinct),
    },
    mutantCount: all.length,
  };
  const searches = Array.from({ length: together }, () => new MutantSearch(spec));
  const tried: Tried[] = [];
  let wanted: readonly number[] = [];
  let notRun = 0;
  try {
    const started = performance.now();
    const original = await unchanged(searches[0], report);
    const msMax = Math.max(TIME_MS_MIN, TIME_FACTOR * (performance.now() - started));
    const places = await searches[0].placesRun();
    wanted = all.flatMap((_, at) => ((places[at] & RUN.byRules) === 0 ? [] : [at]));
    notRun = places.filter((place) => place === 0).length;
    let next = 0;
    let survived = 0;
    const lane = async (thread: MutantSearch): Promise<void> => {
      while (next < wanted.length && !interrupted.aborted) {
        const at = wanted[next++];
        const searched = await searchWith(at, thread, original, msMax);
        const judged = judge(searched, original);
        tried.push({ at, placed: all[at], searched, ...judged });
        if (judged.outcome === "survived") survived++;
        onProgress(tried.length, wanted.length, survived);
      }
    };
    await Promise.all(searches.map(lane));
  } catch (error) {
    if (!interrupted.aborted) throw error;
  } finally {
    await Promise.all(searches.map((search) => search.end()));
  }
  tried.sort((a, b) => a.at - b.at);
  return { changes: changesOf(tried), notRun, untried: wanted.length - tried.length };
}

async function unchanged(thread: MutantSearch, { file, states }: FinishedRun["report"]): Promise<Searched> {
  const searched = (await thread.search(null, false, null))!;
  const { generated, distinct, depth } = searched.states;
  if (generated !== states.generated || distinct !== states.distinct || depth !== states.depth)
    throw new InternalError(
      `${file} has ${JSON.stringify(searched.states)} with no change made, and ${JSON.stringify(states)} as it is written`,
    );
  return searched;
}

/**
 * Searches with a change, and returns what `dscheck` would find. The audit takes long, so it is done only if nothing
 * else fails.
 */
async function searchWith(
  mutant: number,
  thread: MutantSearch,
  original: Searched,
  msMax: number,
): Promise<Searched | null> {
  const searched = await thread.search(mutant, false, msMax);
  const isOpen = searched?.isComplete === true && judge(searched, original).outcome !== "noticed";
  return isOpen ? thread.search(mutant, true, 4 * msMax) : searched;
}
