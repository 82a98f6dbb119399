/** Describes what `--simulate` covered. */

import { duration, grouped, listed, plural } from "../../base/text/layout.ts";
import type { Violation } from "../../engine/step/trace.ts";
import type { ProgressObstacle, WalkCoverage } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { isTemporal } from "../lasso.ts";
import type { RunInfo } from "../run-info.ts";
import { finderFailureInWords, finderInWords } from "./finder-text.ts";

/** Describes the walks. After a violation or an error, the gaps in coverage do not matter. */
export function walksInWords(result: SearchResult): string[] {
  const { simulation, violations, failure, properties, inOrder } = result;
  if (simulation === undefined) return [];
  if (inOrder !== undefined) return [`no walks, because ${inOrder} depends on the order of the search`];
  const {
    walks,
    steps,
    cutWalks,
    checked,
    progress,
    varied = {},
    fixed,
    isNotRepeated,
    unconfirmed,
    keepsIgnored,
  } = simulation;
  const texts = isNotRepeated ? ["--repeat gave no violation, so a new simulation followed"] : [];
  if (keepsIgnored) texts.push("the trace keeps the messages that m.ignore drops");
  if (walks === 0) return texts;
  texts.unshift(`${plural(walks, "walk")} with ${plural(steps, "step")}`);
  const values = Object.entries(varied).map(([name, all]) => `${name}=${all.join("/")}`);
  if (values.length > 0) texts.push(`tried ${values.join(", ")}`);
  if (fixed !== undefined) texts.push(fixedInWords(fixed));
  if (violations.length > 0 || failure !== null || unconfirmed !== undefined)
    return [...texts, ...finderFailureInWords(simulation)];
  const unchecked = properties.filter(
    ({ name, kind, role }) =>
      (isTemporal(kind) && !progress?.properties.includes(name)) || role !== undefined,
  );
  const names = unchecked.map(({ name }) => (checked.includes(name) ? `the liveness part of ${name}` : name));
  return [
    ...texts,
    ...finderInWords(simulation),
    ...(cutWalks === 0 ? [] : [`--max-depth cut ${percent(cutWalks / walks)} of the walks short`]),
    noveltyInWords(simulation),
    ...gapsInWords(simulation),
    ...(progress === undefined ? [] : [progressInWords(progress)]),
    `not checked: ${[...names, "whether a property is vacuous"].join(", ")}`,
  ];
}

function fixedInWords({ parameters, idSets, limits = {} }: NonNullable<WalkCoverage["fixed"]>): string {
  const values = Object.entries(parameters).map(([name, value]) => `${name}=${value}`);
  const sets = Object.entries(idSets).map(([name, size]) => plural(size, `${name} id`));
  const constants = Object.entries(limits).map(([name, limit]) => `the limit ${limit} of ${name}`);
  const sizes = [...values, ...constants, ...sets];
  if (sizes.length === 0) return "left no size fixed";
  const hint = values.length === 0 ? "" : " (--vary=A,B or vary: [...] chooses the parameters)";
  return `left fixed: ${sizes.join(", ")}${hint}`;
}

/** Says that a trace has another size. Only the spec can say whether the protocol must work with it. */
export function resizedInWords({ parameters }: RunInfo, { simulation, violations }: SearchResult): string[] {
  const { givenSizes = {} } = simulation ?? {};
  const changes = Object.entries(givenSizes)
    .filter(([name, size]) => parameters[name] !== size)
    .map(([name, size]) => `${name}=${parameters[name]} instead of ${size}`);
  if (violations.length === 0 || changes.length === 0) return [];
  return [
    `The trace has ${listed(changes)}. Many real bugs need that. If the protocol forbids these parameters, compute one from the others, or exclude them in defineSpec, as in assumptions: [{ holds: (p) => 2 * p.quorum > p.nodes, meaning: "quorums overlap" }].`,
  ];
}

function progressInWords({ properties, walks, steps }: NonNullable<WalkCoverage["progress"]>): string {
  return `tested ${listed(properties)} on ${plural(walks, "walk")}, with ${plural(steps, "further step")} of fair actions`;
}

