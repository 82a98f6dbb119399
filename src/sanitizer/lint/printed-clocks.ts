/**
 * Finds calls of clocks and random generators whose value is only printed, and exempts them from the guard in
 * sanitizer/patches/clocks.ts. The analysis follows a value through arithmetic, formatting, variables and parameters. Any
 * other use may affect a result. So may a write through such a variable, unless it holds its own object literal.
 *
 * The syntax does not show which code a method, getter or iterator runs, nor what throws. So two rules are tested at run
 * time: code that the value controls may use only plain data, and a `try` block that uses the value may not catch
 * one of JavaScript's own errors.
 */

import { type CallSyntax, ClockFlow, isClock } from "./clock-flow.ts";
import { RUNTIME } from "./hooks.ts";
import type { Rule } from "./rule.ts";
import { hasPart, type SyntaxNode } from "./syntax.ts";

const JUMPS = ["ReturnStatement", "BreakStatement", "ContinueStatement"];

export const printedClocks: Rule = (module) => {
  const tested = new Set<SyntaxNode>();
  const counted = new Set<SyntaxNode>();
  let isAnyPrinted = false;
  const visit = (call: CallSyntax): void => {
    if (!isClock(module, call)) return;
    const flow = new ClockFlow(module);
    if (!flow.isOnlyPrinted(call)) return;
    const { data, followed } = flow;
    module.edits.wrap(call, `${RUNTIME}.printed(() => `, ")");
    isAnyPrinted = true;
    for (const node of data) tested.add(node);
    for (const one of [...followed].flatMap(({ references }) => references.filter((use) => use.isRead())))
      counted.add(
        one.isReadOnly() ? (one.identifier as SyntaxNode) : module.parentOf(one.identifier as SyntaxNode)!,
      );
  };
  const finish = (): void => {
    for (const node of new Set([...tested, ...counted])) {
      const count = counted.has(node) ? `${RUNTIME}.prints.count++, ` : "";
      const [open, close] = tested.has(node)
        ? [`${RUNTIME}.plainData((`, `), ${module.isOwn(node)})`]
        : ["", ""];
      module.expandShorthand(node);
      module.edits.wrapOutermost(node, `(${count}${open}`, `${close})`);
    }
    for (const node of isAnyPrinted ? module.nodes : []) {
      if (node.type !== "TryStatement") continue;
      const begin = `{ const __since = ${RUNTIME}.prints.count; try `;
      const rethrow = ` catch (error) { throw ${RUNTIME}.catchable(error, __since); } }`;
      // A `finally` that jumps also drops an error.
      const jumps = node.finalizer && hasPart(node.finalizer, ({ type }) => JUMPS.includes(type));
      for (const block of [(node.handler || jumps) && node.block, jumps && node.handler?.body])
        if (block) module.edits.wrapOutermost(block, begin, rethrow);
    }
  };
  return { CallExpression: visit, NewExpression: visit, finish };
};
