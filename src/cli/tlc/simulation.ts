/** `-simulate`: random walks in place of the search. The result is a violation or no verdict, never that a property holds. */
import { checkHere, type SearchWith } from "../../check/in-this-process.ts";
import { specPath } from "../../check/load/bundle.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { checkOptions } from "../../check/options.ts";
import type { CheckAsk } from "../../check/prepare.ts";
import type { SearchResult } from "../../search/result.ts";
import { verdictOf } from "../../search/summary.ts";
import type { RunCheck } from "../check/check-command.ts";
import type { Walked, WalkOptions } from "./walks.ts";

/** `command` repeats the walks. */
export function simulation(walks: WalkOptions, command: string): RunCheck {
  return (spec, raw, hooks) =>
    checkHere(specPath(spec), { ...checkOptions(raw, "command"), command }, hooks, walking(walks));
}

function walking(walks: WalkOptions): SearchWith {
  return async (spec, { workers, secondsMax }, { onLoaded, onProgress, signal }) => {
    const started = performance.now();
    const ask = (await spec.ask) as CheckAsk;
    const url = new URL("./walks.js", import.meta.url);
    const threads = Array.from({ length: workers }, () => new SpecThread<typeof import("./walks.ts")>(url));
    const all: Walked[] = [];
    const soFar = (): SearchResult => resultOf(all, walks, workers, (performance.now() - started) / 1000);
    let end = (): void => {};
    const ended = new Promise<void>((resolve) => (end = resolve));
    const timer = secondsMax === null ? undefined : setTimeout(end, Math.min(secondsMax * 1000, 2 ** 31 - 1));
    const work = threads.map(async (thread, at) => {
      onLoaded?.(await thread.call("begin", ask, walks, at));
      while (all[at]?.isDone !== true && signal?.aborted !== true) {
        all[at] = await thread.call("proceed");
        const { states, seconds, memory } = soFar();
        onProgress?.({ ...states, levels: [], seconds, memoryBytes: memory.peakBytes, growing: "" });
      }
      if (all[at]?.violation) end();
    });
    try {
      await Promise.race([Promise.all(work), ended]);
    } catch (error) {
      if (signal?.aborted !== true) throw error;
    } finally {
      clearTimeout(timer);
      await Promise.all(threads.map((thread) => thread.end()));
    }
    const result = soFar();
    if (signal?.aborted !== true || result.stopped === null) return result;
    return { ...result, stopped: { by: "interrupt", message: "interrupted: no verdict", growing: "" } };
  };
}

function resultOf(
  reported: readonly Walked[],
  { seed, depth }: WalkOptions,
  workers: number,
  seconds: number,
): SearchResult {
  // A worker that has not reported yet leaves a hole.
  const all = reported.flat();
  const sum = (count: (one: Walked) => number): number => all.reduce((total, one) => total + count(one), 0);
  const violations = all.flatMap(({ violation }) => violation ?? []).slice(0, 1);
  const actions = Object.keys(all[0]?.actions ?? {}).map((name) => [
    name,
    {
      enabled: sum((one) => one.actions[name]!.enabled),
      generated: sum((one) => one.actions[name]!.generated),
    },
  ]);
  const longest = Math.max(0, ...all.map((one) => one.depth));
  return {
    verdict: verdictOf(null, violations, 0),
    symmetry: [],
    workers,
    states: {
      generated: sum((one) => one.generated),
      distinct: 0,
      queued: 0,
      boundTerminal: 0,
      depth: longest,
    },
    levels: [],
    properties: [],
    bounds: [],
    violations,
    reached: [],
    coverage: { actions: Object.fromEntries(actions) },
    specWarnings: [],
    seconds,
    memory: { peakBytes: process.resourceUsage().maxRSS * 1024, bytesPerState: 0 },
    stopped:
      violations.length > 0
        ? null
        : { by: "sample", message: "random walks found nothing: no verdict", growing: "" },
    failure: null,
    sampled: { width: 1, seed, walks: { count: sum((one) => one.walks), depth } },
  };
}
