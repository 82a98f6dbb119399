/**
 * A lint rule that makes each branch of the spec's own code report that it has run (runtime/branch-log.ts).
 *
 * A branch is the body of a function, loop or case, an arm of `if` or `?:`, the right side of `&&`, `||` or `??`, or the
 * rest of a block after a statement that may leave it. Code that runs only for a failure is no branch, because a pass
 * never runs it.
 */
import type { Position, TextSpan } from "./edits.ts";
import { RUNTIME } from "./hooks.ts";
import { keyName, type ParsedModule } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { isFunction, partsOf, type SyntaxNode } from "./syntax.ts";

/** The first and the last character of some code, in the bundle as esbuild printed it. */
export type Extent = readonly [first: Position, last: Position];

export interface BranchProbe {
  readonly code: Extent;
  /** The condition that decides whether the code runs. */
  readonly condition: Extent | null;
}

interface Branch {
  /** One expression, or consecutive statements. */
  readonly nodes: readonly SyntaxNode[];
  readonly condition: SyntaxNode | null;
}

const RAN = "__branchRan";

/** The rule appends to `probes`. A probe reports its index in that list. */
export function probing(probes: BranchProbe[]): Rule {
  return (module) => ({
    // The other rules have now made their edits, so a probe can avoid the code that they replace.
    finish() {
      const { edits } = module;
      const extentOf = ({ start, end }: TextSpan): Extent => [
        edits.positionOf(start),
        edits.positionOf(end - 1),
      ];
      for (const { nodes, condition } of module.nodes
        .filter((node) => module.isOwn(node))
        .flatMap(branchesOf)) {
        if (nodes.length === 0 || edits.isInReplaced(nodes[0].start) || isOfFailure(module, nodes[0]))
          continue;
        insertProbe(module, nodes[0], `${RAN}(${probes.length})`);
        const code = extentOf({ start: nodes[0].start, end: nodes.at(-1)!.end });
        probes.push({ code, condition: condition && extentOf(condition) });
      }
      // The URL is written in pieces, because scripts/build/pack.js would otherwise replace it.
      const log = `${RUNTIME}.branchLog(${["import", "meta", "url"].join(".")})`;
      edits.append(`var __branchLog; function ${RAN}(index) { (__branchLog ??= ${log})(index); }`);
    },
  });
}

function branchesOf(node: SyntaxNode): Branch[] {
  if (isFunction(node)) return [branchAt(node.body, null)];
  switch (node.type) {
    case "IfStatement":
    case "ConditionalExpression":
      return [node.consequent, node.alternate].flatMap((arm) => (arm ? branchAt(arm, node.test) : []));
    case "LogicalExpression":
      return [branchAt(node.right, node.left)];
    case "ForStatement":
    case "WhileStatement":
      return [branchAt(node.body, node.test ?? null)];
    case "ForInStatement":
    case "ForOfStatement":
      return [branchAt(node.body, node.right)];
    case "SwitchCase":
      return [{ nodes: node.consequent, condition: node.test ?? null }, ...restsOf(node.consequent)];
    case "BlockStatement":
      return restsOf(node.body);
    default:
      return [];
  }
}

function branchAt(body: SyntaxNode, condition: SyntaxNode | null): Branch {
  return { nodes: body.type === "BlockStatement" ? body.body : [body], condition };
}

function restsOf(statements: readonly SyntaxNode[]): Branch[] {
  // A function declaration does not run where it stands.
  const executed = statements.filter(({ type }) => type !== "FunctionDeclaration");
  return executed.flatMap((statement, at) => {
    const condition = statement.type === "IfStatement" ? statement.test : null;
    return mayLeave(statement) ? { nodes: executed.slice(at + 1), condition } : [];
  });
}

function mayLeave(node: SyntaxNode): boolean {
  if (isFunction(node)) return false;
  return /^(Return|Break|Continue)Statement$/.test(node.type) || partsOf(node).some(mayLeave);
}

/** Whether a branch only throws, only returns `false`, or belongs to the option `explain` of a property. */
function isOfFailure(module: ParsedModule, first: SyntaxNode): boolean {
  if (first.type === "ThrowStatement" || ["false", "return false;"].includes(module.textOf(first)))
    return true;
  return module
    .ancestorsOf(first)
    .some((outer) => outer.type === "Property" && keyName(outer.key, outer.computed) === "explain");
}

/** `call` returns nothing. A statement gets only a prefix, because another rule may replace its end. */
function insertProbe(module: ParsedModule, node: SyntaxNode, call: string): void {
  if (!/(Statement|Declaration)$/.test(node.type))
    return module.edits.wrapOutermost(node, `(${call}, (`, "))");
  const isInList = ["BlockStatement", "SwitchCase"].includes(module.parentOf(node)!.type);
  const outermost = { start: node.start, end: module.text.length };
  module.edits.insertBefore(outermost, isInList ? `${call}; ` : `if (${call}); else `);
}
