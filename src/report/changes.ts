/**
 * Diffs two states down to the smallest differing values in maps, lists, records and sets, such as `server[n1].log[2]`.
 * List positions are numbered as in the spec.
 *
 * Compared by position, a list that loses its first item changes everywhere. So text reports show the removed and added
 * items. JSON reports still go by position (`changesByPosition`), as recorded traces are compared that way.
 */
import type { Itf, ItfState, TraceMessage, TraceStep } from "../engine/step/trace.ts";
import {
  commonEnds,
  commonItems,
  copiesIn,
  fieldText,
  format,
  type ItfEntries,
  listItems,
  type MESSAGE_WORDS,
  mapEntries,
  partPath,
  recordFields,
  same,
  setMembers,
} from "./itf.ts";
import { isOfView, viewsFirst } from "./library.ts";
import { notation, position, withoutLibrary } from "./notation.ts";

/** A changed value. `before` is undefined for an added value, and `after` for a removed one. */
export interface ValueChange {
  readonly path: string;
  readonly before: Itf | undefined;
  readonly after: Itf | undefined;
}

/** The members that a set gained and lost. Also describes a list in which additions or removals shifted other items. */
export interface SetChange {
  readonly path: string;
  readonly added: readonly Itf[];
  readonly removed: readonly Itf[];
  /** For a list: the indexes of the added items in the new list, and of the removed items in the old list. */
  readonly positions?: { readonly added: readonly number[]; readonly removed: readonly number[] };
}

export type StateChange = ValueChange | SetChange;

export function isSetChange(change: StateChange): change is SetChange {
  return "added" in change;
}

/** Formats the items that were added or removed: `n1`, `{term: 2} at 0`. */
export function itemTexts(change: SetChange, which: "added" | "removed"): string[] {
  const positions = change.positions?.[which];
  return change[which].map(
    (item, n) => format(item) + (positions === undefined ? "" : ` at ${position(positions[n])}`),
  );
}

export interface ItemAt {
  readonly at: number;
  readonly item: Itf;
}

/**
 * For JSON reports: the items added to and removed from each list, by the list's path. A list is included only if the
 * change shifted other items. A removed item has its index in the old list, an added item its index in the new list.
 */
export type ListChanges = Readonly<
  Record<string, { readonly added: readonly ItemAt[]; readonly removed: readonly ItemAt[] }>
>;

export function listChangesIn(changes: readonly StateChange[]): ListChanges {
  const found: Record<string, ListChanges[string]> = {};
  for (const change of changes) {
    if (!isSetChange(change) || change.positions === undefined) continue;
    const { added, removed, positions } = change;
    found[change.path] = {
      added: added.map((item, n) => ({ at: positions.added[n], item })),
      removed: removed.map((item, n) => ({ at: positions.removed[n], item })),
    };
  }
  return found;
}

/** Returns all changes between two states. The variables in `networks` have their keys printed as `from->to`. */
export function changesOf(
  before: ItfState,
  after: ItfState,
  networks: readonly string[] = [],
): StateChange[] {
  return allChanges(before, after, networks, compareItems);
}

/** Like `changesOf`, but compares lists position by position, for JSON reports. */
export function changesByPosition(
  before: ItfState,
  after: ItfState,
  networks: readonly string[] = [],
): StateChange[] {
  return withoutLibrary(() => allChanges(before, after, networks, comparePositions));
}

function allChanges(
  before: ItfState,
  after: ItfState,
  networks: readonly string[],
  lists: CompareLists,
  isExplained: (network: string, part: NetworkPart) => boolean = () => false,
): StateChange[] {
  return Object.keys({ ...before, ...after }).flatMap((name) =>
    networks.includes(name)
      ? partsOf(name, before, after)
          .filter((part) => !isExplained(name, part))
          .flatMap((part) => compare(part.path, part.before, part.after, lists))
      : compare(name, before[name], after[name], lists),
  );
}

/** Returns a step's changes. Omits network changes that follow from the messages that the step sent or received. */
export function changesBesideMessages(
  before: ItfState,
  after: ItfState,
  networks: readonly string[],
  messages: Pick<TraceStep, (typeof MESSAGE_WORDS)[number]>,
  byPosition = false,
): StateChange[] {
  const lists = byPosition ? comparePositions : compareItems;
  const sent = [...messages.sent, ...messages.doubled];
  const taken = [...messages.received, ...messages.discarded, ...messages.lost];
  // The messages of a TLA+ step explain the whole change of a guessed network, which is not among `networks`.
  const guessed = [...sent, ...taken]
    .map(({ network }) => network)
    .filter((name) => !networks.includes(name));
  const unexplained = { ...before, ...Object.fromEntries(guessed.map((name) => [name, after[name]])) };
  const changes = allChanges(unexplained, after, networks, lists, (name, part) => {
    const here = ({ network, to }: TraceMessage): boolean => network === name && to === part.to;
    return accountedFor(part, sent.filter(here), taken.filter(here));
  });
  return viewsFirst(changes);
}

