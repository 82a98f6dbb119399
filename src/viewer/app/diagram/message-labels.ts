/** Labels each message with its type and with the fields that distinguish it from other messages of that type. */

import { truncated } from "../../../base/text/layout.ts";
import type { Itf } from "../../../engine/step/trace.ts";
import {
  format,
  formatMessage,
  type ItfFields,
  listItems,
  recordFields,
  same,
  setMembers,
} from "../../../report/itf.ts";
import type { MessageCopy } from "../../../report/messages.ts";
import { namesNetworks } from "../../../report/notation.ts";

export interface MessageLabel {
  /** The message type. It is truncated first if room is short. */
  readonly type: string;
  /** The distinguishing fields, such as `term 2, granted`; may be empty. */
  readonly detail: string;
}

const FIELDS_MAX = 2;
const TYPE_MAX = 28;
const VALUE_MAX = 12;

/** If the step `differsAt` receives a reply, its label has the fields that do not just repeat the request. */
export function messageLabels(
  copies: readonly MessageCopy[],
  networks: readonly string[],
  differsAt: number | null = null,
): MessageLabel[] {
  const byType = new Map<string, ItfFields[]>();
  const typed = copies.map(({ network, message }) => {
    const fields = recordFields(message);
    const type = fields?.type;
    if (fields === null || typeof type !== "string") return null;
    const key = `${network} ${type}`;
    byType.getOrInsert(key, []).push(fields);
    return { key, type, fields };
  });
  const labelFields = new Map([...byType].map(([key, messages]) => [key, distinguishingFields(messages)]));
  return copies.map(({ network, from, to, message, sentAt, receivedAt }, at) => {
    const of = namesNetworks(networks) ? `${network}: ` : "";
    const one = typed[at];
    if (one === null) return { type: of + truncated(formatMessage(message, from, to), TYPE_MAX), detail: "" };
    const isDecisive = differsAt !== null && receivedAt === differsAt;
    const own = isDecisive
      ? ownFields(
          one.fields,
          copies.find((copy) => copy.receivedAt === sentAt && copy.from === to),
        )
      : [];
    const detail = (own.length > 0 ? own : labelFields.get(one.key)!).map((field) =>
      fieldText(field, one.fields[field]),
    );
    return { type: of + one.type, detail: detail.filter((text) => text !== "").join(", ") };
  });
}

/** Returns the fields of a reply, except those that it has copied from the request. Returns none without a request. */
function ownFields(fields: ItfFields, request: MessageCopy | undefined): string[] {
  const asked = recordFields(request?.message ?? null);
  if (asked === null) return [];
  return Object.entries(withoutEnds(fields))
    .filter(([name, value]) => !Object.hasOwn(asked, name) || !same(asked[name], value))
    .map(([name]) => name);
}

/** Greedily picks the fields that distinguish the most messages. The field with the shortest text wins a tie. */
function distinguishingFields(messages: readonly ItfFields[]): string[] {
  const different = [...new Map(messages.map((fields) => [format(withoutEnds(fields)), fields])).values()];
  const names = [...new Set(different.flatMap(Object.keys))].filter((name) => !ENDS.has(name));
  const chosen: string[] = [];
  const groups = (fields: readonly string[]): number =>
    new Set(different.map((message) => fields.map((field) => fieldText(field, message[field])).join())).size;
  const length = (field: string): number =>
    Math.max(...different.map((message) => fieldText(field, message[field]).length));
  while (chosen.length < FIELDS_MAX) {
    const now = groups(chosen);
    const [best] = names
      .map((field) => ({ field, made: groups([...chosen, field]), length: length(field) }))
      .filter(({ made }) => made > now)
      .sort((a, b) => b.made - a.made || a.length - b.length);
    if (best === undefined) break;
    chosen.push(best.field);
  }
  return chosen;
}

const ENDS = new Set(["type", "from", "to"]);

function withoutEnds(fields: ItfFields): ItfFields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !ENDS.has(name)));
}

/** Formats a field as `term 2`, `granted`, `not granted` or `no entries`. Returns "" if there is no short form. */
function fieldText(name: string, value: Itf | undefined): string {
  if (value === undefined) return "";
  if (value === true) return name;
  if (value === false) return `not ${name}`;
  if (value === null) return `no ${name}`;
  const items = listItems(value) ?? setMembers(value);
  if (items !== null && items.length === 0) return `no ${name}`;
  const fields = recordFields(value);
  const text = fields === null ? format(value) : Object.values(fields).map(format).join(".");
  if (text.length <= VALUE_MAX) return `${name} ${text}`;
  return items === null ? "" : `${items.length} in ${name}`;
}
