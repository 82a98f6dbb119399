/** Crash and restart: what a node keeps on disk and what it forgets. */
import type { Record as ImmutableRecord } from "immutable";
import type { Id } from "../values/ids.ts";
import type { StateVariable } from "./state-variable.ts";
import type { PerNode } from "./variables.ts";

/** What any record has. From a type with fields, TypeScript would infer those that hold collections as unknown. */
interface AnyRecord {
  has(key: string): boolean;
  toSeq(): unknown;
  wasAltered(): boolean;
}

/**
 * The record of a node after a crash and restart: persistent fields as they were, all others as they are
 * at the start. The option `persistent` of the variable (`perNode`) may also say that all of it survives, or give a function
 * that makes the new value. The node is needed only where nodes start differently.
 */
export function restarted<Owner extends Id, T extends AnyRecord>(
  variable: PerNode<Owner, T>,
  record: NoInfer<T>,
  node?: NoInfer<Owner>,
): T {
  const { kind } = variable;
  // Only what is lost asks how the node starts: that may not be known.
  const start = kind.survives === true || kind.afterCrash !== null ? null : variable.initialOf(node);
  return persistentPart(kind, record, start) as T;
}

/**
 * What is left of a value after a crash: what is persistent as it was, and all else as in `start`, a value with which the
 * variable may start there.
 */
export function persistentPart(variable: StateVariable, before: unknown, start: unknown): unknown {
  if (variable.survives === true) return before;
  if (variable.afterCrash !== null) return variable.afterCrash(before);
  return variable.persistent.length === 0 ? start : withFields(variable, start, before);
}

function withFields(variable: StateVariable, start: unknown, before: unknown): unknown {
  let next = start as ImmutableRecord<{ [field: string]: unknown }>;
  for (const field of variable.persistent)
    next = next.set(field, (before as typeof next).get(field, undefined));
  return next;
}