/** Whether a message that a step received is still in the network, so that it can be received again. */
export function staysInNetwork(
  { network, to, message, stays }: TraceMessage,
  before: ItfState,
  { state, sent }: Pick<TraceStep, "state" | "sent">,
  networks: readonly string[],
): boolean {
  if (!networks.includes(network)) return stays === true;
  const countIn = (part?: Itf): number => copiesIn(part).filter((other) => same(other, message)).length;
  const parts = partsOf(network, before, state).filter((part) => part.to === to);
  const arrived = sent.filter((other) => other.network === network && same(other.message, message)).length;
  const more = parts.reduce((sum, part) => sum + countIn(part.after) - countIn(part.before), 0);
  return parts.length > 0 && more >= arrived;
}

export function isInFlight({ network, message }: TraceMessage, state: ItfState): boolean {
  const links = mapEntries(state[network] ?? null) ?? [];
  return links.some(([, part]) => copiesIn(part).some((other) => same(other, message)));
}

interface NetworkPart extends ValueChange {
  readonly to: Itf;
}

/** Returns the mailboxes or channels of a network. */
function partsOf(name: string, before: ItfState, after: ItfState): NetworkPart[] {
  const owned = (value: Itf | undefined): Map<string, readonly [Itf, Itf]> =>
    new Map((value === undefined ? [] : (mapEntries(value) ?? [])).map((entry) => [format(entry[0]), entry]));
  const [old, now] = [owned(before[name]), owned(after[name])];
  return [...new Set([...old.keys(), ...now.keys()])].map((key) => {
    const [owner] = (old.get(key) ?? now.get(key))!;
    const pair = (owner as { "#tup"?: readonly Itf[] } | null)?.["#tup"];
    return {
      path: partPath(name, owner),
      before: old.get(key)?.[1],
      after: now.get(key)?.[1],
      to: pair === undefined ? owner : pair[pair.length - 1]!,
    };
  });
}

/** Whether the sent and received messages explain every change of a mailbox or channel. */
function accountedFor(
  part: ValueChange,
  sent: readonly TraceMessage[],
  received: readonly TraceMessage[],
): boolean {
  const left = new Map<string, number>();
  const add = (message: Itf, count: number): void => {
    const key = format(message);
    left.set(key, (left.get(key) ?? 0) + count);
  };
  for (const message of copiesIn(part.after)) add(message, 1);
  for (const message of copiesIn(part.before)) add(message, -1);
  for (const { message } of sent) if ((left.get(format(message)) ?? 0) > 0) add(message, -1);
  for (const { message } of received) if ((left.get(format(message)) ?? 0) < 0) add(message, 1);
  return [...left.values()].every((count) => count === 0);
}

type CompareLists = (path: string, before: readonly Itf[], after: readonly Itf[]) => StateChange[];

function compare(
  path: string,
  before: Itf | undefined,
  after: Itf | undefined,
  lists: CompareLists,
): StateChange[] {
  if (before === undefined || after === undefined) return before === after ? [] : [{ path, before, after }];
  if (same(before, after)) return [];
  const [oldMap, newMap] = [entriesBeside(before, after), entriesBeside(after, before)];
  if (oldMap !== null && newMap !== null) return compareMaps(path, oldMap, newMap, lists);
  const [oldSet, newSet] = [setMembers(before), setMembers(after)];
  if (oldSet !== null && newSet !== null) {
    const added = newSet.filter((member) => !oldSet.some((other) => same(member, other)));
    const removed = oldSet.filter((member) => !newSet.some((other) => same(member, other)));
    return [{ path, added, removed }];
  }
  const [oldList, newList] = [listItems(before), listItems(after)];
  if (oldList !== null && newList !== null)
    return (isOfView(path) ? compareInView : lists)(path, oldList, newList);
  const [oldRecord, newRecord] = [recordFields(before), recordFields(after)];
  // A library's view may have some fields only in one role.
  if (oldRecord === null || newRecord === null || !(sameKeys(oldRecord, newRecord) || isOfView(path)))
    return [{ path, before, after }];
  return Object.keys({ ...oldRecord, ...newRecord }).flatMap((field) =>
    compare(`${path}.${fieldText(field)}`, oldRecord[field], newRecord[field], lists),
  );
}

/** The items of a list before and after a step, up to which a library's list of plain values is shown whole. */
const ROW_ITEMS_MAX = 16;

/**
 * Compares a library's lists strictly by position, because equal entries of a log are still different entries. A short
 * list of plain values is usually a set of nodes, or has an item for each node, so its indexes would only confuse.
 */
