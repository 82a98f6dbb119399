/** Adds to a text report the parameters that keep a shortcut off, or a goal of a simulation out of reach. */

import { listed } from "../../base/text/layout.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { type Advice, isLeftOut, type Need, type RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { withValues } from "../options/changes.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";

/** The thread may declare hundreds of models, so it gets more time than other advice. */
const SECONDS_MAX = 30;

export class NeedsAdvice {
  readonly #check: Omit<AdvisedCheck, "run">;
  readonly #ended = new AbortController();
  readonly #signal: AbortSignal;
  /** By the parameters of a search. They change if the check itself switches a shortcut off. */
  readonly #ofShortcuts = new Map<string, Promise<Need[] | null>>();

  constructor(check: Omit<AdvisedCheck, "run">, signal: AbortSignal | undefined) {
    this.#check = check;
    this.#signal = signal === undefined ? this.#ended.signal : AbortSignal.any([signal, this.#ended.signal]);
  }

  /** A large search asks while it runs, so that the answer is known after an interrupt too. */
  readonly ofShortcuts = (run: RunInfo): Promise<Need[] | null> => {
    const key = JSON.stringify(run.parameters);
    return this.#ofShortcuts.getOrInsertComputed(key, () =>
      this.#find(run, "needsOfShortcuts", run.shortcutsOff ?? []),
    );
  };

  /** Ends the threads. Call it before the bundle is deleted. */
  async end(): Promise<void> {
    this.#ended.abort();
    await Promise.all(this.#ofShortcuts.values());
  }

  async ofGoals(run: RunInfo, result: SearchResult, options: CheckedOptions): Promise<Advice[]> {
    if (!options.printsText || options.seed === null || !judgementOf(result).foundNothing) return [];
    const goals = result.properties
      .filter((one) => one.verdict === "not-checked" && !isLeftOut(one))
      .map(({ name }) => name);
    const needs = (await this.#find(run, "needsOfGoals", goals)) ?? [];
    return needs.map(({ names, changes }) => {
      const values = Object.entries(changes).map(([name, value]) => `${name}=${value}`);
      const reason = `The ${names.length === 1 ? "goal" : "goals"} ${listed(names)} ${names.length === 1 ? "needs" : "need"} ${listed(values)}:`;
      const parameters = withValues(options.parameters, changes);
      return { reason, commands: [commandFor(run.file, { ...options, parameters }, false)] };
    });
  }

  /** Returns null if the needs are unknown. Each model of a real library would start its driver. */
  async #find(
    run: RunInfo,
    question: "needsOfGoals" | "needsOfShortcuts",
    names: readonly string[],
  ): Promise<Need[] | null> {
    if (names.length === 0 || run.implementation !== undefined) return null;
    const trials = new Trials({ ...this.#check, run }, this.#signal);
    return answerOr(await trials.ask(question, names, SECONDS_MAX), null);
  }
}
