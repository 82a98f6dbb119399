/** Describes what a search covered: the properties that it decided, the bounds that it reached, and its gaps. */

import { grouped, listed, plural } from "../../base/text/layout.ts";
import type { BoundResult, PropertyResult, SearchResult } from "../../search/result.ts";
import { assumedOfShortcuts, hideNothing, quoted } from "../assumptions.ts";
import { type Conclusion, conclusionOf } from "../conclusion.ts";
import { coverageOf } from "../coverage.ts";
import { neverEnabledOf } from "../doubts-of-check.ts";
import { limitInWords } from "../limits.ts";
import { dependencyText, isLeftOut, type RunInfo, reduceOption, unsoundShortcut } from "../run-info.ts";
import type { Shortcuts } from "../shortcuts.ts";

function named({ properties }: SearchResult, verdict: PropertyResult["verdict"]): string[] {
  return properties.filter((property) => property.verdict === verdict).map(({ name }) => name);
}

/** A packaged protocol has dozens of properties. */
const NAMES_MAX = 10;

/** Names all properties, unless there are many. Those of the user's own file are never hidden. */
function firstFew({ declared, file }: RunInfo, names: readonly string[]): string {
  const own = declared.properties.filter(
    ({ name, location }) => names.includes(name) && location?.file === file,
  );
  const shown = own.length === 0 ? names.slice(0, 1) : own.map(({ name }) => name);
  const hidden = names.length - shown.length;
  return listed(names.length <= NAMES_MAX || hidden < 2 ? names : [...shown, `${hidden} more properties`]);
}

function holdInWords(run: RunInfo, names: readonly string[]): string {
  return `${firstFew(run, names)} ${names.length === 1 ? "holds" : "hold"}`;
}

function goalsInWords(reached: readonly string[]): string {
  const goals = reached.length > GOALS_MAX ? `${grouped(reached.length)} goals` : listed(reached);
  return `${goals} ${reached.length === 1 ? "is" : "are"} reachable`;
}

const GOALS_MAX = 3;

/** Summarizes the properties of all rows of a pass. The table says which row has checked which. */
export function checkedInRows(run: RunInfo, result: SearchResult): string[] {
  const { properties, reached, deadlocks } = coverageOf(run, result);
  const { inAll, inSome } = properties;
  const isMany = inAll.length + inSome.length > NAMES_MAX || inAll.length === 0;
  const where = deadlocks === "some" ? " where checked" : "";
  const mayHide = run.sizes!.rows.some(({ checks }) => checks?.deadlocks && checks.mayHideDeadlock);
  const ofDeadlocks = result.mayBeStuck
    ? noDeadlock(result)
    : `no deadlock${where}${mayHide ? ", but a bound may hide one" : ""}`;
  const parts = [
    ...(isMany && inSome.length > 0
      ? [`${holdInWords(run, [...inAll, ...inSome])} where checked`]
      : [
          ...(inAll.length === 0 ? [] : [holdInWords(run, inAll)]),
          ...(inSome.length === 0 ? [] : [`${holdInWords(run, inSome)} where checked`]),
        ]),
    ...(reached.length === 0 ? [] : [goalsInWords(reached)]),
    ...(deadlocks === "none" ? [] : [ofDeadlocks]),
  ];
  return parts.length === 0 ? [] : [parts.join("; ")];
}

/** Summarizes the table of properties. */
export function checkedInWords(run: RunInfo, result: SearchResult): string[] {
  if (result.sampled !== undefined) {
    const tested = result.violations.length === 0 ? (result.simulation?.checked ?? []) : [];
    return tested.length === 0 ? [] : [`${firstFew(run, tested)}, tested on a sample of the states`];
  }
  const [holding, reached] = [named(result, "holds"), named(result, "reached")];
  const { sawAll, isComplete, notChecked } = conclusionOf(run, result);
  const soFar = sawAll ? "" : " so far";
  const open =
    result.stopped !== null && result.violations.length === 0 && !sawAll ? named(result, "undecided") : [];
  const parts = [
    ...(holding.length > 0 ? [holdInWords(run, holding) + soFar] : []),
    ...(open.length > 0 ? [`not yet decided: ${firstFew(run, open)}`] : []),
    ...(reached.length > 0 && (holding.length > 0 || result.violations.length === 0)
      ? [goalsInWords(reached)]
      : []),
    // Without a violation, the verdict names the unreached goals.
    ...(sawAll && result.violations.length > 0
      ? named(result, "unreached").map((name) => `${name} is NOT REACHED`)
      : []),
    ...(!notChecked.deadlocks && isComplete ? [noDeadlock(result)] : []),
  ];
  // The undecided properties matter only beside one that is said to hold, or if a shortcut has failed.
  const hasClaim = parts.length > 0 || unsoundShortcut(run, result) !== null;
  return [
    ...(parts.length === 0 ? [] : [parts.join("; ")]),
    ...(hasClaim ? undecidedInWords(run, result) : []),
  ];
}

