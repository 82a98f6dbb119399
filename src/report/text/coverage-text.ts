/** Describes what a search covered: the properties that it decided, the bounds that it reached, and its gaps. */
import type { BoundResult, PropertyResult, SearchResult } from "../../search/result.ts";
import { judgementOf } from "../conclusion.ts";
import { grouped, listed, plural } from "../layout.ts";
import { dependencyText, isLeftOut, type RunInfo, unsoundShortcut } from "../run-info.ts";

function named({ properties }: SearchResult, verdict: PropertyResult["verdict"]): string[] {
  return properties.filter((property) => property.verdict === verdict).map(({ name }) => name);
}

/** Summarizes the table of properties. Returns nothing if the search has shown nothing to hold. */
export function checkedInWords(run: RunInfo, result: SearchResult): string[] {
  const [holding, reached] = [named(result, "holds"), named(result, "reached")];
  const { sawAll, isComplete } = judgementOf(result);
  const soFar = sawAll ? "" : " so far";
  const hold = holding.length === 1 ? `${holding[0]} holds` : `${grouped(holding.length)} properties hold`;
  const goals = reached.length === 1 ? `${reached[0]} is` : `${grouped(reached.length)} goals are`;
  const parts = [
    ...(holding.length > 0 ? [hold + soFar] : []),
    ...(reached.length > 0 && (holding.length > 0 || result.violations.length === 0)
      ? [`${goals} reached`]
      : []),
    // Without a violation, the verdict names the unreached goals.
    ...(sawAll && result.violations.length > 0
      ? named(result, "unreached").map((name) => `${name} is NOT REACHED`)
      : []),
    ...(run.deadlockChecked && isComplete ? ["no deadlock"] : []),
  ];
  return [...(parts.length === 0 ? [] : [parts.join("; ")]), ...undecidedInWords(run, result)];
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

export function boundsInWords({ bounds, states }: SearchResult, compact: boolean): string {
  const hit = bounds.filter((bound) => bound.hit);
  if (hit.length === 0) return bounds.length === 0 ? "none declared" : "none was reached";
  if (compact) return hit.map(boundInWords).join(", ");
  const labelled = hit.map((bound) => {
    const { kind } = bound;
    return boundInWords(bound) + (kind === "bound" ? "" : kind === "fault" ? " (faults)" : ` (${kind})`);
  });
  const ends = `; ${plural(states.boundTerminal, "state")} had no successor because of a bound`;
  return `reached: ${labelled.join(", ")}${states.boundTerminal === 0 ? "" : ends}`;
}

function boundInWords({ name, limit }: BoundResult): string {
  return limit === null ? name : `${name}=${grouped(limit)}`;
}

/**
 * Returns the "Coverage" lines. They list what the search did not cover, unless a warning already reports it. The
 * verbose form also lists the checks that passed. The compact form omits the gaps in coverage if there is a violation
 * and no property holds.
 */
export function coverageInWords(run: RunInfo, result: SearchResult, compact: boolean): string[] {
  const added = run.selected?.added ?? [];
  const whyAdded = ({ property, reductions }: (typeof added)[number]): string =>
    `${property} is checked too, because ${dependencyText(reductions)}`;
  if (compact && result.violations.length > 0 && named(result, "holds").length === 0)
    return [
      ...added.filter(({ property }) => named(result, "violated").includes(property)).map(whyAdded),
      ...(result.ignoreOff ?? []).filter(({ refusal }) => refusal !== undefined).map(ignoreOffInWords),
    ];
  const actions = Object.entries(result.coverage.actions);
  const never = actions.filter(([, { enabled }]) => enabled === 0).map(([name]) => name);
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
  if (!judgementOf(result).sawAll) {
    // The "Walks" lines list these actions.
    if (!result.simulation?.walks) list("never enabled so far", never);
    list("premise never true so far", named(result, "vacuous"));
  }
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
  texts.push(...(result.ignoreOff ?? []).map(ignoreOffInWords));
  const isTla = run.declared.notation !== undefined;
  // With --skip-idle or --reduce, the verdict says this.
  if (!run.deadlockChecked && result.skipIdle === undefined && result.reduce === undefined)
    texts.push(`deadlocks were not checked (${isTla ? "CHECK_DEADLOCK FALSE or " : ""}--no-deadlock)`);
  return [...texts, ...auditInWords(run, result, compact)];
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
  if (!run.audited)
    texts.push(
      `purity and symmetry were not audited (${run.trustsSymmetry ? "--trust-symmetry" : "--no-audit"})`,
    );
  if (run.trustsSymmetry) return texts;
  if (run.view !== undefined)
    texts.push(`states with the same VIEW ${run.view} count as one; ${NO_CROSS_CHECK}`);
  else if (run.hasLevel && inOrder === undefined)
    texts.push(`${NO_CROSS_CHECK}, because the spec uses TLCGet("level")`);
  else if (result.reduce?.applied) texts.push(...(compact ? [] : [`${NO_CROSS_CHECK}, because of --reduce`]));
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
