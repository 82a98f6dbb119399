/**
 * `log.push(1);` changes an array, but does nothing to a List. The syntax does not show which it is, so this rule appends
 * a call to each such statement, and an immutable value refuses that call (see spec/collections.ts).
 */
import { THROWN_AWAY } from "../../spec/thrown-away.ts";
import { propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";

/** Methods of immutable collections and records that return a changed copy. */
const CHANGES: ReadonlySet<string | null> = new Set([
  ...["set", "setIn", "update", "updateIn", "merge", "mergeIn", "mergeDeep", "mergeDeepIn"],
  ...["delete", "deleteIn", "remove", "removeIn", "push", "pop", "shift", "unshift", "insert"],
  ...["add", "union", "subtract", "intersect", "clear"],
]);

export const ignoredChanges: Rule = (module) => ({
  ExpressionStatement({ expression }) {
    const call = expression.type === "ChainExpression" ? expression.expression : expression;
    if (call.type !== "CallExpression" || call.callee.type !== "MemberExpression") return;
    const { object } = call.callee;
    if (!CHANGES.has(propertyName(call.callee)) || object.type === "Super" || !module.isOwn(call)) return;
    const isInside = ({ start, end }: { start: number; end: number }): boolean =>
      start >= object.start && end <= object.end;
    const lines = module.textOf(object).split("\n");
    // The copy must fit on one line, where a line comment or a template would mean something else.
    if (
      lines.length > 1 &&
      (module.comments.some((comment) => comment.type === "Line" && isInside(comment)) ||
        module.nodes.some((node) => node.type === "TemplateElement" && isInside(node)))
    )
      return;
    const copy = lines.map((line) => line.trimStart()).join(" ");
    module.edits.insertAfter(
      expression,
      `?.[globalThis.Symbol.for(${JSON.stringify(THROWN_AWAY)})]?.((${copy}))`,
    );
  },
});