function noDeadlock({ excused, mayBeStuck }: SearchResult): string {
  if (mayBeStuck) return "no state lacks a step, but it is undecided whether each can reach a final state";
  return excused === undefined
    ? "no deadlock"
    : `no deadlock, but a bound may hide one in ${plural(excused, "state")}`;
}

/** Returns the entry of a property in the table. `complete` is whether the search saw every state. */
export function propertyVerdict(property: PropertyResult, steps: number | null, complete: boolean): string {
  const { verdict, why } = property;
  switch (verdict) {
    case "holds":
      return complete ? "holds" : "holds so far";
    case "reached":
      return steps === null ? "reached" : `reached in ${plural(steps, "step")}`;
    case "unreached":
      return complete ? "NOT REACHED" : "not reached so far";
    case "violated":
      return "VIOLATED";
    case "vacuous":
      return complete ? `vacuous: ${why ?? "its premise was never true"}` : "vacuous so far";
    case "not-checked":
      return isLeftOut(property) ? "NOT CHECKED" : "not checked: it requires larger parameters";
    case "undecided":
      return "undecided";
  }
}

/** Counts the properties that a violation left undecided. */
export function undecidedInWords(run: RunInfo, result: SearchResult): string[] {
  const { length } = named(result, "undecided");
  if (result.violations.length === 0 || length === 0) return [];
  const count = length === 1 ? "1 property is undecided" : `${length} properties are undecided`;
  const why = unsoundShortcut(run, result);
  if (why !== null) return [`${count}: ${why}`];
  // A failed test of the rounds leaves them undecided even with --continue.
  if (run.unlimitedRounds !== undefined) return [`${count}; repair the violation, and check again`];
  // --continue would not help after a stop at a limit.
  return [result.stopped === null ? `${count}; --continue checks ${length === 1 ? "it" : "them"}` : count];
}

export function boundsInWords(run: RunInfo, result: SearchResult, compact: boolean): string[] {
  const { bounds, isComplete, sawAll, verdict } = conclusionOf(run, result);
  if (bounds === null) return [];
  const inWords = ({ name, limit, kind }: BoundResult): string => {
    const text = limit === null ? name : limitInWords(run, name, limit);
    return compact || kind === "bound" ? text : `${text} (${kind === "fault" ? "faults" : kind})`;
  };
  // Only a full search shows that a limit cuts nothing off. A fault whose budget is 0 is listed under `Faults`.
  const applying =
    verdict === "stopped" && !sawAll
      ? result.bounds.filter(({ kind, limit }) => kind !== "fault" || limit !== 0)
      : bounds;
  if (compact) {
    const texts = [...sizesOf(run, applying.length > 0), ...applying.map(inWords)];
    return [[...new Set(texts)].join(", ")].filter(Boolean);
  }
  const unreached = applying.filter(({ hit }) => !hit).map(inWords);
  const open = unreached.length === 0 ? [] : [`not reached so far: ${unreached.join(", ")}`];
  if (bounds.length === 0 && open.length > 0) return open;
  if (bounds.length === 0)
    return result.bounds.length > 0 ? ["none was reached"] : isComplete ? ["none declared"] : [];
  const { boundTerminal } = result.states;
  const ends = `; ${plural(boundTerminal, "state")} had no successor because of a bound`;
  return [`reached: ${bounds.map(inWords).join(", ")}${boundTerminal === 0 ? "" : ends}`, ...open];
}

