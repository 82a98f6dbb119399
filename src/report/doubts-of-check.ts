/**
 * Lists all doubts of a check: the mistakes that the compiler or the search has noticed, and the ways in which a pass
 * has tested less than the spec declares. src/check/doubts/conclude.ts decides what they mean for the exit code.
 */

import type { PropertyResult, SearchResult } from "../search/result.ts";
import { judgementOf, lacksTemporal } from "./conclusion.ts";
import { type Doubt, distinctDoubts, idOfDoubt } from "./doubts.ts";
import { isTemporal } from "./lasso.ts";
import { isLeftOut, placeOf, type RunInfo } from "./run-info.ts";
import { typeDoubts } from "./type-check.ts";

const WARNING_KINDS = ["never-enabled", "vacuous", "slip", "configuration"] as const;

export type WarningKind = (typeof WARNING_KINDS)[number];

export function isWarningKind(kind: string): kind is WarningKind {
  return WARNING_KINDS.some((one) => one === kind);
}

/** Returns the doubts that `--expect holds-without-warnings` forbids. */
export function warningsOf({ doubts }: RunInfo): Doubt[] {
  return (doubts?.notes ?? []).filter(({ kind }) => isWarningKind(kind));
}

/** Returns the doubts, likely causes before their effects, and the calls of `m.accept`. */
export function doubtsOf(run: RunInfo, result: SearchResult): Doubt[] {
  const { doubts = [], settled = [] } = run.sizes ?? {};
  return [...ownDoubtsOf(run, result).filter((one) => !settled.includes(idOfDoubt(one))), ...doubts];
}

/** A smaller size that decides the question removes this doubt. */
export const MAY_BE_STUCK: Doubt = {
  kind: "not-checked",
  name: "final-states",
  message: "The model is too large to decide whether every state can still reach a final state",
  remedy: "Add a smaller size to the spec's checks, or cover it in another check",
  location: null,
};

function ownDoubtsOf(run: RunInfo, result: SearchResult): Doubt[] {
  const { isPass, foundNothing } = judgementOf(result);
  return [
    ...typeDoubts(run.types),
    ...distinctDoubts(run.notes ?? []).filter((doubt) => !describesSearch(doubt)),
    ...slipsOf(run, result),
    ...(foundNothing && run.declared.notation === undefined ? uncheckedOf(run, result) : []),
    // A search that has found a failure needs no other sign that it has tested something.
    ...(isPass ? [...neverEnabledOf(run, result), ...vacuousOf(run, result), ...cutOffOf(run, result)] : []),
    ...(isPass && result.mayBeStuck ? [MAY_BE_STUCK] : []),
  ];
}

/** Whether a doubt says that something never happens. A search of another size may then remove it. */
export function isAbsence({ kind }: Pick<Doubt, "kind">): boolean {
  return ["never-enabled", "vacuous", "no-property", "unused"].includes(kind);
}

/** Whether a result shows that the action is enabled somewhere, or that the property applies. */
export function closes(
  { result, run }: { readonly run: RunInfo; readonly result: SearchResult },
  { kind, name }: Pick<Doubt, "kind" | "name">,
): boolean {
  if (result.failure !== null) return false;
  const tested = result.properties.filter(({ verdict }) => verdict !== "not-checked");
  // Deadlocks and assertions are enough only if the spec has nothing else to test.
  const hasOthers = run.declared.properties.length === 0 && (run.deadlockChecked || run.hasAssertions);
  if (tested.length === 0 && !hasOthers) return false;
  // With any number of rounds, an added behaviour may take an action that the spec never enables. A premise has a real trace.
  const isExact = run.unlimitedRounds === undefined || (result.reduce?.rounds?.added ?? []).length === 0;
  if (kind === "never-enabled") return isExact && (result.coverage.actions[name]?.enabled ?? 0) > 0;
  if (kind === "no-property") return tested.some((one) => name !== "temporal" || isTemporal(one.kind));
  const verdict = result.properties.find((property) => property.name === name)?.verdict;
  return verdict === "violated" || (verdict === "holds" && judgementOf(result).sawAll);
}

function describesSearch({ kind }: Doubt): boolean {
  return kind === "depth-first";
}

/** Returns the remarks that only describe the search, and so are no doubts. */
export function searchRemarks(
  { notes = [], remarks = [] }: RunInfo,
  { symmetryOff }: SearchResult,
): string[] {
  return [
    ...(symmetryOff === undefined ? [] : [symmetryOff]),
    ...remarks.filter(({ isOfSearch }) => isOfSearch),
    ...distinctDoubts(notes).filter(describesSearch),
  ].map(({ message, location }) =>
    location === null ? message : `${message} (${location.file}:${location.line})`,
  );
}

function slipsOf({ remarks = [] }: RunInfo, { specWarnings }: SearchResult): Doubt[] {
  return [
    ...specWarnings.filter(({ kind }) => kind !== "unsent").map((one) => ({ ...one, kind: "slip" })),
    ...remarks.filter(({ isOfSearch }) => !isOfSearch).map((one) => ({ ...one, kind: "configuration" })),
  ];
}

