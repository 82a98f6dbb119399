import { didYouMean } from "../did-you-mean.ts";
import { SpecError } from "../errors.ts";

export interface KindTraits {
  /** The nodes to which a spec's own fault can happen. "up" includes paused nodes. A step of the network has no node. */
  readonly hits: "network" | "running" | "up" | "undamaged" | "any";
  /** The status of the node after the fault. */
  readonly leaves: "same" | "unpaused" | "running";
  /** A correct protocol continues after it without another fault, except a retry. Only a restart ends a crash. */
  readonly isTransient: boolean;
}

/** The kinds of fault. A faulty step carries its kind, so that reports need not guess it from the action's name. */
// biome-ignore format: the columns of a table
export const FAULT_KINDS = {
  crash:         { hits: "up",        leaves: "unpaused", isTransient: false },
  restart:       { hits: "undamaged", leaves: "running",  isTransient: true },
  amnesia:       { hits: "any",       leaves: "running",  isTransient: true },
  partition:     { hits: "network",   leaves: "same",     isTransient: false },
  heal:          { hits: "network",   leaves: "same",     isTransient: false },
  disconnect:    { hits: "network",   leaves: "same",     isTransient: false },
  loss:          { hits: "network",   leaves: "same",     isTransient: true },
  duplication:   { hits: "network",   leaves: "same",     isTransient: true },
  "write-error": { hits: "running",   leaves: "same",     isTransient: false },
  pause:         { hits: "running",   leaves: "same",     isTransient: true },
  "clock-jump":  { hits: "any",       leaves: "same",     isTransient: false },
  corruption:    { hits: "any",       leaves: "same",     isTransient: false },
  other:         { hits: "running",   leaves: "same",     isTransient: false },
} satisfies Readonly<Record<string, KindTraits>>;
/** The kind of fault that a step is, such as a crash or the loss of a message. */
export type FaultKind = keyof typeof FAULT_KINDS;

/** Marks an outcome that has spent a fault's budget, and that `asFault` has given no kind. */
export const SPENT = "(spent)" as FaultKind;

/** Returns the kind of an action. With `fault: true`, the name of the built-in action `Restart` gives the kind. */
export function kindOf({
  name,
  fault,
}: {
  readonly name: string;
  readonly fault: FaultKind | null;
}): FaultKind | null {
  return fault === "other" && name === "Restart" ? "restart" : fault;
}

/** `s.asFault()` accepts any word, so `kind` may have no row. */
export function isRestart(kind: FaultKind | null): boolean {
  return kind !== null && isFaultKind(kind) && FAULT_KINDS[kind].leaves === "running";
}

/** Whether a fault of this kind can end an outage. */
export function mayEndOutage(kind: FaultKind | null): boolean {
  return kind === "heal" || isRestart(kind);
}

const CODED_KINDS = [null, ...new Set(["other", ...Object.keys(FAULT_KINDS)])] as (FaultKind | null)[];

/** Returns a small integer for a kind, and 0 for no fault. An unknown word counts as "other". */
export function codeOfKind(kind: FaultKind | null): number {
  return kind === null ? 0 : Math.max(1, CODED_KINDS.indexOf(kind));
}

export function kindOfCode(code: number): FaultKind | null {
  return CODED_KINDS[code];
}

export function isOfNetwork(kind: FaultKind | null): boolean {
  return kind !== null && FAULT_KINDS[kind].hits === "network";
}

export function isFaultKind(name: string): name is FaultKind {
  return Object.hasOwn(FAULT_KINDS, name);
}

/** Refuses a misspelt kind. `where` names the declaration. */
export function checkFaultKind(where: string, kind: FaultKind): void {
  const kinds = Object.keys(FAULT_KINDS);
  if (!kinds.includes(kind))
    throw new SpecError(`${where}: unknown fault kind ${kind}${didYouMean(String(kind), kinds)}`);
}
