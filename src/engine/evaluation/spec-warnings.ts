/**
 * Warns about messages that no action receives, and about an action for messages that are never sent.
 *
 * The messages are inspected when the search ends, and only in networks with few of them; a small model shows a mistake
 * too. Each pattern may be intended, so it is a warning and not an error.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { isNear } from "../../spec/did-you-mean.ts";
import type { Model } from "../../spec/model/model.ts";
import { placeOfWord } from "../../spec/source-facts.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";

/** Variables with more values are not inspected. */
export const VALUES_MAX = 2_000;

export interface SpecWarning {
  readonly kind: "field" | "unreceived" | "unsent" | "outside";
  /** A state variable; a module variable for "outside", and an action for "unsent". */
  readonly name: string;
  /** The text of the warning, without a final full stop. */
  readonly message: string;
  readonly location: SourceLocation | null;
}

/**
 * Returns the warnings about a model. `valuesOf` gives a network's messages, or null if there
 * are too many. `isRead` says whether any action read a network.
 */
export function specWarningsIn(
  model: Model,
  valuesOf: (variable: StateVariable) => readonly unknown[] | null,
  isRead: (variable: StateVariable) => boolean,
): SpecWarning[] {
  return model.variables.flatMap((variable) => {
    const messages = variable.network === null ? null : valuesOf(variable);
    return messages === null ? [] : messageSlips(model, variable, messages, isRead(variable));
  });
}

function messageSlips(
  model: Model,
  variable: StateVariable,
  messages: readonly unknown[],
  isRead: boolean,
): SpecWarning[] {
  const receivers = model.actions.filter(
    ({ receive, transport }) => receive?.network === variable && transport === null,
  );
  if (receivers.length === 0) {
    const message = `Messages are sent on ${variable.name}, but no action receives them`;
    const isLost = messages.length > 0 && !isRead;
    return isLost ? [{ kind: "unreceived", name: variable.name, message, location: variable.place }] : [];
  }
  const received = receivers.map(({ receive }) => receive!.type);
  const sent = new Set(messages.map((message) => typeOf(message)));
  const specWarnings = receivers
    .filter(({ receive }) => receive!.type !== null && !sent.has(receive!.type))
    .map(
      ({ name, receive, location }): SpecWarning => ({
        kind: "unsent",
        name,
        message: `Action ${name} is never enabled: no message of type ${receive!.type} is ever sent on ${variable.name}`,
        location,
      }),
    );
  if (isRead || received.includes(null)) return specWarnings;
  for (const type of [...sent].sort()) {
    if (received.includes(type)) continue;
    const near = received.find((one) => type !== null && !sent.has(one) && isNear(one!, type));
    specWarnings.push({
      kind: "unreceived",
      name: variable.name,
      message:
        type === null
          ? `A message without a type is sent on ${variable.name}, but no action receives it: every m.receive() on ${variable.name} requires a type`
          : `Messages of type ${type} are sent on ${variable.name}, but no action receives them${near === undefined ? "" : `; did you mean ${near}?`}`,
      location: type === null ? variable.place : placeOfWord(`type: ${JSON.stringify(type)}`, variable.place),
    });
  }
  return specWarnings;
}

function typeOf(message: unknown): string | null {
  const { type } = message as { readonly type?: unknown };
  return typeof type === "string" ? type : null;
}
