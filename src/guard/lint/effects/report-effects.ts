/**
 * Makes a bundle report when it runs code that could see the order of ids without an order read (spec/values/effects.ts).
 * That is each side effect, and each construct that could hide one from side-effects.ts. A needless report costs only
 * audit time. Changes of JavaScript's own collections are reported by outer-changes.ts and runtime/tables.ts.
 */

import { RUNTIME } from "../hooks.ts";
import { keyName, type ParsedModule, propertyName } from "../parsed-module.ts";
import { isFunction, type Node } from "../syntax.ts";

const REPORT = `${RUNTIME}.noteEffect()`;

/** These members give a changing value, the position of an id, dscheck's internals, or code that the lint cannot read. */
const DOUBTFUL_MEMBERS: ReadonlySet<string> = new Set([
  ...["withMutations", "asMutable", "next", "random", "iterator", "hashCode", "hash"],
  ...["constructor", "prototype", "itemsOf", "listOf", "membersOf", "implementation"],
]);

/** The direct calls of these methods are watched, but `list.push.call(...)` is not. */
const ARRAY_CHANGERS = /^(push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin)$/;

const DOUBTFUL_GLOBALS = /^(eval|Function|RegExp|Date|DataView|process|performance|crypto|\w+\d\w*Array)$/;

/** The bundler leaves only dscheck and Immutable.js as file URLs. */
const HARMLESS_IMPORTS = /^(file:|(node:)?assert\b)/;

/** A function reports as soon as it is called. Code outside of all functions reports when the bundle loads. */
export function reportEffects(module: ParsedModule, effects: readonly Node[]): void {
  const { edits } = module;
  const doubtful = module.nodes.filter((node) => mayHideEffect(node, module) && module.isOwn(node));
  const bodies = new Set([...effects, ...doubtful].map((node) => bodyAround(node, module)));
  const hasPackage = module.files.some(({ file }) => file.path !== null && !file.isOwn);
  for (const body of hasPackage || bodies.has(null) ? [null] : bodies) {
    if (body === null) edits.append(`${REPORT};`);
    else if (body.type !== "BlockStatement") edits.wrapOutermost(body, `(${REPORT}, `, ")");
    else edits.insertAfter({ start: body.start, end: body.start + 1 }, `${REPORT};`);
  }
}

/** Returns the innermost function body that has begun before `node` runs. A parameter's default precedes its own. */
function bodyAround(node: Node, module: ParsedModule): Node | null {
  if (isFunction(node)) return node.body;
  const functions = module.ancestorsOf(node).filter(isFunction);
  return functions.find(({ body }) => body.start <= node.start)?.body ?? null;
}

function mayHideEffect(node: Node, module: ParsedModule): boolean {
  switch (node.type) {
    case "MemberExpression": {
      const parent = module.parentOf(node)!;
      return isDoubtful(propertyName(node), parent.type === "CallExpression" && parent.callee === node);
    }
    case "ObjectPattern":
      return node.properties.some(
        (one) => one.type === "Property" && isDoubtful(keyName(one.key, one.computed), false),
      );
    case "Identifier":
      return DOUBTFUL_GLOBALS.test(module.globalNameOf(node) ?? "") || module.importOf(node)?.name === "hash";
    // Such a pattern keeps the position of its last match.
    case "Literal":
      return /[gy]/.test(node.regex?.flags ?? "");
    case "ImportDeclaration":
      return !HARMLESS_IMPORTS.test(String(node.source.value));
    // A field's initializer is no function, but runs for each new object.
    case "PropertyDefinition":
      return node.value != null && !node.static;
    // A caught error ends a `some` or `map` early, even while the audit lets them visit all members.
    case "TryStatement":
    case "ImportExpression":
      return true;
    default:
      return false;
  }
}

function isDoubtful(member: string | null, isCalled: boolean): boolean {
  if (member === null) return false;
  return DOUBTFUL_MEMBERS.has(member) || member.startsWith("_") || (!isCalled && ARRAY_CHANGERS.test(member));
}
