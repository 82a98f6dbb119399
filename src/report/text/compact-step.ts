/** The compact forms of a step: rows that differ only in a node are folded, or the step is summarized in one line. */

import { groups } from "../../base/maps.ts";
import type { Itf, TraceMessage, TraceStep } from "../../engine/step/trace.ts";
import { broadcasts, namesText } from "../broadcasts.ts";
import { isSetChange, itemTexts, type StateChange } from "../changes.ts";
import { endText, format, formatMessage, mapEntries, recordFields } from "../itf.ts";
import { isBookkeeping, isOfView } from "../library.ts";
import { eventText } from "../timeline.ts";

const LAST_KEY = /^(.*)\[([A-Za-z_]\w*)\]$/;

/** Folds equal changes whose paths differ only in the last key, as in `nextIndex[n2..n5]`. */
export function foldedChanges(changes: readonly StateChange[]): StateChange[] {
  return groups(changes, ({ path, ...change }, at) => {
    const start = LAST_KEY.exec(path)?.[1];
    return start === undefined ? String(at) : JSON.stringify([start, change]);
  }).map((group) => {
    if (group.length === 1) return group[0];
    const parts = group.map(({ path }) => LAST_KEY.exec(path)!);
    return { ...group[0], path: `${parts[0][1]}[${namesText(parts.map((part) => part[2]))}]` };
  });
}

/**
 * Summarizes a step in at most `room` characters: `term=1, votes += n2, sent Vote to n1`. In a step of n1, the path
 * `server[n1].term` is shortened to `term` if that name is unique. The summary ends in "..." if some effects did not fit.
 */
export function stepSummary(step: TraceStep, changes: readonly StateChange[], room: number): string {
  const items = summaryItems(step, changes, []);
  if (items.join(", ").length <= room) return items.join(", ");
  const shown: string[] = [];
  for (const item of items) if ([...shown, item, "..."].join(", ").length <= room) shown.push(item);
  return [...shown, "..."].join(", ");
}

/** Summarizes a step of a real library, whatever the length: the node's changes, its messages, and then the rest. */
export function librarySummary(step: TraceStep, changes: readonly StateChange[]): string {
  const own = changes.filter(({ path }) => isOfView(path));
  const others = changes.filter((change) => !own.includes(change) && !isBookkeeping(change));
  return summaryItems(step, own, others).join(", ");
}

/** `later` are the changes to list after the step's messages. */
function summaryItems(
  step: TraceStep,
  changes: readonly StateChange[],
  later: readonly StateChange[],
): string[] {
  const node = step.received[0]?.to ?? Object.values(step.arguments)[0];
  const own = typeof node === "string" ? `[${node}].` : null;
  // The names of all variables, and of the fields of each per-node variable.
  const names = Object.entries(step.state).flatMap(([name, value]) => {
    const [, mine = null] = mapEntries(value)?.find(([owner]) => owner === node) ?? [];
    return [name, ...Object.keys(recordFields(mine) ?? {})];
  });
  const summaries = (some: readonly StateChange[]): string[] =>
    foldedChanges(some).map((change) => {
      const at = own === null ? -1 : change.path.indexOf(own);
      const field = at < 0 || /\W/.test(change.path.slice(0, at)) ? "" : change.path.slice(at + own!.length);
      const isUnique = names.filter((name) => name === /^\w*/.exec(field)![0]).length === 1;
      return changeSummary(isUnique ? field : change.path, change);
    });
  return [
    ...(step.operations ?? []).map(eventText),
    ...summaries(changes),
    ...broadcasts(step.sent).map(
      (all) => `sent ${typeOf(all[0])} to ${namesText(all.map(({ to }) => endText(to)))}`,
    ),
    ...(step.discardsItself ? step.discarded.map((one) => `discarded ${typeOf(one)}`) : []),
    ...summaries(later),
  ];
}

function changeSummary(path: string, change: StateChange): string {
  if (!isSetChange(change))
    return change.after === undefined ? `${path} removed` : `${path}=${format(change.after)}`;
  const part = (sign: string, items: readonly string[]): string[] =>
    items.length === 0 ? [] : [`${path} ${sign}= ${items.length === 1 ? items[0] : `{${namesText(items)}}`}`];
  return [...part("+", itemTexts(change, "added")), ...part("-", itemTexts(change, "removed"))].join(", ");
}

function typeOf({ message, from, to }: TraceMessage): string {
  const type = (message as { readonly type?: Itf } | null)?.type;
  return typeof type === "string" ? format(type) : formatMessage(message, from, to);
}
