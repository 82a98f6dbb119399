/** Warnings that a reader should see before relying on a verdict. They never change the verdict. */
import type { SearchResult } from "../search/result.ts";
import type { Place } from "../step/trace.ts";
import { judgementOf } from "./conclusion.ts";
import { isTemporal } from "./lasso.ts";
import type { RunInfo } from "./run-info.ts";

export type WarningKind = "never-enabled" | "vacuous" | "slip" | "stuck" | "configuration";

export interface Warning {
  readonly kind: WarningKind;
  /** The name of the action, property or variable. */
  readonly name: string;
  /** A sentence without its full stop. */
  readonly message: string;
  readonly location: Place | null;
}

export function warningsOf({ declared, remarks = [] }: RunInfo, result: SearchResult): Warning[] {
  const { specWarnings, symmetryOff, coverage, properties, bounds } = result;
  const warnings: Warning[] = [];
  const warn = (kind: WarningKind, name: string, message: string, among: Declared): void => {
    warnings.push({ kind, name, message, location: placeOf(name, among) });
  };
  for (const { kind, name, message, location } of specWarnings)
    if (kind !== "unsent") warnings.push({ kind: "slip", name, message, location });
  for (const remark of symmetryOff === undefined ? remarks : [symmetryOff, ...remarks])
    warnings.push({ kind: "configuration", ...remark });
  // The remaining warnings say that something never happens, so they need a complete search.
  if (!judgementOf(result).sawAll) return warnings;

  const optional = declared.actions.filter(({ isOptional }) => isOptional).map(({ name }) => name);
  for (const [name, { enabled }] of Object.entries(coverage.actions)) {
    if (enabled !== 0 || optional.includes(name)) continue;
    const unsent = specWarnings.find((warning) => warning.kind === "unsent" && warning.name === name);
    const why = result.whyNever?.[name] === undefined ? "" : `: ${result.whyNever[name]}`;
    warn("never-enabled", name, unsent?.message ?? `Action ${name} is never enabled${why}`, declared.actions);
  }
  for (const { name, kind, verdict, why } of properties) {
    const what = isTemporal(kind) ? "Temporal property" : kind === "step" ? "Step property" : "Invariant";
    const message = `${what} ${name} is vacuous: ${why ?? "its premise is never true"}`;
    if (verdict === "vacuous") warn("vacuous", name, message, declared.properties);
  }
  // As in TLC, a TLA+ temporal formula is checked only on behaviours within the constraints.
  const cutting = bounds.filter(({ name, hit }) => hit && !name.startsWith("VIEW ")).map(({ name }) => name);
  for (const { name, kind, verdict } of properties) {
    if (kind !== "temporal" || verdict !== "holds" || cutting.length === 0) continue;
    const message = `Temporal property ${name} holds for the fair behaviours that stay within the model's bounds (${cutting.join(", ")}); other behaviours may violate it`;
    warn("configuration", name, message, declared.properties);
  }
  return warnings;
}

type Declared = readonly { readonly name: string; readonly location: Place | null }[];

/** Returns the place at which an action or a property is declared, or null. */
export function placeOf(name: string | null, declared: Declared): Place | null {
  return declared.find((one) => one.name === name)?.location ?? null;
}

/**
 * For `dscheck ci`: maps a kind of warning to the names of the actions or properties that may have such a warning.
 * If the kind is in the map but the name is not, the warning is an error. If the kind is missing, it stays a warning.
 */
export type AllowedWarnings = Readonly<Partial<Record<WarningKind, readonly string[]>>>;

/** Returns the level of a warning; null if it is allowed and need not be reported. */
export function levelOf({ kind, name }: Warning, allowed: AllowedWarnings): "error" | "warning" | null {
  const names = allowed[kind];
  if (names === undefined) return "warning";
  return names.includes(name) ? null : "error";
}

/** Formats a warning and its location on one line. */
export function warningText({ message, location }: Warning): string {
  return location === null ? message : `${message} (${location.file}:${location.line})`;
}
