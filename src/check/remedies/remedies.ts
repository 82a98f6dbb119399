/**
 * Tries the remedies for one large check, for the command line and for the gate. The bug finder comes first, because a
 * violation needs no remedy. The remedies that keep the bounds come next. Lower bounds are tried only if there is no other.
 */
import type { Advice } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Profile } from "../trials/questions/profile.ts";
import type { AdvisedCheck, Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";
import { type Simulated, simulate } from "./finder.ts";
import { IGNORE } from "./ignore.ts";
import { LOWER_BOUNDS } from "./lower.ts";
import { type LargeSearch, type Remedy, ranked, type Suggestion } from "./remedy.ts";
import { ANY_ROUNDS, REDUCE } from "./sets.ts";

const REMEDIES = {
  keepingBounds: [IGNORE, REDUCE, ANY_ROUNDS],
  lowering: [LOWER_BOUNDS],
} satisfies Record<string, readonly Remedy[]>;

export type RemedyGroup = keyof typeof REMEDIES;

/** The time for each group of remedies. `--max-seconds` shortens it. */
const TIME = { secondsMin: 10, secondsMax: 60, shareOfLimit: 0.25 };

/** After a search that has stopped below all of these, the trials would take longer than the search. */
const STOPPED = { states: 100_000, sets: 1000, seconds: 10 };

/** The time of the bug finder after a search has stopped. */
const FINDER_SECONDS = 5;

/** The question declares dozens of models, and competes with the workers for the cores. */
const PROFILE_SECONDS_MAX = 30;

export interface TriedRemedies {
  readonly violation: Advice | null;
  /** The best comes first. */
  readonly suggestions: readonly Suggestion[];
}

/** A real library is too slow for trials, and a refinement has two models. `dscheck tlc` has other options. */
export function allowsTrials({ run, options }: AdvisedCheck): boolean {
  const isSearch = options.seed === null && options.command === undefined;
  return isSearch && run.implementation === undefined && options.files.refines === undefined;
}

export function isWorthTrials({ states, reduce, seconds }: SearchResult): boolean {
  const sets = reduce?.sets?.stored ?? 0;
  return states.distinct >= STOPPED.states || sets >= STOPPED.sets || seconds >= STOPPED.seconds;
}

export function searchOf({ levels, reduce }: SearchResult): LargeSearch {
  return {
    levels: reduce?.applied ? [] : levels,
    usesPaths: (reduce?.paths ?? reduce?.earlierPaths) !== undefined,
  };
}

export class Remedies {
  readonly trials: Trials;
  readonly #simulations: Promise<Simulated>[] = [];
  readonly #tried: Partial<Record<RemedyGroup, Promise<Suggestion[]>>> = {};
  #profile: Promise<Profile | null> | undefined;

  constructor(trials: Trials) {
    this.trials = trials;
  }

  /** Takes all steps that are still due. After the trials' signal, it returns only what was already found. */
  async after(result: SearchResult): Promise<TriedRemedies> {
    if (this.#simulations.length === 0) await this.simulate(FINDER_SECONDS);
    const violation = await this.violation();
    if (violation !== null) return { violation, suggestions: [] };
    const enabled = Object.entries(result.coverage.actions).filter(([, action]) => action.enabled > 0);
    const search = { ...searchOf(result), enabled: enabled.map(([name]) => name) };
    const keeping = await this.try("keepingBounds", search);
    return { violation, suggestions: keeping.length > 0 ? keeping : await this.try("lowering", search) };
  }

  /** Runs the bug finder, each time with another seed. */
  async simulate(seconds: number): Promise<void> {
    const seed = this.#simulations.length + 1;
    const simulation = this.#profiled().then((profile) =>
      profile === null
        ? { violation: null, actions: null }
        : simulate(this.trials, profile, { seconds, seed }),
    );
    this.#simulations.push(simulation);
    await simulation;
  }

  async violation(): Promise<Advice | null> {
    return (await Promise.all(this.#simulations)).find(({ violation }) => violation)?.violation ?? null;
  }

  /** Tries each group only once. `enabled` has the actions that the search itself has enabled. */
  try(group: RemedyGroup, search: LargeSearch & { readonly enabled?: string[] }): Promise<Suggestion[]> {
    this.#tried[group] ??= this.#tryEach(REMEDIES[group], search, search.enabled ?? []);
    return this.#tried[group];
  }

  async #tryEach(remedies: readonly Remedy[], search: LargeSearch, enabled: string[]): Promise<Suggestion[]> {
    const profile = await this.#profiled();
    if (profile === null) return [];
    const actions = [...new Set([...enabled, ...(await this.#actionsOfModel())])];
    const share = TIME.shareOfLimit * (this.trials.check.run.limits.seconds ?? Infinity);
    return this.trials.within(Math.max(TIME.secondsMin, Math.min(TIME.secondsMax, share)), async (trials) => {
      const check = { ...search, ...profile, trials, actions };
      const suggestions: (Suggestion | null)[] = [];
      for (const remedy of remedies) if (remedy.applies(check)) suggestions.push(await remedy.try(check));
      return ranked(suggestions.filter((one) => one !== null));
    });
  }

  /** Some actions cannot run in the asked model either, and only walks can tell which. Without walks, all must run. */
  async #actionsOfModel(): Promise<string[]> {
    const walked = (await Promise.all(this.#simulations)).filter(({ actions }) => actions !== null);
    if (walked.length > 0) return walked.flatMap(({ actions }) => actions!);
    return this.trials.check.run.declared.actions.flatMap(({ name, isOptional }) => (isOptional ? [] : name));
  }

  #profiled(): Promise<Profile | null> {
    this.#profile ??= this.trials
      .ask("profile", null, PROFILE_SECONDS_MAX)
      .then((one) => answerOr(one, null));
    return this.#profile;
  }
}
