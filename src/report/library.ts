/**
 * The steps of a real library, as its maintainer needs them: a delivery names its message, and the changes of the node
 * come before the records that the spec keeps for its properties.
 */

import { plural } from "../base/text/layout.ts";
import type { Itf, TraceStep } from "../engine/step/trace.ts";
import { format, listItems, recordFields } from "./itf.ts";
import { library } from "./notation.ts";

/** A longer value of a message's field is left out, or replaced by the length of its list. */
const FIELD_LENGTH_MAX = 28;

/** Returns the library's message that a step has received, as its type and fields; null for any other step. */
export function deliveredIn({
  received,
}: Pick<TraceStep, "received">): { type: string; fields: string } | null {
  const delivered = received.find(({ network }) => network === library()?.network);
  if (delivered === undefined) return null;
  const { type, from: _from, to: _to, ...others } = recordFields(delivered.message) ?? {};
  const fields = Object.entries(others).flatMap(([name, value]) => {
    const text = mainValue(value);
    return text === null ? [] : [`${name}: ${text}`];
  });
  return { type: String(type), fields: fields.length === 0 ? "" : `{${fields.join(", ")}}` };
}

/** Libraries often have one type for all messages, so most fields of a message are empty or 0. */
function mainValue(value: Itf): string | null {
  const items = listItems(value);
  if (value === null || value === 0 || value === "" || items?.length === 0) return null;
  const text = format(value);
  if (text.length <= FIELD_LENGTH_MAX) return text;
  return items === null ? "..." : `[${plural(items.length, "item")}]`;
}

/** Returns the text that follows the action of a library's delivery, such as ` Vote {term: 2}`; empty for other steps. */
export function deliveryText(step: Pick<TraceStep, "received">): string {
  const delivered = deliveredIn(step);
  return delivered === null ? "" : ` ${format(delivered.type)} ${delivered.fields}`.trimEnd();
}

/** Whether a path leads into the view of a library's node. */
export function isOfView(path: string): boolean {
  const views = library()?.views;
  return views !== undefined && (path === views || path.startsWith(`${views}[`));
}

export function viewsFirst<Item extends { readonly path: string }>(items: readonly Item[]): Item[] {
  return [...items.filter(({ path }) => isOfView(path)), ...items.filter(({ path }) => !isOfView(path))];
}

/** Whether a change only updates a history. A text in a history is meant for the reader, so it does not count. */
export function isBookkeeping(change: { readonly path: string; readonly after?: Itf | undefined }): boolean {
  const isText = typeof change.after === "string";
  return !isText && library()?.histories.includes(change.path.split(/[.[]/)[0]) === true;
}
