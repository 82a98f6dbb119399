/**
 * Decides what a step property does on a stuttering step of an action that it sees.
 *
 * Such a step can be a read whose result must be right, or an action's way to say that it has nothing to do. The two
 * look alike, and a property such as "the counter grows" rightly ignores the second. So a failure there is a violation
 * only if the spec says so with the option `stuttering`, or if the action can do nothing else. Otherwise it is a doubt.
 */

import { raiseDoubt } from "../doubts.ts";
import { orFailedAssertion, takeSpecError } from "../errors.ts";
import {
  askingTree,
  methodCallOf,
  nodesOf,
  partsOf,
  readsArguments,
  resultsOf,
  type SyntaxNode,
  usesOf,
} from "../syntax-tree.ts";
import type { ActionDefinition, PropertyDefinition, StutteringRule } from "./definitions.ts";

/** Returns the rule for an action that the property sees. */
export function ruleFor({ stuttering }: PropertyDefinition, action: ActionDefinition): StutteringRule {
  if (stuttering !== undefined) return stuttering ? "checked" : "exempt";
  return action.isReadOnly?.() === true ? "checked" : "noted";
}

/** Returns the rule for any action of a sealed model. */
export function stutteringRule({ stutteringRules }: PropertyDefinition, action: string): StutteringRule {
  return stutteringRules?.get(action) ?? "exempt";
}

const READING_METHODS = ["get", "left", "mailbox", "unignored", "sent", "channel", "within"];

/**
 * Whether a function's syntax shows that it cannot change the state: it returns its first parameter, and otherwise only
 * calls that parameter's reading methods. A function that passes the state to a helper does not count.
 */
export const onlyReads: (run: ActionDefinition["run"]) => boolean = askingTree((tree) => {
  const state = tree?.params.at(0);
  if (tree === null || state?.type !== "Identifier" || readsArguments(tree)) return false;
  const uses = [...tree.params.slice(1), tree.body].flatMap((part) => usesOf(state.name, part));
  const returned = resultsOf(tree).flatMap(outcomesOf);
  const calls = nodesOf(tree).flatMap((node) => methodCallOf(node) ?? []);
  const read = calls.filter(({ name }) => READING_METHODS.includes(name)).map(({ object }) => object);
  const others = uses.filter((use) => !read.includes(use));
  return others.length > 0 && others.every((use) => returned.includes(use));
});

/** Returns the parts of a returned expression whose values may become the action's outcomes. */
function outcomesOf(result: SyntaxNode): SyntaxNode[] {
  switch (result.type) {
    case "ConditionalExpression":
      return [result.consequent, result.alternate].flatMap(outcomesOf);
    case "LogicalExpression":
    case "ArrayExpression":
      return partsOf(result).flatMap(outcomesOf);
    case "SequenceExpression":
      return outcomesOf(result.expressions.at(-1)!);
    default:
      return [result];
  }
}

/** Makes a doubt unless `test` returns true. It hides every error, because the test need not expect this step. */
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
  raiseDoubt(
    "stuttering",
    name,
    `Step property ${name} fails on a step of ${action} that changes nothing, and such steps are exempt. To check them, add the option { stuttering: true }; if they may fail, add { stuttering: false }`,
    location,
  );
}
