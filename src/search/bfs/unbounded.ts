/**
 * Finds variables that keep growing, to say whether a search that hit a limit would ever have ended.
 *
 * It measures the greatest numbers and collection sizes in the states at a few depths, and reports a quantity that
 * rises at each depth without slowing down much, if a long run confirms that. The code runs in one thread and only reads
 * stored states, so it does not slow the search loop.
 */
import { isCollection, isList, isRecord } from "immutable";
import type { Channel, Mailbox, StateVariable } from "../../spec/state/state-variable.ts";
import { isValueObject } from "../../spec/values/value.ts";

export interface StoredStates {
  readonly variables: readonly StateVariable[];
  /** The depth of the last complete level. */
  readonly depth: number;
  readonly width: (depth: number) => number;
  /** Yields all states of a depth, or about `count` of them, as part ids. The array may be reused. */
  readonly statesAt: (depth: number, count: number) => Iterable<ArrayLike<number>>;
  readonly value: (kind: number, part: number) => unknown;
  /** Whether a run shows that no bound or budget limits this declared variable; see growing-run.ts. */
  readonly isUnlimited: (variable: string) => boolean;
}

/** Below this depth, the variables of almost any model are still growing. */
const STEPS_MIN = 8;

/** The depths to compare, as fractions of the last depth. Several are needed, as a bounded model grows at first too. */
const LOOKS = [0.5, 0.625, 0.75, 0.875, 1];

/** The message shows a growing quantity at this many depths. */
const LISTED = 3;

/** The most states that are measured in one level: STATES_MAX with `isExact`, and SAMPLE without it. */
const STATES_MAX = 2 ** 20;
const SAMPLE = 2 ** 12;

/** Largest number of variables that the message names. */
const NAMED_MAX = 3;

/**
 * Returns a sentence that names the variables that keep growing, or "". With `isExact`, whole levels are measured, so
 * that every run prints the same sentence. With `tla`, the sentence lists only the names of variables.
 */
export function growing(
  states: StoredStates,
  isExact: boolean,
  tla: { readonly hasUnusedView: boolean } | null = null,
): string {
  if (states.depth < STEPS_MIN) return "";
  const depths = LOOKS.map((share) => Math.round(states.depth * share));
  if (isExact && Math.max(...depths.map(states.width)) > STATES_MAX) return "";
  const looks = depths.map((depth) => greatestAt(states, depth, isExact));
  const steps = depths.slice(-LISTED).join(", ");
  const named: string[] = [];
  const isUnlimited = new Map<string, boolean>();
  for (const { ordinal, name, partOf } of states.variables) {
    if (named.length === NAMED_MAX) break;
    for (const what of looks[0][ordinal].keys()) {
      const values = looks.map((greatest) => greatest[ordinal].get(what) ?? 0);
      if (!keepsGrowing(values)) continue;
      if (!isUnlimited.getOrInsertComputed(partOf?.name ?? name, states.isUnlimited)) break;
      const last = values.slice(-LISTED).join(", ");
      named.push(`${what} (${last}${named.length === 0 ? ` after ${steps} steps` : ""})`);
      break;
    }
  }
  if (named.length === 0) return "";
  if (tla !== null) {
    const variables = new Set(named.map((text) => /^\w+/.exec(text)?.[0] ?? "the domain of a function"));
    return `still growing: ${[...variables].join(", ")}. If this growth is unbounded, the search never ends; add a CONSTRAINT${tla.hasUnusedView ? ", or apply the VIEW with --trust-view" : ""}`;
  }
  return `still growing: ${named.join(", ")}. If this growth is unbounded, the search never ends; add a budget, bound or constraint`;
}

function keepsGrowing(values: readonly number[]): boolean {
  const rises = values.slice(1).map((value, at) => value - values[at]);
  return rises.every((rise) => rise > 0) && rises.at(-1)! >= rises[0] / 2;
}

