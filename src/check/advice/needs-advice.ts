/** Adds to a text report the parameters that keep a shortcut off, or a goal of a simulation out of reach. */

import { type Bundle, bundleData } from "../../load/bundle.ts";
import { adviceFrom, SpecThread } from "../../load/spec-thread.ts";
import { commandFor } from "../../options/check-words.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { listed } from "../../report/layout.ts";
import { type Advice, isLeftOut, type Need, type RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { cached } from "../../util/maps.ts";
import { withValues } from "../shortcuts/switch-off.ts";
import type { NeedsRequest } from "./needs-thread.ts";

/** The thread may declare hundreds of models, so it gets more time than other advice. */
const SECONDS_MAX = 30;

export class NeedsAdvice {
  readonly #bundling: Promise<Bundle>;
  readonly #ended = new AbortController();
  readonly #signal: AbortSignal;
  /** By the parameters of a search. They change if the check itself switches a shortcut off. */
  readonly #ofShortcuts = new Map<string, Promise<Need[] | null>>();

  constructor(bundling: Promise<Bundle>, signal: AbortSignal | undefined) {
    this.#bundling = bundling;
    this.#signal = signal === undefined ? this.#ended.signal : AbortSignal.any([signal, this.#ended.signal]);
  }

  /** A large search asks while it runs, so that the answer is known after an interrupt too. */
  readonly ofShortcuts = (run: RunInfo): Promise<Need[] | null> => {
    const key = JSON.stringify(run.parameters);
    return cached(this.#ofShortcuts, key, () => this.#find(run, "shortcuts", run.shortcutsOff ?? []));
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
    const needs = (await this.#find(run, "goals", goals)) ?? [];
    return needs.map(({ names, changes }) => {
      const values = Object.entries(changes).map(([name, value]) => `${name}=${value}`);
      const reason = `The ${names.length === 1 ? "goal" : "goals"} ${listed(names)} ${names.length === 1 ? "needs" : "need"} ${listed(values)}:`;
      const parameters = withValues(options.parameters, changes);
      return { reason, commands: [commandFor(run.file, { ...options, parameters }, false)] };
    });
  }

  /** Returns null if the needs are unknown. Each model of a real library would start its driver. */
  async #find(
    { file, parameters, implementation }: RunInfo,
    of: NeedsRequest["of"],
    names: readonly string[],
  ): Promise<Need[] | null> {
    const bundle = bundleData(await this.#bundling);
    if (names.length === 0 || implementation !== undefined || this.#signal.aborted) return null;
    const thread = new SpecThread<typeof import("./needs-thread.ts")>(
      new URL("./needs-thread.js", import.meta.url),
    );
    return adviceFrom(
      thread,
      () => thread.callOnce("findNeeds", { file, bundle, parameters, of, names }),
      this.#signal,
      SECONDS_MAX,
    );
  }
}
