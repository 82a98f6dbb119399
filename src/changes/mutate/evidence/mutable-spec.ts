/** One version of a spec, whose mutants a thread tries. The thread starts when it is first needed, and again after a mutant hangs. */

import { firstByKey } from "../../../base/maps.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { every } from "../../../base/os/timers.ts";
import { bundleData } from "../../../check/load/bundle.ts";
import { SpecThread } from "../../../check/load/spec-thread.ts";
import type { CheckedOptions } from "../../../check/options/options.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { type Mutants, type PlacedMutant, readMutants } from "../read-mutants.ts";
import { EXECUTED } from "../switched-source.ts";
import type { StateSample } from "./answers.ts";
import type { FormerNames } from "./former-names.ts";
import type { Limit, ModelSize, MutatedModel, PropertyAnswers } from "./probe-thread.ts";
import type { ModelSettings } from "./probed-model.ts";
import type { QuickSearchResult, TakenSteps, Wanted, WitnessStep } from "./witness.ts";

/** A model with at most this many states is small: a mutant can get an ordinary search. */
const SMALL_STATES_MAX = 20_000;

/** A mutant of a small model may have this many times as many states, plus a constant. */
const GROWTH = { factor: 3, added: 2000 } as const;

/** The steps that a search of a large model gets with an effort of 1. */
const STEPS = 6000;

/** A mutant is given up if one call of the spec takes this long. */
const STUCK_MS = 5000;
const POLL_MS = 500;

type Thread = SpecThread<typeof import("./probe-thread.ts")>;

export interface VersionSetting {
  readonly path: string;
  readonly checks: readonly CheckedOptions[];
  /** Runs all work on this version, for example in another working directory. */
  readonly around?: <Result>(work: () => Promise<Result>) => Promise<Result>;
}

export class MutableSpec {
  readonly mutants: readonly PlacedMutant[];
  readonly #setting: VersionSetting;
  readonly #read: Mutants;
  readonly #sizes = new Map<number, Promise<ModelSize | null>>();
  #started: { readonly thread: Thread; readonly models: Promise<(ModelSettings | null)[]> } | null = null;
  #usage: Promise<Uint8Array> | null = null;

  static async open(setting: VersionSetting): Promise<MutableSpec> {
    const read = (): Promise<Mutants> => readMutants(setting.path);
    return new MutableSpec(setting, await (setting.around?.(read) ?? read()));
  }

  private constructor(setting: VersionSetting, read: Mutants) {
    this.#setting = setting;
    this.#read = read;
    this.mutants = read.all;
  }

  /** Returns the model of each check; null if mutants cannot be tried in it. */
  settings(): Promise<readonly (ModelSettings | null)[]> {
    return this.#around(() => this.#start().models);
  }

  /** Returns the checks that look for the wanted failure, and whose models differ from those of all earlier checks. */
  async models(wanted: Wanted = "all"): Promise<number[]> {
    const all = await this.settings();
    const looksFor = ({ properties, deadlock }: ModelSettings): boolean => {
      if (typeof wanted === "string" || wanted.kind === "assertion") return true;
      return wanted.kind === "deadlock" ? deadlock : properties.includes(wanted.name);
    };
    const usable = [...all.keys()].filter((model) => all[model] !== null && looksFor(all[model]));
    return firstByKey(usable, (model) => JSON.stringify(all[model]));
  }