/** The size of a model limits its verdict too. If no bound was reached, any number may be such a size. */
function sizesOf(run: RunInfo, hasBounds: boolean): string[] {
  const { parameters, declared } = run;
  const isTla = declared.notation !== undefined;
  const sizes = Object.entries(parameters)
    .filter(
      ([name, value]) => isTla || name === "nodes" || (!hasBounds && typeof value === "number" && value > 0),
    )
    .map((entry) => entry.join("="));
  if (isTla || "nodes" in parameters) return sizes;
  return [...declared.idSets.map(({ name, members }) => plural(members.length, `${name} id`)), ...sizes];
}

/** Adds the shortcuts of a packaged spec to the conclusion's assumptions. The compact form only counts shortcuts. */
export function assumptionsInWords(
  { shortcuts }: RunInfo,
  { assumed }: Conclusion,
  compact: boolean,
): string[] {
  if (shortcuts === undefined) return [...assumed];
  const all = namesOf(shortcuts);
  const claim = (names: readonly string[]): string => {
    if (!compact || names.length === 1) return hideNothing(names);
    return names.length < all.length
      ? `${names.length} of the spec's ${all.length} shortcuts hide no violation`
      : `the spec's ${all.length} shortcuts hide no violation`;
  };
  const hint = compact && all.length > 1 ? " (--verbose)" : "";
  if (shortcuts.isRecorded && all.length > 0) return [...assumed, claim(all) + hint];
  const [inFull, shown] = [assumedOfShortcuts(shortcuts), assumedOfShortcuts(shortcuts, claim)];
  return assumed.map((text) => shown[inFull.indexOf(text)] ?? text);
}

/** Returns the assumed shortcuts. One that the search itself has checked is not among those of a test. */
function namesOf({ isRecorded, on, tests, untested, simplifications }: Shortcuts): string[] {
  const switched = isRecorded ? on : [...tests, ...untested].map(({ shortcut }) => shortcut);
  return [...new Set([...switched, ...simplifications])].sort();
}

/** Returns a sentence for each shortcut that the spec explains. */
export function shortcutsInWords({ shortcuts }: RunInfo): string[] {
  if (shortcuts === undefined) return [];
  const meanings = new Map(Object.entries(shortcuts.meanings ?? {}));
  return namesOf(shortcuts).flatMap((name) =>
    meanings.has(name) ? `${quoted(name)}: ${meanings.get(name)}` : [],
  );
}

/** Gaps in coverage do not matter after a violation or an error, unless some property is said to hold. */
function onlyFailed(result: SearchResult): boolean {
  return (result.violations.length > 0 || result.failure !== null) && named(result, "holds").length === 0;
}

/** Lists what the search did not cover, unless a doubt reports it. The verbose form also lists what it did cover. */
export function coverageInWords(run: RunInfo, result: SearchResult, compact: boolean): string[] {
  const added = run.selected?.added ?? [];
  const whyAdded = ({ property, reductions }: (typeof added)[number]): string =>
    `${property} is checked too, because ${dependencyText(reductions)}`;
  if (compact && onlyFailed(result))
    return added.filter(({ property }) => named(result, "violated").includes(property)).map(whyAdded);
  const { sawAll, isPass, notChecked } = conclusionOf(run, result);
  const actions = Object.entries(result.coverage.actions);
  const never = actions
    .filter(([name, { enabled }]) => enabled === 0 && !result.effort?.actions.includes(name))
    .map(([name]) => name);
  const isBuiltInFault = (name: string): boolean =>
    run.declared.actions.some((one) => one.name === name && one.isBuiltIn && !one.isOptional);
  const reached = result.reached
    .filter(({ steps }) => steps !== null)
    .map(({ property, steps }) => `${property} in ${plural(steps!, "step")}`);
  const texts: string[] = [];
  const list = (label: string, items: readonly string[]): void => {
    if (items.length > 0) texts.push(`${label}: ${items.join(", ")}`);
  };
  if (run.startAfter !== undefined)
    list(`the search started after ${plural(run.startAfter.length, "given step")}`, run.startAfter);
  if (!compact && never.length === 0 && actions.length > 0)
    texts.push("every action was enabled in some state");
  if (!sawAll) {
    // The lines on the walks list these actions.
    if (!result.simulation?.walks) list("actions never enabled so far", never);
    list("premise never true so far", named(result, "vacuous"));
  } else if (!isPass) {
    texts.push(...neverEnabledOf(run, result).map(({ message }) => message));
    list("premise never true", named(result, "vacuous"));
  }
  if (sawAll) list("built-in steps that were never possible", never.filter(isBuiltInFault));
  const unchecked = result.properties.filter((one) => one.verdict === "not-checked" && !isLeftOut(one));
  list(
    "not checked, because the parameters are too small",
    unchecked.map(({ name }) => name),
  );
  if (!compact) list("reached", reached);
  // The verdict names the properties that a filter leaves out.
  if (run.selected !== null && run.selected.filter === undefined) {
    const { checked, declared, isEmpty } = run.selected;
    const option = isEmpty ? "--no-properties" : "--property";
    // Walks do not check every kind of property, so a simulation says only what was selected.
    const verb = result.simulation === undefined ? "checked" : "selected";
    if (verb === "checked" || checked < declared)
      texts.push(`only ${checked} of ${declared} properties ${verb} (${option})`);
  }
  if (!compact) texts.push(...added.map(whyAdded));
  else if (added.length > 0)
    texts.push(`also checked ${listed(added.map((one) => one.property))}, which the shortcuts depend on`);
  const [option = run.declared.notation ? "CHECK_DEADLOCK FALSE" : "--no-deadlock"] =
    /(?<= )(--no)?-deadlock\b/.exec(run.command) ?? [];
  // With --skip-idle or --reduce, the verdict says this.
  if (notChecked.deadlocks && result.skipIdle === undefined && result.reduce === undefined)
    texts.push(`deadlocks were not checked (${option})`);
  return texts;
}

