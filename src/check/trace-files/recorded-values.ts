/** Compares the values in a recorded trace with the values that the current spec produces. */

import type { Itf, ItfState, ValueDifference } from "../../engine/step/trace.ts";
import { changesByPosition, isSetChange } from "../../report/changes.ts";
import { NONE } from "../../report/formats/itf-trace.ts";
import type { ReportedChange } from "../../report/formats/json-step.ts";
import { fieldText, format, recordFields, same } from "../../report/itf.ts";

type Changes = Readonly<Record<string, ReportedChange>>;

/** Returns the innermost values in which two states differ. `networks` names the network variables. */
export function stateDifferences(
  recorded: ItfState,
  now: ItfState,
  networks: readonly string[],
): ValueDifference[] {
  return changesByPosition(recorded, now, networks).flatMap((change) => {
    const { path } = change;
    if (isSetChange(change))
      return { path, recorded: membersText(change.removed), now: membersText(change.added) };
    const [was, is] = [fieldsOf(path, change.before), fieldsOf(path, change.after)];
    // If both values are records, one has gained or lost fields: compare them field by field.
    if (was !== null && is !== null) return stateDifferences(was, is, []);
    return { path, recorded: valueText(change.before), now: valueText(change.after) };
  });
}

/** Returns the fields of a record, keyed by `path.field`; null if the value is not a record. */
function fieldsOf(path: string, value: Itf | undefined): ItfState | null {
  const fields = value === undefined ? null : recordFields(value);
  return (
    fields &&
    Object.fromEntries(Object.entries(fields).map(([field, item]) => [`${path}.${fieldText(field)}`, item]))
  );
}

/** Compares the effects of two steps. Each argument has the form of a step's `changed` field in a JSON report. */
export function changeDifferences(recorded: Changes, now: Changes): ValueDifference[] {
  return Object.keys({ ...recorded, ...now }).flatMap((path) => {
    const [old, present] = [recorded[path], now[path]];
    if (old !== undefined && present !== undefined && same(old as Itf, present as Itf)) return [];
    const [was, is] = [resultOf(old), resultOf(present)];
    const inner =
      was === undefined || is === undefined ? [] : stateDifferences({ [path]: was }, { [path]: is }, []);
    return inner.length > 0 ? inner : { path, recorded: changeText(old), now: changeText(present) };
  });
}

/**
 * Compares the arguments of two steps. Returns null if the steps are not the same action instance. That is the case if
 * they differ in a scalar argument (such as an id or a number), or in the sender or receiver of their message.
 */
export function argumentDifferences(recorded: ItfState, now: ItfState): ValueDifference[] | null {
  const [was, is] = [byField(recorded), byField(now)];
  const isOther = Object.entries(was).some(
    ([path, value]) =>
      Object.hasOwn(is, path) &&
      (path === "message.from" ||
        path === "message.to" ||
        (!path.includes(".") && typeof value !== "object")) &&
      !same(value, is[path]!),
  );
  return isOther ? null : stateDifferences(was, is, []);
}

/** Flattens record arguments into one entry per field, because a message may have gained or lost fields. */
function byField(given: ItfState): ItfState {
  return Object.assign(
    {},
    ...Object.entries(given).map(([name, value]) => fieldsOf(name, value) ?? { [name]: value }),
  );
}

/** Converts a standard ITF value into the form of dscheck's JSON reports, so that messages print it as usual. */
export function fromStandard(value: Itf): Itf {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(fromStandard);
  if (same(value, NONE)) return null;
  const fields = Object.entries(value as ItfState);
  const [name, text] = fields.length === 1 ? fields[0] : [];
  if (name === "#bigint" && Number.isSafeInteger(Number(text))) return Number(text);
  if (name === "#unserializable" && Number.isFinite(Number(text))) return Number(text);
  return Object.fromEntries(fields.map(([field, item]) => [field, fromStandard(item)]));
}

function resultOf(change: ReportedChange | undefined): Itf | undefined {
  return change !== undefined && "after" in change ? change.after : undefined;
}

function changeText(change: ReportedChange | undefined): string {
  if (change === undefined) return "no change";
  if (!("added" in change)) return `${valueText(change.before)} -> ${valueText(change.after)}`;
  const signed = (sign: string, members: readonly Itf[]): string[] =>
    members.map((one) => sign + format(one));
  return [...signed("+ ", change.added), ...signed("- ", change.removed)].join(" ");
}

function membersText(members: readonly Itf[]): string {
  if (members.length === 0) return "no extra member";
  return `the member${members.length === 1 ? "" : "s"} ${members.map(format).join(", ")}`;
}

function valueText(value: Itf | undefined): string {
  return value === undefined ? "no value" : format(value);
}