function compareInView(path: string, before: readonly Itf[], after: readonly Itf[]): StateChange[] {
  const items = [...before, ...after];
  if (items.length <= ROW_ITEMS_MAX && items.every((item) => item === null || typeof item !== "object"))
    return [{ path, before, after }];
  return (before.length > after.length ? before : after).flatMap((_, at) => {
    const change = { path: `${path}[${position(at)}]`, before: before[at], after: after[at] };
    return at < Math.min(before.length, after.length) && same(before[at], after[at]) ? [] : [change];
  });
}

/** Returns a map's entries, or null. The TLA+ value `<<>>` is treated as an empty map if `other` is a map. */
function entriesBeside(value: Itf, other: Itf): ItfEntries | null {
  const isEmpty = notation() !== undefined && listItems(value)?.length === 0 && mapEntries(other) !== null;
  return isEmpty ? [] : mapEntries(value);
}

function compareMaps(
  path: string,
  before: ItfEntries,
  after: ItfEntries,
  lists: CompareLists,
): StateChange[] {
  const valueIn = (entries: ItfEntries, key: Itf) => entries.find(([other]) => same(key, other))?.[1];
  const at = (key: Itf): string => `${path}[${format(key)}]`;
  const added = after.filter(([key]) => valueIn(before, key) === undefined);
  return [
    ...before.flatMap(([key, value]) => compare(at(key), value, valueIn(after, key), lists)),
    ...added.map(([key, value]) => ({ path: at(key), before: undefined, after: value })),
  ];
}

/**
 * Compares two lists by position, ignoring their common prefix and suffix. If the list changed like a queue, reports
 * only the items that left at the front and those that were added at the end.
 */
function comparePositions(path: string, before: readonly Itf[], after: readonly Itf[]): StateChange[] {
  const compareFrom = (start: number, old: readonly Itf[], now: readonly Itf[]): StateChange[] =>
    (old.length > now.length ? old : now).flatMap((_, n) =>
      compare(`${path}[${position(start + n)}]`, old[n], now[n], comparePositions),
    );
  const taken = itemsTaken(before, after);
  const stayed = before.length - taken;
  if (taken > 0)
    return [...compareFrom(0, before.slice(0, taken), []), ...compareFrom(stayed, [], after.slice(stayed))];
  const { start, end: suffix } = commonEnds(before, after);
  const end = before.length === after.length ? 0 : suffix;
  return compareFrom(start, before.slice(start, before.length - end), after.slice(start, after.length - end));
}

/**
 * Reports the removed, added and replaced items of a list. Uses `comparePositions` instead if no item has shifted, or
 * if the lists are equally long and comparing by position needs no more entries.
 */
function compareItems(path: string, before: readonly Itf[], after: readonly Itf[]): StateChange[] {
  const removed: number[] = [];
  const added: number[] = [];
  const replaced: number[] = [];
  let [i, j] = [0, 0];
  for (const [oldKept, nowKept] of [...commonItems(before, after), [before.length, after.length] as const]) {
    // An item counts as replaced only if its position is the same in both lists.
    for (; i === j && i < oldKept && j < nowKept; i++, j++) replaced.push(i);
    for (; i < oldKept; i++) removed.push(i);
    for (; j < nowKept; j++) added.push(j);
    [i, j] = [oldKept + 1, nowKept + 1];
  }
  const moves = removed.some((at) => at < after.length) || added.some((at) => at < before.length);
  const differing = before.filter((item, at) => at >= after.length || !same(item, after[at]!)).length;
  const isShorter =
    before.length !== after.length || removed.length + added.length + replaced.length < differing;
  if (!moves || !isShorter) return comparePositions(path, before, after);
  const items = { added: added.map((at) => after[at]!), removed: removed.map((at) => before[at]!) };
  return [
    ...replaced.flatMap((at) => compare(`${path}[${position(at)}]`, before[at], after[at], compareItems)),
    { path, ...items, positions: { added, removed } },
  ];
}

/**
 * If the list changed like a queue and kept at least one item, returns how many items left at the front; else 0. Also
 * returns 0 if a removed and an added item would have the same index, because a report lists each index only once.
 */
function itemsTaken(before: readonly Itf[], after: readonly Itf[]): number {
  for (let taken = 1; taken < before.length; taken++) {
    const stayed = before.length - taken;
    if (stayed <= after.length && before.slice(taken).every((item, at) => same(item, after[at]!))) {
      const changed = Array.from({ length: Math.max(before.length, after.length) }, (_, at) => at).filter(
        (at) => at >= before.length || at >= after.length || !same(before[at]!, after[at]!),
      ).length;
      const isTwice = taken > stayed && after.length > stayed;
      return !isTwice && (taken + after.length - stayed < changed || after.length <= stayed) ? taken : 0;
    }
  }
  return 0;
}

function sameKeys(a: object, b: object): boolean {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key));
}
