/**
 * Compares the effects of one step in two versions of a spec. One version may add variables and record fields, as a
 * variant of Raft does. These are not compared: they matter only once they affect a value that both versions have.
 */

import { unmatched } from "../../base/maps.ts";
import type { EffectDifference, Itf, TraceMessage } from "../../engine/step/trace.ts";
import {
  fieldText,
  isPartOf,
  listItems,
  mapEntries,
  partPath,
  recordFields,
  same,
  setMembers,
} from "../../report/itf.ts";

type ValueDifference = Extract<EffectDifference, { path: string }>;

/** Returns whether two values are equal, apart from record fields that one version adds. */
export function agree(one: Itf, other: Itf): boolean {
  if (same(one, other)) return true;
  const fields = sharedFields(one, other);
  if (fields !== null) return fields.every((name) => agree(fieldOf(one, name)!, fieldOf(other, name)!));
  const [list, otherList] = [listItems(one), listItems(other)];
  if (list !== null && otherList !== null)
    return list.length === otherList.length && list.every((item, at) => agree(item, otherList[at]));
  const [members, otherMembers] = [one, other].map((value) => setMembers(value) ?? mapEntries(value));
  if (members === null || otherMembers === null) return false;
  return members.length === otherMembers.length && unmatched(members, otherMembers, agree).length === 0;
}

export function agreeAsMessages(one: TraceMessage, other: TraceMessage): boolean {
  return one.network === other.network && agree(one.message, other.message);
}

/** Returns the innermost fields and map entries that differ after a step. `before` is the value before that step. */
export function valueDifferences(
  path: string,
  before?: Itf,
  actual?: Itf,
  correct?: Itf,
): EffectDifference[] {
  const whole = [{ path, before, actual, correct }];
  if (actual === undefined || correct === undefined) return whole;
  if (agree(actual, correct)) return [];
  const versions = [before, actual, correct];
  const fields = sharedFields(actual, correct);
  if (fields !== null)
    return fields.flatMap((name) =>
      valueDifferences(`${path}.${fieldText(name)}`, ...versions.map((value) => fieldOf(value, name))),
    );
  const [keys, correctKeys] = [actual, correct].map((value) => mapEntries(value)?.map(([key]) => key));
  if (keys === undefined || correctKeys === undefined) return whole;
  return [...keys, ...unmatched(correctKeys, keys, same)].flatMap((key) =>
    valueDifferences(partPath(path, key), ...versions.map((value) => entryOf(value, key))),
  );
}

/** Whether the failing version leaves a value unchanged that the correct version writes. */
export function isOmittedWrite({ before, actual }: ValueDifference): boolean {
  return before === undefined || actual === undefined ? before === actual : same(before, actual);
}

/** Whether two paths are equal, or one leads into the other. */
export function overlap(one: string, other: string): boolean {
  return isPartOf(one, other) || isPartOf(other, one);
}

/** Pairs the messages that only one version sends, by their receivers. */
export function messageDifferences(
  onlyActual: readonly TraceMessage[],
  onlyCorrect: readonly TraceMessage[],
): EffectDifference[] {
  const receivers = new Set([...onlyActual, ...onlyCorrect].map(({ to }) => to));
  return [...receivers].map((receiver) => ({
    sent: onlyActual.find(({ to }) => to === receiver) ?? null,
    sentByCorrect: onlyCorrect.find(({ to }) => to === receiver) ?? null,
  }));
}

/** Returns the fields of the smaller of two records, if the larger has them all. Otherwise returns null. */
function sharedFields(one: Itf, other: Itf): string[] | null {
  const [fields, otherFields] = [recordFields(one), recordFields(other)];
  if (fields === null || otherFields === null) return null;
  const shared = Object.keys(fields).filter((name) => Object.hasOwn(otherFields, name));
  const fewest = Math.min(Object.keys(fields).length, Object.keys(otherFields).length);
  return shared.length > 0 && shared.length === fewest ? shared : null;
}

function fieldOf(record: Itf | undefined, name: string): Itf | undefined {
  return recordFields(record ?? null)?.[name];
}

function entryOf(map: Itf | undefined, key: Itf): Itf | undefined {
  return mapEntries(map ?? null)?.find(([other]) => same(key, other))?.[1];
}