export const NO_PROOF = "That is evidence of a liveness bug, but no proof.";

/** Describes findings of the kind "no-progress". */
export function stallsInWords(stalls: readonly Violation[]): string {
  const goals = stalls.map(
    ({ property, trace }) => `${property} from the state after ${plural(trace.length - 1, "step")}`,
  );
  return `long runs of the fair actions did not reach the goal of ${listed(goals)}`;
}

/** Returns the sentences on the findings and gaps that do not fail a simulation; none if it has none. */
export function toleratedInWords(result: SearchResult): string[] {
  return [
    ...toleratedStallsInWords(result),
    ...ruleWarningsInWords(result),
    ...unfinishedRunsInWords(result),
  ];
}

const OBSTACLES: Readonly<Record<ProgressObstacle, string>> = {
  error: "the spec fails beyond its bounds; remove the assertion or extend the table that ends at a bound",
  slow: "the spec is too slow beyond its bounds; make its functions cheaper for large values",
  large: "a sweep of the fair actions has too many steps or too much data; use fewer nodes or smaller values",
};

/** Returns the cause and its remedy. */
export function obstacleInWords(obstacle: ProgressObstacle): string {
  return OBSTACLES[obstacle];
}

/** A correct spec can have such runs too, so they only qualify a pass. */
function unfinishedRunsInWords({ simulation, verdict, noEvidence }: SearchResult): string[] {
  if (verdict !== "stopped" || noEvidence !== undefined) return [];
  return (simulation?.unfinishedRuns ?? []).map(
    ({ property, obstacle, runs }) =>
      `A stall of ${property} may be hidden: ${plural(runs, "fair run")} had no result, because ${OBSTACLES[obstacle]}.`,
  );
}

function ruleWarningsInWords({ ruleWarnings }: SearchResult): string[] {
  if (ruleWarnings === undefined) return [];
  const rules = ruleWarnings.map(
    ({ violation: { property, trace } }) => `${property} after ${plural(trace.length - 1, "step")}`,
  );
  return [
    `Also seen, WARNING: the library breaks ${listed(rules)}. A warning fails the check only with --property.`,
  ];
}

function toleratedStallsInWords({ noProgress }: SearchResult): string[] {
  if (noProgress === undefined) return [];
  const stalls = stallsInWords(noProgress.map(({ violation }) => violation));
  return [
    `Also seen, NO PROGRESS: ${stalls}. ${NO_PROOF} It fails the check only with --require-progress or --property.`,
  ];
}

/** Never rounds to 0% or 100%. */
function percent(share: number): string {
  return share === 1 ? "100%" : `${Math.min(99, Math.max(1, Math.round(100 * share)))}%`;
}

/** Returns the sentences on the findings that a verdict of another kind would hide. */
export function findingsInWords({ unconfirmed, violations, failure }: SearchResult): string[] {
  const traced = failure === null ? [] : [...new Set(violations.map(({ property }) => property))];
  const it = unconfirmed?.length === 1 ? "it" : "them";
  return [
    ...(traced.length === 0 ? [] : [`Also FOUND, with a trace: ${listed(traced)}.`]),
    ...(unconfirmed === undefined
      ? []
      : [
          `FOUND, but not confirmed before the run ended: ${listed(unconfirmed)}. The printed command repeats ${it}.`,
        ]),
  ];
}

export function noveltyInWords({ values, lastNew }: WalkCoverage): string {
  if (lastNew === null) return "no variable changed, apart from networks";
  return `${plural(values, "distinct value")} of variables; the last new one after ${duration(lastNew.seconds)}, near walk ${grouped(lastNew.walk)}`;
}

export function gapsInWords({ neverTaken, neverReached, undivided }: WalkCoverage): string[] {
  const allTaken = undivided === undefined ? "every action was taken" : "every counted action was taken";
  return [
    neverTaken.length === 0 ? allTaken : `actions never taken: ${neverTaken.join(", ")}`,
    ...(undivided === undefined ? [] : [`not counted: the actions inside ${undivided.join(", ")}`]),
    ...(neverReached.length === 0 ? [] : [`goals never reached: ${neverReached.join(", ")}`]),
  ];
}
