/** The searches that test a shortcut. Only states limit them, so their results do not depend on the machine. */

import type { Violation } from "../../../engine/step/trace.ts";
import { STOP, stopTraits } from "../../../engine/stop.ts";
import { FOR_MESSAGES } from "../../../search/attempt/in-thread.ts";
import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import type { SearchOptions } from "../../../search/options.ts";
import { planFor } from "../../../search/plan/plan.ts";
import {
  type AttemptSetup,
  type Chosen,
  type InThreadResult,
  searchHere,
} from "../../../search/search-here.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import { isTemporal } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { makeRoomForSearch, SEARCH_BYTES_MAX } from "./test-memory.ts";

/** The settings and the results of the check whose shortcuts are tested. */
export interface ClaimedResult extends Pick<SearchOptions, "properties" | "deadlock" | "memoryBytesMax"> {
  readonly symmetry: boolean;
  readonly checksTemporal: boolean;
  /** Set if only a contradiction within this many steps matters. */
  readonly depthMax?: number | undefined;
  /** The violations that the check has found with `--continue`. */
  readonly violations: readonly Pick<Violation, "kind" | "property">[];
  /** The goals that the check calls unreachable. */
  readonly unreached: readonly string[];
}

/** A violation or a reached goal that contradicts the claim. */
export interface ClaimRefutation {
  readonly text: string;
  readonly steps: number;
}

export interface LimitedResult {
  readonly states: number;
  /** Whether all states were searched, up to `depthMax`. */
  readonly isComplete: boolean;
  /** The last level that the search has reached; absent for the check itself. */
  readonly depth?: number;
  /** Set if a sample has reached its last level. */
  readonly hasAllLevels?: true;
  /** Set if the search stopped before its limit on states. */
  readonly lacksMemory?: true;
  readonly contradiction: ClaimRefutation | null;
  /** The temporal properties that the bounds of a complete search leave undecided. */
  readonly undecided: readonly string[];
}

export interface SampleSize {
  /** The states of each level that are expanded. */
  readonly width: number;
  readonly statesMax: number;
}

/** Everything that decides the result of one search of a spec. Any thread can run it. */
export interface SearchTask {
  readonly parameters: ParameterAssignment;
  readonly claim: ClaimedResult;
  /** The limit for the first levels. With 0, only the sample is searched. */
  readonly levelStates: number;
  readonly sample: SampleSize;
}

/** Searches the first levels, and then a sample if they give no answer. */
export function runTask(spec: Spec, task: SearchTask): LimitedResult {
  const { parameters, claim, levelStates } = task;
  const declare = (): Model => spec.instantiate(parameters);
  if (levelStates === 0) return searchSample(declare, claim, task.sample);
  const levels = searchLevels(declare, claim, levelStates);
  if (levels.isComplete || levels.contradiction !== null) return levels;
  const sample = searchSample(declare, claim, task.sample);
  return { ...levels, ...sample, states: levels.states + sample.states, isComplete: false };
}

/** Searches the first levels. `declare` returns a new model. Throws if the spec breaks a rule. */
export function searchLevels(declare: () => Model, claim: ClaimedResult, statesMax: number): LimitedResult {
  return search(declare, claim, { statesMax });
}

/** Searches a sample of each level. It seldom contains a loop, and a temporal property would switch `m.ignore` off. */
function searchSample(
  declare: () => Model,
  claim: ClaimedResult,
  { width, statesMax }: SampleSize,
): LimitedResult {
  const task = { name: "sample", width, seed: 1 } as const;
  return search(declare, { ...claim, checksTemporal: false }, { task, statesMax });
}

function search(
  declare: () => Model,
  claim: ClaimedResult,
  limits: Pick<Chosen, "task" | "statesMax">,
): LimitedResult {
  const model = declare();
  const checked = model
    .checkedProperties(claim.properties)
    .filter(({ kind }) => claim.checksTemporal || !isTemporal(kind));
  const chosen: Chosen = {
    ...limits,
    properties: checked.map(({ name }) => name),
    deadlock: claim.deadlock,
    depthMax: claim.depthMax ?? null,
    plan: planFor(limits.task ? "simulation" : "levels", { symmetry: claim.symmetry }),
    memoryBytesMax: Math.min(claim.memoryBytesMax, SEARCH_BYTES_MAX),
    keepGoing: claim.violations.length > 0,
    // Without a shortcut, the model has messages on which the check has not tested `m.ignore`.
    auditsIgnore: true,
  };
  const unused = [model];
  const attempt = (): AttemptSetup => {
    makeRoomForSearch();
    return { model: unused.pop() ?? declare() };
  };
  return resultOf(searchHere(attempt, chosen, [...FOR_MESSAGES, "false-ignore"]), claim);
}

function resultOf(
  { violations, reached, properties, distinct, depth, stop }: InThreadResult,
  claim: ClaimedResult,
): LimitedResult {
  const isNew = ({ kind, property }: Violation): boolean =>
    !claim.violations.some((known) => known.kind === kind && known.property === property);
  const [contradiction = null] = [
    ...violations.filter(isNew).map((one) => ({ text: inWords(one), steps: one.trace.length - 1 })),
    ...reached.flatMap(({ property, steps }) =>
      steps === null || !claim.unreached.includes(property) ? [] : { text: `the goal ${property}`, steps },
    ),
  ];
  const undecided = stop === STOP.bounds ? properties.filter(({ verdict }) => verdict === "undecided") : [];
  const { saw, needs } = stopTraits(stop);
  return {
    states: distinct,
    depth,
    isComplete: saw === "all" || saw === "depth",
    ...(saw === "sample" && { hasAllLevels: true }),
    ...(needs === "memory" && { lacksMemory: true }),
    contradiction,
    undecided: undecided.map(({ name }) => name),
  };
}

function inWords({ kind, property }: Violation): string {
  if (kind === "deadlock") return "a deadlock";
  if (kind === "assertion") return `a failed assertion in ${property}`;
  if (kind === "action-error" || kind === "property-error") return `an error in ${property}`;
  return `a violation of ${property}`;
}
