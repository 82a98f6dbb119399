/**
 * Compares two states as a tree. Each node holds a value before and after a step, and its children are computed on
 * demand. Lists are aligned, so that removing the first item does not mark all other items as changed.
 */
import type { ValueChange } from "../../report/changes.ts";
import {
  commonItems,
  type Entries,
  fieldText,
  format,
  listItems,
  mapEntries,
  ownerText,
  recordFields,
  same,
  setMembers,
  tupleItems,
} from "../../report/itf.ts";
import { position } from "../../report/notation.ts";
import type { Itf, ItfState } from "../../walk/trace.ts";

export type Mark = "same" | "changed" | "added" | "removed";

export interface Difference extends ValueChange {
  /** The last segment of the path, as it is displayed: `log`, `[2]`, `n1`. */
  readonly label: string;
  readonly mark: Mark;
}

export function difference(
  label: string,
  path: string,
  before: Itf | undefined,
  after: Itf | undefined,
): Difference {
  const mark =
    before === undefined
      ? "added"
      : after === undefined
        ? "removed"
        : same(before, after)
          ? "same"
          : "changed";
  return { label, path, mark, before, after };
}

/** Returns one node for each variable. If `before` is null (the initial state), all nodes are marked `same`. */
export function differencesOf(before: ItfState | null, after: ItfState): Difference[] {
  return Object.entries(after).map(([name, value]) =>
    difference(name, name, before === null ? value : before[name], value),
  );
}

/** Returns the children of a tree node. There are none for a leaf, or if the value's type changed in the step. */
export function childrenOf({ path, before, after, mark }: Difference): Difference[] {
  const value = after ?? before;
  if (value === undefined || typeof value !== "object" || value === null) return [];
  const kind = kindOf(value);
  if (mark === "changed" && kindOf(before!) !== kind) return [];
  const [old, now] = [before === undefined ? null : before, after === undefined ? null : after];
  switch (kind) {
    case "map":
      return keyed(
        path,
        mapEntries(old) ?? [],
        mapEntries(now) ?? [],
        ownerText,
        (key) => `[${ownerText(key)}]`,
      );
    case "record":
      return keyed(
        path,
        Object.entries(recordFields(old) ?? {}),
        Object.entries(recordFields(now) ?? {}),
        String,
        (name) => `.${fieldText(name)}`,
      );
    case "set":
      return members(path, setMembers(old) ?? [], setMembers(now) ?? []);
    case "list":
      return aligned(path, listItems(old) ?? [], listItems(now) ?? []);
    case "tuple":
      return aligned(path, tupleItems(old) ?? [], tupleItems(now) ?? []);
    default:
      return [];
  }
}

/** Whether a value is a non-empty collection or record. */
export function hasParts(value: Itf | undefined): boolean {
  if (value === undefined || kindOf(value) === "leaf") return false;
  const parts = mapEntries(value) ?? setMembers(value) ?? tupleItems(value) ?? listItems(value);
  return (parts ?? Object.keys(value as object)).length > 0;
}

/** Counts the changed leaves under a node. */
export function changeCount(one: Difference): number {
  if (one.mark === "same") return 0;
  if (one.mark !== "changed") return 1;
  const children = childrenOf(one).filter(({ mark }) => mark !== "same");
  return children.length === 0 ? 1 : children.reduce((sum, child) => sum + changeCount(child), 0);
}

/** Whether the node's path or one of its values contains `text`, ignoring case. */
export function matches({ path, before, after }: Difference, text: string): boolean {
  const wanted = text.toLowerCase();
  const texts = [
    path,
    ...[before, after].filter((value) => value !== undefined).map((value) => format(value)),
  ];
  return texts.some((one) => one.toLowerCase().includes(wanted));
}

type Kind = "map" | "set" | "tuple" | "list" | "record" | "leaf";

function kindOf(value: Itf): Kind {
  if (typeof value !== "object" || value === null) return "leaf";
  if (mapEntries(value) !== null) return "map";
  if (setMembers(value) !== null) return "set";
  if (tupleItems(value) !== null) return "tuple";
  if (listItems(value) !== null) return "list";
  return recordFields(value) === null ? "leaf" : "record";
}

function keyed(
  path: string,
  before: Entries,
  after: Entries,
  label: (key: Itf) => string,
  step: (key: Itf) => string,
): Difference[] {
  const old = new Map(before.map(([key, value]) => [JSON.stringify(key), value]));
  const now = new Set(after.map(([key]) => JSON.stringify(key)));
  const made = after.map(([key, value]) =>
    difference(label(key), path + step(key), old.get(JSON.stringify(key)), value),
  );
  const gone = before
    .filter(([key]) => !now.has(JSON.stringify(key)))
    .map(([key, value]) => difference(label(key), path + step(key), value, undefined));
  return [...made, ...gone];
}

function members(path: string, before: readonly Itf[], after: readonly Itf[]): Difference[] {
  const old = new Set(before.map((member) => JSON.stringify(member)));
  const now = new Set(after.map((member) => JSON.stringify(member)));
  const at = `${path}{}`;
  return [
    ...after.map((member) =>
      difference("", at, old.has(JSON.stringify(member)) ? member : undefined, member),
    ),
    ...before
      .filter((member) => !now.has(JSON.stringify(member)))
      .map((member) => difference("", at, member, undefined)),
  ];
}

/**
 * Compares two lists item by item. A removal and an insertion at the same position count as one changed item. Items are
 * labelled with their index in `after`, or with their old index if they were removed.
 */
function aligned(path: string, before: readonly Itf[], after: readonly Itf[]): Difference[] {
  const made: Difference[] = [];
  const add = (at: number, old: Itf | undefined, now: Itf | undefined): void => {
    made.push(difference(`[${position(at)}]`, `${path}[${position(at)}]`, old, now));
  };
  let [i, j] = [0, 0];
  for (const [oldCommon, nowCommon] of [
    ...commonItems(before, after),
    [before.length, after.length] as const,
  ]) {
    for (; i < oldCommon && j < nowCommon; i++, j++) add(j, before[i], after[j]);
    for (; i < oldCommon; i++) add(i, before[i], undefined);
    for (; j < nowCommon; j++) add(j, undefined, after[j]);
    if (i < before.length && j < after.length) add(j++, before[i++], after[nowCommon]);
  }
  return made;
}
