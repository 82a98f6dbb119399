/**
 * Finds the places where a user's spec computes with the amount of a fault, as in `p.crash + 1`. With "any", the amount is
 * Infinity, and the result may fit no number of faults. A spec may pass the amount to a budget, and test whether it is 0
 * or Infinity. For a limit on rounds, see limits/only-limit.ts.
 *
 * Any field with the name of a fault counts as its amount. The places become notes only if that fault is "any".
 */
import { isStandardFault } from "../../spec/faults/index.ts";
import { computesWith } from "../../spec/source-facts.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { NodeOf, SyntaxNode } from "./syntax.ts";

/** The comparisons that give one answer for all positive amounts, with the amount on the left. */
const TESTS_FOR_ZERO = ["> 0", "<= 0", "=== 0", "!== 0", "== 0", "!= 0", ">= 1", "< 1"];

/** A spec with such a test handles "any" on purpose. */
const TESTS_FOR_ANY = ["=== Infinity", "!== Infinity"];

/** An expression that reads a field. */
interface Read {
  readonly name: string | null;
  readonly node: SyntaxNode;
}

export const faultAmounts: Rule = (module) => {
  const declared = new Set<string | null>();
  const reads: Read[] = [];
  return {
    MemberExpression(node) {
      const name = propertyName(node);
      reads.push({ name: name === "limit" ? budgetNameOf(module, node.object) : name, node });
    },
    Property(node) {
      const name = keyName(node.key, node.computed);
      if (declaresBudget(node.value)) declared.add(name);
      if (module.parentOf(node)!.type !== "ObjectPattern") return;
      const target = node.value.type === "AssignmentPattern" ? node.value.left : node.value;
      for (const use of module.readsOf(target) ?? []) reads.push({ name, node: use });
    },
    CallExpression(node) {
      if (declaresBudget(node)) declared.add(nameIn(node));
    },
    finish() {
      const { words } = module.found;
      for (const { name, node } of reads) {
        if (name === null || !(declared.has(name) || isStandardFault(name))) continue;
        if (!module.isOwn(node) || module.fileOf(node)!.isPackaged || isHarmless(module, node, name))
          continue;
        if (!words.has(computesWith(name))) words.set(computesWith(name), node);
      }
    },
  };
};

/** Whether the code around `node`, which is the amount of `fault`, treats all positive numbers alike. */
function isHarmless(module: ParsedModule, node: SyntaxNode, fault: string): boolean {
  const parent = module.parentOf(node)!;
  switch (parent.type) {
    case "BinaryExpression":
      if (parent.operator === "+") return isHarmless(module, parent, fault);
      if ([parent.left, parent.right].some((side) => readsWhatIsLeft(module, side, fault))) return true;
      return [...TESTS_FOR_ZERO, ...TESTS_FOR_ANY].includes(
        `${parent.operator} ${module.textOf(parent.right)}`,
      );
    case "LogicalExpression":
      return (parent.operator === "&&" && parent.left === node) || isHarmless(module, parent, fault);
    case "ConditionalExpression":
      return parent.test === node || isHarmless(module, parent, fault);
    case "UnaryExpression":
      return parent.operator === "!";
    case "VariableDeclarator":
      // Following a read before the declaration could lead in a circle.
      return (module.readsOf(parent.id) ?? []).every(
        (use) => use.start > parent.end && isHarmless(module, use, fault),
      );
    case "Property":
      return (
        keyName(parent.key, parent.computed) === fault ||
        calleeName(module.ancestorsOf(parent)[1]) === "faults"
      );
    case "CallExpression":
      return parent.callee === node || declaresBudget(parent) || calleeName(parent) === "spend";
    default:
      return parent.type === "IfStatement" || parent.type === "TemplateLiteral";
  }
}

/** Matches `s.left(budget)`. That call is refused for an unlimited budget, so no verdict depends on the code around it. */
function readsWhatIsLeft(module: ParsedModule, node: SyntaxNode, fault: string): boolean {
  if (node.type !== "CallExpression" || calleeName(node) !== "left") return false;
  return node.arguments.some((budget) => budgetNameOf(module, budget) === fault);
}

/** Returns "loss" for a variable that holds `m.faultBudget("loss", ...)`. */
function budgetNameOf(module: ParsedModule, variable: SyntaxNode): string | null {
  const value = module.declaredValueOf(variable);
  if (value?.type !== "CallExpression") return null;
  return declaresBudget(value) ? nameIn(value) : null;
}

function nameIn({ arguments: [first] }: NodeOf<"CallExpression">): string | null {
  return first === undefined ? null : keyName(first, true);
}

/** Matches the parameter and the method. esbuild may append a number to a name. */
function declaresBudget(node: SyntaxNode): boolean {
  return /^faultBudget\d*$/.test(calleeName(node) ?? "");
}

function calleeName(node: SyntaxNode): string | null {
  if (node.type !== "CallExpression") return null;
  return node.callee.type === "MemberExpression" ? propertyName(node.callee) : keyName(node.callee, false);
}
