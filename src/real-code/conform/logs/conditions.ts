/**
 * Instruments a bundled spec to report the conditions that it evaluates, so that a mismatch can name the guard that
 * disabled an action.
 *
 * A condition is the test of an `if` or `? :`, or the left side of `&&`. A test `a || b` or `a && b` counts as two
 * conditions. Each condition is wrapped in a call that returns its value. No line moves, so the source map stays valid.
 */

import type { Bundle } from "../../../check/load/bundle.ts";
import { sourcePlace } from "../../../check/load/source-map.ts";
import { afterEdits } from "../../../sanitizer/lint/edits.ts";
import type { Rule } from "../../../sanitizer/lint/rule.ts";
import { partsOf, type SyntaxNode } from "../../../sanitizer/lint/syntax.ts";
import { readPrinted } from "../../../sanitizer/printed.ts";
import type { SourceAccess } from "../explain.ts";
import type { EvaluatedCondition } from "../result.ts";

type Listener = (from: number, to: number, refusal: boolean | null, value: unknown) => void;

/** Appended to the bundle. The declarations are hoisted, so the spec's top-level code can already call them. */
const HOOKS = `
var __conditionListener;
function __condition(from, to, refusal, value) { __conditionListener?.(from, to, refusal, value); return value; }
export function __listenToConditions(listener) { __conditionListener = listener; }
`;

/** The bundler's lint rule that wraps each condition in a call of `__condition`. */
export const reportConditions: Rule = (module) => {
  // `refusal` says which value of the condition `node` disables the action: true for `x` in `if (x) return;`, and false
  // for `x` in `x && ...`. It is null if the syntax does not tell, and undefined if `node` is not a condition.
  const visit = (node: SyntaxNode, refusal: boolean | null | undefined, next?: SyntaxNode): void => {
    const isJoint = node.type === "LogicalExpression" && node.operator !== "??";
    if (refusal !== undefined && !isJoint && module.isOwn(node))
      module.edits.wrap(node, `__condition(${node.start},${node.end},${refusal},(`, "))");
    // Deduplicate the children, because in the shorthand `{ a }` the key and the value may be the same node.
    const parts = [...new Set(partsOf(node))];
    for (const [at, part] of parts.entries())
      visit(part, isJoint && refusal !== undefined ? refusal : refusalOf(node, part, next), parts[at + 1]);
  };
  return {
    Program(program) {
      visit(program, undefined);
      module.edits.append(HOOKS);
    },
  };
};

/** Returns `refusal` (see `visit` above) for `part`, a child of `node`. `next` is the statement after `node`. */
function refusalOf(
  node: SyntaxNode,
  part: SyntaxNode,
  next: SyntaxNode | undefined,
): boolean | null | undefined {
  if (node.type === "LogicalExpression")
    return node.operator === "&&" && part === node.left ? false : undefined;
  if ((node.type !== "IfStatement" && node.type !== "ConditionalExpression") || part !== node.test)
    return undefined;
  if (givesNothing(node.consequent)) return true;
  return givesNothing(node.alternate ?? next) ? false : null;
}

function givesNothing(node: SyntaxNode | null | undefined): boolean {
  switch (node?.type) {
    case undefined:
      return true;
    case "BlockStatement":
      return givesNothing(node.body.at(-1));
    case "ReturnStatement":
      return givesNothing(node.argument);
    case "UnaryExpression":
      return node.operator === "void";
    case "Literal":
      return node.value === null || node.value === false;
    case "ArrayExpression":
      return node.elements.length === 0;
    default:
      return false;
  }
}

/** Returns source locations and evaluated conditions for a loaded bundle that was built with `reportConditions`. */
export async function sourceOf(bundle: Bundle): Promise<SourceAccess> {
  const { text, shifts } = readPrinted(bundle.file);
  const module = (await import(bundle.url)) as { __listenToConditions: (listener: Listener | null) => void };
  const conditionOf = ([from, to, refusal, value]: Parameters<Listener>): EvaluatedCondition => {
    const before = text.slice(0, from).split("\n");
    const at = {
      file: bundle.file,
      ...afterEdits(shifts, { line: before.length, column: before.at(-1)!.length + 1 }),
    };
    const written = text.slice(from, to).replaceAll(/\s+/g, " ").replaceAll("void 0", "undefined");
    return {
      text: written,
      value: Boolean(value),
      refuses: refusal === Boolean(value),
      location: sourcePlace(at, bundle)!,
    };
  };
  return {
    place: (location) => sourcePlace(location, bundle),
    conditionsOf(run) {
      // A condition in a loop counts once, with its last value.
      const heard = new Map<string, Parameters<Listener>>();
      module.__listenToConditions((from, to, refusal, value) => {
        heard.delete(`${from}-${to}`);
        heard.set(`${from}-${to}`, [from, to, refusal, value]);
      });
      try {
        run();
      } finally {
        module.__listenToConditions(null);
      }
      return [...heard.values()].map(conditionOf);
    },
  };
}
