/**
 * JavaScript converts an ordered id to its number for `+` and `<`, but to its name for a template and for an array's
 * `sort()`. This rule passes the places where the two could be mixed up to sanitizer/runtime/id-texts.ts.
 */
import { RUNTIME, wrapObjectOf } from "./hooks.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import { type NodeOf, PRIMITIVE, type SyntaxNode } from "./syntax.ts";

/** A value that `+` joins to a string literal. */
interface Joined {
  readonly operand: SyntaxNode;
  readonly text: string;
}

export const idTexts: Rule = (module) => {
  const joins: Joined[] = [];
  /** The texts next to which the spec may put an id's name, and all its string literals. */
  const besideNames = new Set<string>();
  const literals = new Set<string>();
  return {
    CallExpression(call) {
      const isSort = ["sort", "toSorted"].includes(propertyName(call.callee) ?? "");
      if (isSort && call.arguments.length === 0 && module.isOwn(call)) wrapSort(module, call);
    },
    Literal(node) {
      if (typeof node.value === "string" && module.isOwn(node)) literals.add(node.value);
    },
    TemplateLiteral(node) {
      if (!module.isOwn(node) || isMessage(module, node)) return;
      for (const [at, part] of node.expressions.entries())
        if (propertyName(part) !== "number" && !PRIMITIVE.test(part.type))
          besideNames.add(node.quasis[at].value.cooked || (node.quasis[at + 1].value.cooked ?? ""));
    },
    BinaryExpression(node) {
      const join = joinedBy(node);
      if (join === null || !module.isOwn(node) || isMessage(module, node)) return;
      if (isName(module, join.operand)) besideNames.add(join.text);
      else joins.push(join);
    },
    finish() {
      for (const { operand, text } of joins) {
        const rests = [...literals]
          .filter((one) => one.startsWith(text))
          .map((one) => one.slice(text.length));
        const names = besideNames.has(text) ? null : rests.flatMap((rest) => rest.match(/^\w+/) ?? []);
        if (names === null || names.length > 0)
          module.edits.wrapOutermost(operand, `${RUNTIME}.joined((`, `), ${JSON.stringify(names)})`);
      }
    },
  };
};

function wrapSort(module: ParsedModule, call: SyntaxNode): void {
  const parent = module.parentOf(call)!;
  if (parent.type === "MemberExpression" && parent.object === call) wrapObjectOf(module, parent, "sorted");
  else module.edits.wrap(call, `${RUNTIME}.sorted(`, ")");
}

/** Matches `"text" + x`, `... + "text" + x` and `x + "text"`. */
function joinedBy({ operator, left, right }: NodeOf<"BinaryExpression">): Joined | null {
  if (operator !== "+") return null;
  const before = left.type === "BinaryExpression" && left.operator === "+" ? left.right : left;
  const [literal, operand] = before.type === "Literal" ? [before, right] : [right, left];
  if (literal.type !== "Literal" || typeof literal.value !== "string") return null;
  return PRIMITIVE.test(operand.type) ? null : { operand, text: literal.value };
}

/** Matches `x.name`, `x.toString()` and `String(x)`. */
function isName(module: ParsedModule, node: SyntaxNode): boolean {
  if (node.type !== "CallExpression") return propertyName(node) === "name";
  return propertyName(node.callee) === "toString" || module.globalNameOf(node.callee) === "String";
}

/** Whether a text is only for people: it is printed, thrown, or the message of an assertion. */
function isMessage(module: ParsedModule, text: SyntaxNode): boolean {
  const parent = module.parentOf(text)!;
  if (parent.type === "BinaryExpression" && parent.operator === "+") return isMessage(module, parent);
  return "callee" in parent && /^(console\.\w+|assert\d*|\w*Error)$/.test(module.textOf(parent.callee));
}
