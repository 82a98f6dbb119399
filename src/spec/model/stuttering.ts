/**
 * Decides what a step property does on a stuttering step of an action that it sees.
 *
 * Such a step can be a read whose result must be right, or an action's way to say that it has nothing to do. The two
 * look alike, and a property such as "the counter grows" rightly ignores the second. So a failure there is a violation
 * only if the spec says so with the option `stuttering`, or if the action can do nothing else. Otherwise it is a note.
 */
import { orFailedAssertion, takeSpecError } from "../errors.ts";
import { note } from "../notes.ts";
import type { ActionDefinition, PropertyDefinition, StutteringRule } from "./definitions.ts";

/** Returns the rule for an action that the property sees. */
export function ruleFor({ stuttering }: PropertyDefinition, action: ActionDefinition): StutteringRule {
  if (stuttering !== undefined) return stuttering ? "checked" : "exempt";
  return action.isReadOnly === true ? "checked" : "noted";
}

/** Returns the rule for any action of a sealed model. */
export function stutteringRule({ stutteringRules }: PropertyDefinition, action: string): StutteringRule {
  return stutteringRules?.get(action) ?? "exempt";
}

/** Matches the last branch of a function if it disables the action: `: undefined` or `return;`. */
const DISABLED_END = /(?::|\breturn)\s*(?:void 0|undefined|null|false)?[\s;}]*$/;

/** Matches an arrow function whose last expression is its first parameter. The groups are that name and the body. */
const RETURNS_FIRST = /^\(?\s*(\w+)\b[^=]*=>([\s\S]*)\b\1[\s;}]*$/;

/**
 * Whether a function's text shows that it cannot change the state: `(s) => s`, perhaps after guards that only call the
 * reading methods of `s`. A function that passes `s` to a helper does not count.
 */
export function onlyReads(run: ActionDefinition["run"]): boolean {
  const [, state, body] = RETURNS_FIRST.exec(String(run).replace(DISABLED_END, "")) ?? [];
  if (state === undefined) return false;
  const otherUse = new RegExp(`\\b${state}\\b(?!\\.(?:get|left|mailbox|unignored|sent|channel|within)\\()`);
  return !otherUse.test(body);
}

/** Makes a note unless `test` returns true. It hides every error, because the test need not expect this step. */
export function noteUnless(
  test: () => boolean,
  { name, location }: PropertyDefinition,
  action: string,
): void {
  let holds = false;
  try {
    holds = orFailedAssertion(test) === true;
  } catch {
    // An error counts as a failure.
  }
  if (takeSpecError() === null && holds) return;
  note(
    "stuttering",
    name,
    `Step property ${name} fails on a step of ${action} that changes nothing, and such steps are exempt. To check them, add the option { stuttering: true }; if they may fail, add { stuttering: false }`,
    location,
  );
}