/** Names each `m.ignore` that was off, and describes dscheck's tests of the spec and of itself. */
export function methodInWords(run: RunInfo, result: SearchResult, compact: boolean): string[] {
  const { ignoreOff = [] } = result;
  if (compact && onlyFailed(result))
    return ignoreOff.filter(({ refusal }) => refusal !== undefined).map(ignoreOffInWords);
  return [...ignoreOff.map(ignoreOffInWords), ...auditInWords(run, result, compact)];
}

function ignoreOffInWords({
  network,
  because,
  remedy,
  reduction,
}: NonNullable<SearchResult["ignoreOff"]>[number]): string {
  const subject = reduction === undefined ? `m.ignore(${network})` : `the shortcut "${reduction}"`;
  return `${subject} was off in this check: ${because}${remedy ? ` (${remedy})` : ""}`;
}

const NO_CROSS_CHECK = "dscheck skipped its self-test (a cross-check of sample states without caches)";

/** Describes the audit of symmetry and purity, and the cross-check. */
function auditInWords(run: RunInfo, result: SearchResult, compact: boolean): string[] {
  const { audit, crossCheck, states, inOrder } = result;
  const texts: string[] = [];
  // A TLA+ spec may have nothing to audit, because only evaluations that may break symmetry are audited.
  const hasAudit = audit !== undefined && (audit.runs > 0 || run.declared.notation === undefined);
  if (hasAudit && (!compact || audit.audited < audit.runs))
    texts.push(
      `symmetry and purity: checked for ${grouped(audit.audited)} of ${grouped(audit.runs)} cached evaluations of actions`,
    );
  if (run.isOnCluster && !run.trustsSymmetry) return texts;
  if (!run.audited)
    texts.push(
      `purity and symmetry were not audited (${run.trustsSymmetry ? "--trust-symmetry" : "--no-audit"})`,
    );
  if (run.trustsSymmetry) return texts;
  if (run.view !== undefined)
    texts.push(`states with the same VIEW ${run.view} count as one; ${NO_CROSS_CHECK}`);
  else if (run.hasLevel && inOrder === undefined)
    texts.push(`${NO_CROSS_CHECK}, because the spec uses TLCGet("level")`);
  else if (result.reduce?.applied)
    texts.push(...(compact ? [] : [`${NO_CROSS_CHECK}, because of ${reduceOption(run)}`]));
  else if (crossCheck === null && inOrder === undefined && states.generated > 0)
    texts.push(`${NO_CROSS_CHECK}, because some states were not in memory`);
  else if (!compact && states.generated > 0 && crossCheck != null && crossCheck.states > 0) {
    const all = states.distinct === 1 ? "the only state" : `all ${plural(states.distinct, "state")}`;
    const sample = `a sample of ${plural(crossCheck.states, "state")}${states.queued === 0 ? " from all depths" : ""}`;
    texts.push(
      `cross-checked ${crossCheck.states === states.distinct ? all : sample} (safety only); no difference`,
    );
  }
  return texts;
}
