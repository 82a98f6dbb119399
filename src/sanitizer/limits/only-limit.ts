/**
 * Decides from a spec's code whether a parameter is only a limit: raising it adds steps, and changes no step and no
 * property. Only then does the model with "any" contain the bounded one. If in doubt, the answer is no.
 *
 * The spec may pass the parameter to `m.bound` or `m.budget`, disable a step beyond it, test whether it is 0, and use it
 * to decide whether a goal applies. What an action does if `s.within` is false needs no guess from its code: the search
 * tries that (spec/unlimited/lifted-bounds.ts).
 */
import type { Position } from "../lint/edits.ts";
import { keyName, type ParsedModule } from "../lint/parsed-module.ts";
import type { SyntaxNode } from "../lint/syntax.ts";
import { type Dependent, dependentsOf } from "./dependents.ts";
import { isGuard } from "./guards.ts";
import { LimitFlow } from "./limit-flow.ts";

export interface SpecCode {
  readonly module: ParsedModule;
  /** Whether a node is in code that is known to handle "any". */
  readonly isTrusted: (node: SyntaxNode) => boolean;
}

/** A place at which a parameter is more than a limit. Its positions refer to the bundle as esbuild printed it. */
export interface OtherUse {
  readonly position: Position;
  /** Whether the steps or the declarations of the model may depend on it. */
  readonly changesModel: boolean;
  /** The lines of the calls that declare the properties which depend on it. */
  readonly propertyLines: readonly number[];
  /** Whether it ends a loop or a range, which would be endless with "any". */
  readonly isCounted: boolean;
  /** Whether it is a comparison with Infinity, by which the spec itself says what "any" means. */
  readonly isDeliberate: boolean;
}

/** The comparisons that give one answer for all positive numbers, with the number on the left. */
const TESTS_FOR_ZERO = ["> 0", "<= 0", "=== 0", "!== 0", "== 0", "!= 0", ">= 1", "< 1"];

const TESTS_FOR_ANY = ["=== Infinity", "!== Infinity"];

/** The answer covers the positive values of the parameter. */
export function isOnlyLimit(parameter: string, code: SpecCode): boolean {
  return otherUsesOf(parameter, code).length === 0;
}

export function otherUsesOf(parameter: string, { module, isTrusted }: SpecCode): OtherUse[] {
  const { numbers, tests } = new LimitFlow(module, parameter, isTrusted);
  const isAllowed = (number: SyntaxNode): boolean =>
    isGuard(module, number) || isTested(module, number, TESTS_FOR_ZERO);
  const ofNumbers = numbers
    .filter((number) => !isTrusted(number) && !isAllowed(number))
    .map((number) => useAt(module, number, dependentsOf(module, number)));
  const ofTests = tests
    .filter((test) => !isTrusted(test))
    .map((test) => ({ ...useAt(module, test, dependentsOf(module, test)), changesModel: false }));
  return [...ofNumbers, ...ofTests].filter((use) => use.changesModel || use.propertyLines.length > 0);
}

function useAt(module: ParsedModule, node: SyntaxNode, dependents: readonly Dependent[]): OtherUse {
  const declarations = dependents.filter((one) => one !== "model");
  return {
    position: module.edits.positionOf(node.start),
    changesModel: dependents.includes("model"),
    propertyLines: declarations.map(({ callee }) => module.edits.positionOf(callee.end).line),
    isCounted: isCounted(module, node),
    isDeliberate: isTested(module, node, TESTS_FOR_ANY),
  };
}

/** `p.maxTerm - 1 > 0` is no such test. */
function isTested(module: ParsedModule, number: SyntaxNode, tests: readonly string[]): boolean {
  const parent = module.parentOf(number)!;
  if (number.type !== "MemberExpression" || parent.type !== "BinaryExpression") return false;
  return tests.includes(`${parent.operator} ${module.textOf(parent.right)}`);
}

function isCounted(module: ParsedModule, number: SyntaxNode): boolean {
  const [parent, around] = module.ancestorsOf(number);
  if (parent.type === "Property") return keyName(parent.key, parent.computed) === "length";
  if (parent.type === "CallExpression" || parent.type === "NewExpression")
    return /^(Range|Array)\d*$/.test(module.textOf(parent.callee));
  return ["ForStatement", "WhileStatement", "DoWhileStatement"].includes(around?.type);
}