/** Reports the properties that dscheck has left out by itself, or else that the check has no property. */
function uncheckedOf(run: RunInfo, result: SearchResult): Doubt[] {
  const leftOut = result.properties.filter((one) => isLeftOut(one) && one.why !== undefined);
  if (leftOut.length > 0) return leftOut.map((one) => leftOutDoubt(run, one));
  if (lacksTemporal(run, result)) {
    const message = "The check tested no temporal property";
    const remedy = "Declare one, for example with m.eventually, or remove the option that asks for one";
    return [{ kind: "no-property", name: "temporal", message, remedy, location: null }];
  }
  const hasTested = run.hasAssertions || result.properties.some(({ verdict }) => verdict !== "not-checked");
  // Only `--no-properties` asks for no property. A filter may leave none by accident.
  const isAsked = run.selected?.isEmpty && run.selected.filter === undefined;
  if (isAsked || (hasTested && !run.limitReaders?.hasSteps)) return [];
  const remedy = "Declare one, for example with m.invariant. To check only deadlocks, give --no-properties";
  return [
    { kind: "no-property", name: "all", message: "The check tested no property", remedy, location: null },
  ];
}

function leftOutDoubt({ declared }: RunInfo, { name, why }: PropertyResult): Doubt {
  return {
    kind: "not-checked",
    name,
    message: `${name} was not checked, because ${why}`,
    remedy: `Remove that cause, or give --skip-property ${name} and cover the property in another check`,
    location: placeOf(name, declared.properties),
  };
}

/** Whether an action may stay disabled. A built-in fault may have nothing to change, as in a restart that loses no data. */
function isExempt(
  action: RunInfo["declared"]["actions"][number],
  { bounds, whyNever }: SearchResult,
): boolean {
  if (action.isOptional || action.isBuiltIn) return true;
  // The line `Faults` names the spec's own faults that are off.
  const budgets = bounds.filter(({ kind }) => kind === "fault");
  const off = budgets.filter(({ limit }) => limit === 0);
  if (namesFaultThatIsOff(whyNever?.[action.name], bounds)) return true;
  if (!action.fault || off.length === 0 || off.length < budgets.length) return false;
  if (action.needsBudget) return true;
  // Without the reasons, nothing shows which budgets were tried.
  if (whyNever?.[action.name] === undefined) return false;
  // Its guard is false, so the search has not seen its budget. A helper may spend one that no other action has tried.
  const reasons = Object.values(whyNever);
  return off.some(({ name }) => !reasons.some((why) => namesEmptyLimit(why, name)));
}

/** `why` is the reason why an action is never enabled. */
export function namesFaultThatIsOff(why: string | undefined, bounds: SearchResult["bounds"]): boolean {
  return bounds.some(
    ({ kind, name, limit }) => kind === "fault" && limit === 0 && namesEmptyLimit(why, name),
  );
}

function namesEmptyLimit(why: string | undefined, limit: string): boolean {
  return why?.match(/[^\s(]+(?==0[,)])/g)?.includes(limit) === true;
}

export function neverEnabledOf({ declared, startAfter = [] }: RunInfo, result: SearchResult): Doubt[] {
  const { coverage, specWarnings, whyNever } = result;
  const isGiven = (name: string): boolean =>
    startAfter.some((step) => step.startsWith(name) && /^($|[\s(])/.test(step.slice(name.length)));
  const exempt = declared.actions.filter((action) => isGiven(action.name) || isExempt(action, result));
  return Object.keys(coverage.actions)
    .filter((name) => coverage.actions[name].enabled === 0 && !exempt.some((one) => one.name === name))
    .map((name) => {
      const location = placeOf(name, declared.actions);
      const unsent = specWarnings.find((warning) => warning.kind === "unsent" && warning.name === name);
      const why = whyNever?.[name] === undefined ? "" : `: ${whyNever[name]}`;
      const message = unsent?.message ?? `Action ${name} is never enabled${why}`;
      return { kind: "never-enabled", name, message, ...remedyFor(declared, "guard"), location };
    });
}

function vacuousOf({ declared, implementation }: RunInfo, { properties }: SearchResult): Doubt[] {
  return properties
    .filter(({ verdict }) => verdict === "vacuous")
    .map(({ name, kind, why }) => {
      const what = isTemporal(kind) ? "Temporal property" : kind === "step" ? "Step property" : "Invariant";
      const message = `${what} ${name} is vacuous: ${why ?? "its premise is never true"}`;
      const location = placeOf(name, declared.properties);
      const ofLibrary = `If the driver cannot report what it needs, give --skip-property ${name}`;
      const remedy = implementation === undefined ? remedyFor(declared, "premise") : { remedy: ofLibrary };
      return { kind: "vacuous", name, message, ...remedy, location };
    });
}

function remedyFor({ notation }: RunInfo["declared"], condition: string): Pick<Doubt, "remedy"> {
  return notation === undefined
    ? { remedy: `Repair its ${condition}, or raise the size, bound or fault that it needs` }
    : {};
}

/** As in TLC, a TLA+ temporal formula is checked only on behaviours within the constraints. */
function cutOffOf({ declared }: RunInfo, { bounds, properties }: SearchResult): Doubt[] {
  const cutting = bounds.filter(({ name, hit }) => hit && !name.startsWith("VIEW ")).map(({ name }) => name);
  if (cutting.length === 0) return [];
  return properties
    .filter(({ kind, verdict }) => kind === "temporal" && verdict === "holds")
    .map(({ name }) => ({
      kind: "configuration",
      name,
      message: `Temporal property ${name} holds for the fair behaviours that stay within the model's bounds (${cutting.join(", ")}); other behaviours may violate it`,
      location: placeOf(name, declared.properties),
    }));
}
