/** Validates the initial state, the steps and the claim of a scenario, for both scenario files and `replay()`. */

import { isFields } from "../../engine/step/pattern.ts";
import type { ScenarioStep } from "../../engine/step/scenario.ts";
import type { Itf } from "../../engine/step/trace.ts";
import { didYouMean, nearestName } from "../../spec/did-you-mean.ts";
import { show } from "../../spec/values/show.ts";
import { CLAIM_FORMS, type FileRequest, parseClaim } from "./run-replay.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The field names and list indexes that lead to a value, such as `["steps", 2, "choice"]`. */
export type Keys = readonly (string | number)[];

/** Returns the error for the value at `keys`. The caller adds the place of that value to the message. */
type Wrong = (message: string, ...keys: Keys) => Error;

export function scenarioIn({ initial, steps, expect }: Fields, wrong: Wrong) {
  if (steps === undefined) throw wrong('the field "steps" is missing');
  if (!Array.isArray(steps)) throw wrong("steps must be a list of actions, such as [Timeout(n1)]", "steps");
  const claim = typeof expect === "string" ? parseClaim(expect) : null;
  if (expect !== undefined && claim === null)
    throw wrong(`expect: invalid value ${show(expect)}; write ${CLAIM_FORMS}`, "expect");
  if (initial !== undefined && !isPosition(initial) && !isFields<Itf>(initial))
    throw wrong(
      `initial: expected the number of an initial state (1, 2, ...) or a partial state such as { server: { n1: { role: leader } } }, got ${show(initial)}`,
      "initial",
    );
  const stepAt = (step: unknown, at: number): ScenarioStep =>
    stepOf(step, (message, ...keys) => wrong(message, "steps", at, ...keys));
  return {
    scenario: {
      initial: initial ?? null,
      steps: steps.map(stepAt),
      endsStuck: claim?.outcome === "deadlock",
    },
    claim,
  };
}

/** Returns the value of the field `refusedAt`. */
export function refusedStepIn(
  value: unknown,
  { scenario: { steps }, claim }: Pick<FileRequest, "scenario" | "claim">,
  wrong: Wrong,
): number {
  if (claim === null || claim.outcome === "holds" || claim.outcome === "reached")
    throw wrong("refusedAt needs a scenario that claims a failure; remove that line", "refusedAt");
  if (isPosition(value) && value <= steps.length) return value;
  throw wrong(
    `refusedAt: expected the number of a step, from 1 to ${steps.length}, got ${show(value)}`,
    "refusedAt",
  );
}

function stepOf(step: unknown, wrong: Wrong): ScenarioStep {
  if (typeof step === "string" && step !== "") return { action: step };
  if (!isFields<Itf>(step))
    throw wrong(
      `a step must be an action such as Timeout(n1), or a map { action: ..., message: ... }; got ${show(step)}`,
    );
  expectFields(step, ["action", "message", "arguments", "choice"], "a step", wrong);
  const action = textIn(step, "action", "an action with its arguments, such as Timeout(n1)", wrong);
  const { message, arguments: given, choice } = step;
  if (message !== undefined && given !== undefined)
    throw wrong(
      'a step cannot have both "message" and "arguments"; "message: M" is short for "arguments: { message: M }"',
      "arguments",
    );
  const pattern = message === undefined ? (given ?? null) : { message };
  if (pattern !== null && !isFields<Itf>(pattern))
    throw wrong(`arguments: expected a map from argument names to values, got ${show(pattern)}`, "arguments");
  if (choice !== undefined && !isPosition(choice))
    throw wrong(`choice: expected a whole number >= 1, got ${show(choice)}`, "choice");
  return { action, ...(pattern && { arguments: pattern }), ...(choice && { choice }) };
}

/** Throws if `fields` has a name that is not `known`. */
export function expectFields(fields: Fields, known: readonly string[], what: string, wrong: Wrong): void {
  const name = Object.keys(fields).find((one) => !known.includes(one));
  if (name === undefined) return;
  const hint = didYouMean(name, known);
  // In `{ action: Send(n1, n2) }` the comma ends the action, so YAML reads `n2)` as a field without a value.
  const comma = "action" in fields && fields[name] === null && nearestName(name, known) === null;
  throw wrong(
    `${what} has no field ${name}${comma ? "; put the action in quotes if it contains a comma" : hint}`,
    name,
  );
}

/** Returns a required field that holds a text. `what` describes that text for the error message. */
export function textIn(fields: Fields, name: string, what: string, wrong: Wrong): string {
  const value = fields[name];
  if (value === undefined) throw wrong(`the field "${name}" is missing`);
  if (typeof value === "string" && value !== "") return value;
  throw wrong(`${name}: expected ${what}; got ${show(value)}`, name);
}

function isPosition(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= 1;
}
