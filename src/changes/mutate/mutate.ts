/**
 * Mutation testing: changes the rules of a spec one at a time, and finds the mutants that no property notices.
 *
 * All mutants are compiled into one module, which each thread loads once. With no mutant active, that module must
 * reproduce the counts of the original spec. Only code that the protocol runs with these parameters is mutated.
 */

import { disposedTogether } from "../../base/disposal.ts";
import { EXIT, InternalError } from "../../base/errors.ts";
import { FORMATS } from "../../base/formats.ts";
import { interrupted } from "../../base/os/interrupt.ts";
import { bundleData } from "../../check/load/bundle.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { changesOf, countOf, judge, type TriedChange, type TriedMutant } from "./judge.ts";
import { type MutantSearch, mutantSearch } from "./mutant-search.ts";
import type { Mutants } from "./read-mutants.ts";
import type { MutantSearchResult } from "./search.ts";
import { EXECUTED } from "./switched-source.ts";

/** A mutant's search is abandoned when it exceeds these multiples of the original spec's states or time. */
const STATES_FACTOR = 10;
const STATES_MIN = 10_000;
const TIME_FACTOR = 20;
const TIME_MS_MIN = 10_000;

export interface MutationOptions {
  /** `workers` is the number of mutants that are searched in parallel. */
  readonly options: CheckedOptions;
  /** The value of `performance.now()` when the command began. */
  readonly began: number;
  readonly onProgress: (tried: number, of: number, survived: number) => void;
}

/** The JSON document of `dscheck mutate`. It calls a mutant a "change". */
export interface MutationReport {
  readonly dscheck: string;
  readonly schemaVersion: number;
  readonly spec: string;
  readonly file: string;
  /** The command that checks the original spec. */
  readonly command: string;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  /** The counts of the original spec. */
  readonly states: { readonly generated: number; readonly distinct: number; readonly depth: number };
  /** Ordered by file name, then by position in the file. */
  readonly changes: readonly TriedChange[];
  /** The number of mutants that were skipped because their code is never executed with these parameters. */
  readonly notRun: number;
  /** The number of mutants that were skipped because of an interrupt. */
  readonly untried: number;
  readonly unread: readonly { readonly file: string; readonly message: string }[];
  readonly seconds: number;
  readonly exitCode: number;
}

/** Tries all mutants. The first argument is the check of the original spec, which must hold. */
export async function mutate(
  { run, report }: FinishedRun,
  { all, bundle, unread }: Mutants,
  { options, began, onProgress }: MutationOptions,
): Promise<MutationReport> {
  const spec = {
    file: run.file,
    bundle: bundleData(bundle),
    parameters: run.parameters,
    options: {
      ...options.search,
      workers: 1,
      others: "together" as const,
      statesMax: Math.max(STATES_MIN, STATES_FACTOR * report.states.distinct),
    },
    mutantCount: all.length,
  };
  const tried: TriedMutant[] = [];
  let wanted: readonly number[] = [];
  let notRun = 0;
  try {
    await using searches = disposedTogether(
      Array.from({ length: options.search.workers }, () => mutantSearch(spec)),
    );
    const started = performance.now();
    const original = await unchanged(searches[0], report);
    const msMax = Math.max(TIME_MS_MIN, TIME_FACTOR * (performance.now() - started));
    const places = await searches[0].placesRun();
    wanted = all.flatMap((_, at) => ((places[at] & EXECUTED.byRules) === 0 ? [] : [at]));
    notRun = places.filter((place) => place === 0).length;
    const waiting = wanted.values();
    const lane = async (thread: MutantSearch): Promise<void> => {
      for (const at of waiting) {
        if (interrupted.aborted) return;
        const searched = await searchWith(at, thread, original, msMax);
        tried.push({ at, placed: all[at], searched, ...judge(searched, original) });
        onProgress(tried.length, wanted.length, countOf(tried, "survived"));
      }
    };
    await Promise.all(searches.map(lane));
  } catch (error) {
    if (!interrupted.aborted) throw error;
  }
  tried.sort((a, b) => a.at - b.at);
  const { generated, distinct, depth } = report.states;
  return {
    dscheck: run.version,
    schemaVersion: FORMATS.report,
    spec: run.spec,
    file: run.file,
    command: run.command,
    parameters: run.parameters,
    states: { generated, distinct, depth },
    changes: changesOf(tried),
    notRun,
    untried: wanted.length - tried.length,
    unread,
    seconds: Math.round(performance.now() - began) / 1000,
    exitCode: interrupted.aborted ? EXIT.interrupted : EXIT.ok,
  };
}

async function unchanged(
  thread: MutantSearch,
  { file, states }: FinishedRun["report"],
): Promise<MutantSearchResult> {
  const searched = (await thread.search(null, false, null))!;
  const { generated, distinct, depth } = searched.states;
  if (generated !== states.generated || distinct !== states.distinct || depth !== states.depth)
    throw new InternalError(
      `bug in dscheck: preparing ${file} for mutation changed its state counts; expected ${JSON.stringify(states)}, got ${JSON.stringify(searched.states)}`,
    );
  return searched;
}

/** Searches with a mutant. If that finds nothing, searches again with the audit, which is too slow to run first. */
async function searchWith(
  mutant: number,
  thread: MutantSearch,
  original: MutantSearchResult,
  msMax: number,
): Promise<MutantSearchResult | null> {
  const searched = await thread.search(mutant, false, msMax);
  const isOpen = searched?.isComplete === true && judge(searched, original).outcome !== "noticed";
  return isOpen ? thread.search(mutant, true, 4 * msMax) : searched;
}
