/** Messages as a spec gives them to a State, and the collections of messages that it gets back. */
import { Map as ImmutableMap, is, isRecord } from "immutable";
import { RuleError } from "../errors.ts";
import { Scoped } from "../scoped.ts";
import { Unordered } from "../values/unordered.ts";
import { isPlainObject, isValueObject, value } from "../values/value.ts";
import type { StateVariable } from "./state-variable.ts";
import { isUncertain, joinedUncertain } from "./uncertain-link.ts";
import type { Addressed } from "./variables.ts";

/** A message, or several that go out together. */
export type Sent<M> = M | Iterable<M>;

export function messagesIn(sent: Sent<Addressed>): readonly Addressed[] {
  if (sent instanceof Unordered) return Unordered.itemsOf(sent);
  // An Immutable.js record is iterable, but counts as a single message.
  return Symbol.iterator in sent && !isRecord(sent)
    ? [...(sent as Iterable<Addressed>)]
    : [sent as Addressed];
}

/** While true, asking for one sender's messages returns the link as it is stored, so that no message is left out. */
export const readsStoredLinks = new Scoped(false);

/** Returns the slot of the link that holds a message (see state-variable.ts). */
export function locateMessage(variable: StateVariable, message: Addressed): number {
  if (message?.to === undefined) throw new RuleError(`a message on ${variable.name} has no field "to"`);
  const { from } = message;
  if (variable.role === "channel") {
    if (from === undefined) throw new RuleError(`a message on ${variable.name} has no field "from"`);
    return variable.locate([from, message.to]);
  }
  const isNode = from !== undefined && variable.owners[0].has(from);
  return variable.locate([isNode ? from : message.to, message.to]);
}

/**
 * Wraps a collection of messages. The methods named in `lookUps` then convert an object literal to a value object, as
 * `send` does. Without this, a look-up with a literal would compile, but never find a message.
 */
export function findingLiterals<C extends object>(messages: C, lookUps: readonly (keyof C & string)[]): C {
  // Each call returns a new object, so that `===` does not depend on which values a worker has cached. It is a copy,
  // because a collection that serves as a prototype gets a hidden class of its own, which slows down all of Immutable.js.
  const made = isUncertain(messages)
    ? Object.create(messages)
    : Object.assign(Object.create(Object.getPrototypeOf(messages)), messages);
  for (const name of lookUps) Object.defineProperty(made, name, { value: findingIn(messages, name) });
  return made;
}

function findingIn<C extends object>(messages: C, name: keyof C) {
  return (message: unknown, ...rest: readonly unknown[]): unknown => {
    const wanted = asValue(message);
    const found = (messages[name] as (...given: unknown[]) => unknown)(wanted, ...rest);
    if (found === false || found === undefined || found === -1) refuseUndefinedField(messages, wanted);
    return found;
  };
}

/** Refuses a look-up that fails only because `{ type: "Ask", term: undefined }` differs from `{ type: "Ask" }`. */
function refuseUndefinedField(messages: object, wanted: unknown): void {
  const isMap = ImmutableMap.isMap(messages);
  const all = isMap ? messages.keys() : (messages as Iterable<unknown>);
  for (const message of all) {
    if (!isValueObject(message) || !isValueObject(wanted)) continue;
    const field = [...Object.keys(message), ...Object.keys(wanted)].find(
      (name) => Object.hasOwn(message, name) !== Object.hasOwn(wanted, name),
    );
    if (field !== undefined && is(withoutUndefined(message), withoutUndefined(wanted)))
      throw new RuleError(
        `searches the network for a message, and finds only a near match: one of the two messages sets the field ${field} to undefined, and the other omits the field. Omit the field in both, or use null`,
      );
  }
}

function withoutUndefined(message: object): unknown {
  return value(Object.fromEntries(Object.entries(message).filter(([, field]) => field !== undefined)));
}

/** Merges the mailboxes of all links to one receiver. */
export function mailboxOf<M>(links: readonly ImmutableMap<M, number>[]): ImmutableMap<M, number> {
  const held = links.filter((link) => !link.isEmpty());
  if (held.length <= 1) return held[0] ?? ImmutableMap();
  const uncertain = joinedUncertain(held) as ImmutableMap<M, number> | null;
  return uncertain ?? ImmutableMap(held.flatMap((link) => [...link]));
}

export function asValue(message: unknown): unknown {
  return isPlainObject(message) ? value(message) : message;
}
