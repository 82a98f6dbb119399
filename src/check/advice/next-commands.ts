/** Builds the commands that may follow an exhaustive search that stopped at a limit. */
import { existsSync } from "node:fs";
import { shellCommand } from "../../base/os/shell.ts";
import { stopTraits } from "../../engine/stop.ts";
import { parameterOfLimit } from "../../report/limits.ts";
import type { NextCommands, RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import { wordsFor } from "../options/check-words.ts";
import type { ModelKind, RunMode } from "../options/combinations/features.ts";
import { accepts } from "../options/combinations/refuse.ts";
import { optionWords } from "../options/option-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { simulateCommand, strictnessWords } from "../options/simulate-command.ts";

const TIME_FACTOR = 10;
const SECONDS_MIN = 600;

/** Returns null unless a limit stopped an exhaustive search that had found no violation and had states or sets left. */
export function nextCommands(
  run: RunInfo,
  result: SearchResult,
  options: CheckedOptions,
  readsFiles: boolean,
): NextCommands | null {
  const { stopped, verdict, sampled, states } = result;
  const sets = result.reduce?.sets;
  if (verdict !== "stopped" || stopped === null || stopped.unended !== undefined) return null;
  if (options.seed !== null || sampled !== undefined || (sets ?? states).queued === 0) return null;
  // The outlook extrapolates complete levels, which a depth-first search does not have.
  if (result.isDepthFirst) return null;
  const { needs } = stopTraits(stopped);
  if (needs === null) return null;
  // `dscheck tlc` has other options, and `dscheck ci` resumes by itself.
  if (options.command !== undefined || options.search.checkpoint?.isOptional)
    return { longer: null, simulate: null };
  const kinds = kindsOf(run, result, readsFiles);
  const isOpenTo = (mode: RunMode): boolean => kinds.every((kind) => accepts(mode, kind));
  const canSave = isOpenTo("checkpoint");
  // A search of sets has no checkpoint, and no levels that could show whether more time would help.
  const mayEnd = needs === "time" && run.unlimitedRounds === undefined && sets === undefined;
  return {
    longer: mayEnd ? longerCommand(run, result, options, canSave) : null,
    simulate:
      isOpenTo("simulate") && hasWorkForWalks(run, result)
        ? simulateCommand(run, options, varyFor(run, result))
        : null,
  };
}

/** Returns the model's kinds, as far as they can rule out a checkpoint or a simulation. */
function kindsOf({ asksMode }: RunInfo, { inOrder }: SearchResult, readsFiles: boolean): ModelKind[] {
  const kinds: ModelKind[] = [];
  if (asksMode) kinds.push("asksMode");
  if (inOrder !== undefined) kinds.push("ordered");
  if (readsFiles) kinds.push("scriptFiles");
  return kinds;
}

function longerCommand(
  run: RunInfo,
  { stopped }: SearchResult,
  options: CheckedOptions,
  canSave: boolean,
): string {
  const { checkpoint, secondsMax } = options.search;
  const { maxDepth, ...unlimited } = options.given;
  const isAtDepth = stopped?.by === "depth";
  const maxSeconds =
    secondsMax === null ? undefined : Math.max(SECONDS_MIN, Math.ceil(TIME_FACTOR * secondsMax));
  const limits = optionWords({ maxSeconds, maxMemory: options.given.maxMemory });
  // A search that reached --max-depth keeps no checkpoint.
  if (checkpoint !== undefined && canSave && !isAtDepth)
    return shellCommand(["resume", checkpoint.directory, ...limits]);
  const words = wordsFor(isAtDepth ? { ...options, given: unlimited } : options, false);
  const saving = checkpoint?.isDisk
    ? ["--disk", unusedDirectory()]
    : canSave
      ? ["--checkpoint", unusedDirectory()]
      : [];
  // A longer search is meant to end, so it must not expect to stop.
  const expect = options.expect?.outcome === "stopped" ? undefined : options.expect?.text;
  const ending = [...optionWords({ expect }), ...strictnessWords(options)];
  return shellCommand([run.file, ...words, ...limits, ...ending, ...saving]);
}

/** In TLA+ and on a library, walks check no temporal property. They cannot replace a search that has only such properties. */
export function hasWorkForWalks(
  { declared, implementation }: RunInfo,
  { properties }: SearchResult,
): boolean {
  if (declared.notation === undefined && implementation === undefined) return true;
  return properties.length === 0 || properties.some(({ kind }) => !isTemporal(kind));
}

/** Returns the parameters of the bounds and budgets that the search has reached. */
export function reachedParameters(run: RunInfo, { bounds }: SearchResult): string[] {
  const reached = bounds.filter(({ hit, limit }) => hit && limit);
  return [...new Set(reached.flatMap(({ name, limit }) => parameterOfLimit(run, name, limit!) ?? []))];
}

/** Returns the value of `--vary`; undefined if it might have no effect. A correct spec with a fixed quorum fails with more nodes. */
export function varyFor(run: RunInfo, result: SearchResult): true | string[] | undefined {
  const { parameters, declared, implementation } = run;
  if (declared.notation !== undefined || implementation !== undefined) return undefined;
  const limits = result.bounds.flatMap(({ name, limit }) =>
    limit ? (parameterOfLimit(run, name, limit) ?? []) : [],
  );
  const sizes = declared.idSets.map(({ members }) => members.length);
  const mayBeQuorum = ([name, value]: [string, unknown]): boolean =>
    typeof value === "number" &&
    !limits.includes(name) &&
    sizes.some((size) => value < size && 2 * value > size);
  if (Object.entries(parameters).some(mayBeQuorum))
    return limits.length === 0 ? undefined : [...new Set(limits)];
  return limits.length > 0 || "nodes" in parameters ? true : undefined;
}

function unusedDirectory(): string {
  let name = "saved";
  for (let number = 2; existsSync(name); number++) name = `saved-${number}`;
  return name;
}