  /** Returns null if a model is too large for a whole search of a mutant. */
  sizeOf(model: number): Promise<ModelSize | null> {
    return this.#sizes.getOrInsertComputed(model, () =>
      this.#ask((thread) => thread.call("measure", model, SMALL_STATES_MAX)),
    );
  }

  /** Returns the mutants whose code only the rules of the protocol run. Each of them equals an edit of the source. */
  async mutantsOfRules(): Promise<number[]> {
    const executed = await this.#used();
    return [...this.mutants.keys()].filter(
      (at) => executed[at] === EXECUTED.byRules && !this.mutants[at].mutant.isInAssertion,
    );
  }

  statesOf(
    probe: MutatedModel,
    witnesses: readonly (readonly WitnessStep[])[],
    statesMax: number,
  ): Promise<StateSample | null> {
    return this.#ask((thread) => thread.call("statesOf", probe, witnesses, statesMax));
  }

  /** Resolves to null if this version cannot decode the states. */
  answers(
    probe: MutatedModel,
    name: string,
    sample: StateSample,
    former: FormerNames,
  ): Promise<PropertyAnswers | null> {
    return this.#ask((thread) => thread.call("answers", probe, name, sample, former));
  }

  /** Searches all states of a small model. In a large one, it takes a few runs, with `effort` times the least work. */
  async seek(probe: MutatedModel, wanted: Wanted, effort = 1): Promise<QuickSearchResult> {
    const size = await this.sizeOf(probe.model);
    if (size === null) return this.sample(probe, wanted, effort);
    return this.#sought(probe, wanted, { statesMax: GROWTH.factor * size.stateCount + GROWTH.added });
  }

  /** Takes a few runs, whatever the size of the model is. */
  sample(probe: MutatedModel, wanted: Wanted, effort = 1): Promise<QuickSearchResult> {
    return this.#sought(probe, wanted, { stepsMax: effort * STEPS });
  }

  /** Resolves to null if the mutant hangs, or breaks a rule of the language. */
  take(probe: MutatedModel, wanted: Wanted, steps: readonly WitnessStep[]): Promise<TakenSteps | null> {
    return this.#ask((thread) => thread.call("take", probe, wanted, steps));
  }

  async isInert(probe: MutatedModel, steps: readonly WitnessStep[]): Promise<boolean> {
    return (await this.#ask((thread) => thread.call("isInert", probe, steps))) === true;
  }

  async hasStatesOf(model: number, violation: Violation): Promise<boolean> {
    return (await this.#ask((thread) => thread.call("hasStatesOf", model, violation))) === true;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#endThread();
    this.#read.bundle[Symbol.dispose]();
  }

  async #sought(probe: MutatedModel, wanted: Wanted, limit: Limit): Promise<QuickSearchResult> {
    const sought = await this.#ask((thread) => thread.call("seek", probe, wanted, limit));
    return sought ?? { witnesses: [], isComplete: false };
  }

  /** Runs the spec without a mutant in all models, to see which code it uses. */
  #used(): Promise<Uint8Array> {
    const survey = async (): Promise<Uint8Array> => {
      for (const model of await this.models())
        if ((await this.sizeOf(model)) === null) await this.sample({ model, inRules: null }, "all", 2);
      return (await this.#ask((thread) => thread.call("usage")))!;
    };
    this.#usage ??= survey();
    return this.#usage;
  }

  /** Resolves to null if a mutant hangs or runs out of memory. */
  #ask<Answer>(call: (thread: Thread) => Promise<Answer>): Promise<Answer | null> {
    return this.#around(async () => {
      const { thread, models } = this.#start();
      await models;
      const stuck = Promise.withResolvers<typeof HANGS>();
      using _timer = every(POLL_MS, () => thread.isStuckFor(STUCK_MS) && stuck.resolve(HANGS));
      const answer = await Promise.race([call(thread).catch(unlessOutOfMemory), stuck.promise]);
      if (answer !== HANGS) return answer;
      await this.#endThread();
      return null;
    });
  }

  #around<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.#setting.around?.(work) ?? work();
  }

  #start(): { readonly thread: Thread; readonly models: Promise<(ModelSettings | null)[]> } {
    if (this.#started !== null) return this.#started;
    const { path, checks } = this.#setting;
    const thread: Thread = new SpecThread(new URL("./probe-thread.js", import.meta.url));
    const bundle = bundleData(this.#read.bundle);
    const spec = { file: displayPath(path), bundle, mutantCount: this.mutants.length, checks };
    this.#started = { thread, models: thread.call("load", spec) };
    return this.#started;
  }

  async #endThread(): Promise<void> {
    const thread = this.#started?.thread;
    this.#started = null;
    await thread?.[Symbol.asyncDispose]();
  }
}

const HANGS = Symbol("hangs");

function unlessOutOfMemory(error: NodeJS.ErrnoException): typeof HANGS {
  if (error.code !== "ERR_WORKER_OUT_OF_MEMORY") throw error;
  return HANGS;
}
