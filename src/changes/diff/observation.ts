/**
 * Labels the steps of a model for a comparison. A step's label is the text of everything that `--observe` selects in
 * it. A step with an empty label is hidden. The order of a record's fields does not affect the label.
 */

import { toItf } from "../../engine/itf.ts";
import type { Parts, Successor } from "../../engine/step/stepper.ts";
import type { Itf, TraceMessage } from "../../engine/step/trace.ts";
import { messagesOf } from "../../engine/step/trace-step.ts";
import { format, partPath, recordFields } from "../../report/itf.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { nameOfId } from "../../spec/values/ids.ts";
import type { TerminalKind } from "./behaviours.ts";

/** The observed part of a behaviour: the parsed form of `--observe`. */
export interface ObservedItems {
  readonly actions: "all" | readonly string[];
  readonly variables: readonly { readonly name: string; readonly path: readonly string[] }[];
  readonly sent: "all" | readonly string[];
  readonly received: "all" | readonly string[];
  readonly ends: boolean;
  /** The items as the user wrote them. */
  readonly items: readonly string[];
}

/**
 * Labels steps as `observed` says, and tracks which of the requested fields and message types occur. `namesNetworks`:
 * whether the label of a message includes the name of its network.
 */
export function modelObserver(model: Model, observed: ObservedItems, namesNetworks: boolean) {
  const { actions, sent, received } = observed;
  const variables = observed.variables.map(({ name, path }) =>
    observedVariable(model.variables.find((variable) => variable.name === name)!, path),
  );
  const typesSeen = new Set<string>();
  return { initial, step, end, unseen };

  function initial(parts: Parts): string {
    return variables.flatMap((variable) => variable.values(parts)).join("; ");
  }

  function step(before: Parts, successor: Successor): string {
    const seen: string[] = [];
    if (actions === "all" || actions.includes(successor.instance.action.name)) seen.push(successor.text);
    if (sent.length > 0 || received.length > 0) {
      const messages = messagesOf(successor);
      seen.push(...messageLabels(received, messages.received, "received"));
      seen.push(...messageLabels(sent, messages.sent, "sent"));
    }
    for (const variable of variables) seen.push(...variable.changes(before, successor.parts));
    return seen.join("; ");
  }

  function end(how: TerminalKind): string {
    return observed.ends ? `ends (${how === "bound" ? "bound reached" : how})` : "";
  }

  /** Returns the requested fields and message types that never occurred, as `--observe` items. */
  function unseen(): string[] {
    const types = [sent, received].flatMap((those) => (those === "all" ? [] : those));
    return [
      ...variables.flatMap((variable) => variable.unseen()),
      ...[...new Set(types)].filter((type) => !typesSeen.has(type)).map((type) => `messages:${type}`),
    ];
  }

  function messageLabels(
    wanted: "all" | readonly string[],
    messages: readonly TraceMessage[],
    direction: string,
  ): string[] {
    const seen: string[] = [];
    for (const { network, from, to, message } of messages) {
      const { type, ...rest } = recordFields(message) ?? { type: null };
      if (typeof type === "string") typesSeen.add(type);
      if (wanted !== "all" && (typeof type !== "string" || !wanted.includes(type))) continue;
      const { from: _from, to: _to, ...content } = rest as { readonly [field: string]: Itf };
      const ends = `${from ?? ""}->${to}`;
      const where = namesNetworks ? `${network} ` : "";
      const what =
        typeof type === "string"
          ? `${type}${Object.keys(content).length === 0 ? "" : ` ${canonicalText(content)}`}`
          : canonicalText(message);
      seen.push(`${direction} ${where}${ends} ${what}`);
    }
    return seen.sort();
  }
}

/** Observes a state variable, or one of its fields, for each owner of the variable (such as each node). */
function observedVariable(variable: StateVariable, path: readonly string[]) {
  const names = Array.from({ length: variable.slotCount }, (_, at) => {
    const owners = variable.ownerIds(variable.firstSlot + at).map(nameOfId);
    const part =
      owners.length === 0
        ? variable.name
        : partPath(variable.name, owners.length === 1 ? owners[0] : { "#tup": owners });
    return [part, ...path].join(".");
  });
  const texts = new WeakMap<object, string>();
  let isSeen = path.length === 0;
  const unseen = (): string[] => (isSeen ? [] : [`variable:${[variable.name, ...path].join(".")}`]);
  return { values, changes, unseen };

  function values(parts: Parts): string[] {
    return names.map((name, at) => `${name} = ${textAt(parts, at)}`);
  }

  /** Returns `name = value` for each owner whose value has changed. */
  function changes(before: Parts, after: Parts): string[] {
    const changed: string[] = [];
    names.forEach((name, at) => {
      const slot = variable.firstSlot + at;
      // Fast path: a value that the step did not touch is still the same object.
      if (before[slot] === after[slot]) return;
      const text = textAt(after, at);
      if (text !== textAt(before, at)) changed.push(`${name} = ${text}`);
    });
    return changed;
  }

  function textAt(parts: Parts, at: number): string {
    const part = parts[variable.firstSlot + at];
    if (typeof part !== "object" || part === null) return textOf(part);
    return texts.getOrInsertComputed(part, () => textOf(part));
  }

  function textOf(part: unknown): string {
    let value: Itf | undefined = toItf(part);
    for (const field of path) {
      value = recordFields(value)?.[field];
      if (value === undefined) return "(none)";
    }
    isSeen = true;
    return canonicalText(value);
  }
}

/** Formats a value in one line. The text does not depend on the order of record fields or of set and map members. */
function canonicalText(value: Itf): string {
  return format(canonical(value));
}

function canonical(value: Itf): Itf {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return (value as readonly Itf[]).map(canonical);
  const entries = Object.entries(value as { readonly [field: string]: Itf }).map(
    ([field, member]) => [field, canonical(member)] as const,
  );
  const [first] = entries;
  if (first !== undefined && (first[0] === "#set" || first[0] === "#map") && Array.isArray(first[1]))
    return { [first[0]]: sortedBy(first[1] as readonly Itf[], JSON.stringify) };
  return Object.fromEntries(sortedBy(entries, ([field]) => field));
}

function sortedBy<T>(members: readonly T[], keyOf: (member: T) => string): T[] {
  const keyed = members.map((member) => [keyOf(member), member] as const);
  return keyed.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)).map(([, member]) => member);
}