/** Returns, for each state variable, the greatest value of each quantity in the states of a depth. */
function greatestAt(states: StoredStates, depth: number, isExact: boolean): Map<string, number>[] {
  const variables = states.variables.map((variable) =>
    measuring(variable, (part) => states.value(variable.ordinal, part)),
  );
  const count = isExact ? Number.POSITIVE_INFINITY : SAMPLE;
  const variableAt = states.variables.flatMap(({ slotCount }, at) =>
    Array.from({ length: slotCount }, () => variables[at]),
  );
  const networks = variables.filter((_, at) => states.variables[at].rules !== null);
  // Consecutive states differ in few slots, so only those are measured.
  const last = new Int32Array(variableAt.length).fill(-1);
  for (const parts of states.statesAt(depth, count)) {
    for (let slot = 0; slot < last.length; slot++) {
      if (last[slot] !== parts[slot]) variableAt[slot].replace(last[slot], parts[slot]);
      last[slot] = parts[slot];
    }
    for (const network of networks) network.countMessages();
  }
  return variables.map(({ greatest }) => greatest);
}

/** Tracks the greatest value of each number and size in a variable. */
function measuring(variable: StateVariable, decode: (part: number) => unknown) {
  const { name, role, rules, partOf, owners, isBucket } = variable;
  const counted = `${isBucket ? "members of" : "messages in"} ${name}`;
  const greatest = new Map<string, number>();
  /** Maps the id of each measured value to the number of messages in that value. */
  const seen = new Map<number, number>([[-1, 0]]);
  let messages = 0;
  /** The objects already measured, by field path. Values share most of their objects, so this saves much work. */
  const measuredAt = new Map<string, Set<unknown>>();
  // Insert the message count first, because the report names the first quantity that grows.
  if (rules !== null) put(counted, 0);
  return { greatest, replace, countMessages: () => put(counted, messages) };

  function put(what: string, value: number): void {
    if (value > (greatest.get(what) ?? -1)) greatest.set(what, value);
  }

  /** Measures the new value of a slot. `before` is its value in the previous state, or -1. */
  function replace(before: number, part: number): void {
    if (role === "budget") return;
    if (!seen.has(part)) seen.set(part, measurePart(decode(part)));
    if (partOf?.role === "perNode") messages = Math.max(messages, seen.get(part)!);
    else if (rules !== null) messages += seen.get(part)! - seen.get(before)!;
  }

  /** Measures the value of one slot. Returns the number of messages in it; 0 unless the variable is a network. */
  function measurePart(part: unknown): number {
    if (rules === null) {
      measure(partOf !== null && owners.length > 0 ? `${name}[]` : name, part);
      return 0;
    }
    const link = part as Mailbox | Channel;
    for (const message of isList(link) ? link : link.keys()) measure(`${name}[]`, message);
    return isList(link) ? link.size : link.reduce((sum, count) => sum + count, 0);
  }

  /** Records every number and size inside a value, keyed by its field path, such as `log[].term`. */
  function measure(path: string, value: unknown): void {
    if (typeof value === "number") put(path, Math.abs(value));
    else if (typeof value === "bigint") put(path, Math.abs(Number(value)));
    else if (typeof value === "string") put(`${path}.length`, value.length);
    else if (typeof value === "object" && value !== null && isNew(path, value)) measureInside(path, value);
  }

  function measureInside(path: string, value: object): void {
    if (isRecord(value) || isValueObject(value)) {
      const fields = isRecord(value) ? value.toObject() : value;
      for (const [field, inner] of Object.entries(fields)) measure(`${path}.${field}`, inner);
    } else if (isCollection(value)) {
      put(`${path}.size`, value.count());
      for (const item of value.valueSeq()) measure(`${path}[]`, item);
    }
  }

  function isNew(path: string, value: object): boolean {
    const measured = measuredAt.getOrInsertComputed(path, () => new Set());
    if (measured.has(value)) return false;
    measured.add(value);
    return true;
  }
}
