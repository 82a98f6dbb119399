/** Recognizes changes of JavaScript's own objects that cannot be the copying methods of Immutable.js or of a state. */
import { isWritten } from "./hooks.ts";
import { type ParsedModule, propertyName } from "./parsed-module.ts";
import { isFunction, type SyntaxNode } from "./syntax.ts";

/** The methods of Map, WeakMap, Uint8Array, DataView and Storage that change their object under a name of their own. */
export const ALWAYS_IN_PLACE: RegExp =
  /^(getOrInsert(Computed)?|setFrom(Base64|Hex)|set(Big)?(Int|Uint|Float)\d+|(set|remove)Item)$/;

const MAKES_ITERATOR = /^(values|keys|entries|matchAll)$/;
const LAZY_HELPERS = /^(map|filter|take|drop|flatMap)$/;

/**
 * Whether a node reads an iterator or a DisposableStack from a variable outside the innermost function. Nearly every use
 * changes such an object: after one call of `all.every(test)`, the iterator is empty, and each later call gives true.
 */
export function readsSharedOneShot(module: ParsedModule, node: SyntaxNode): boolean {
  return module.isCaptured(node) && isOneShot(module, node) && !isWritten(module, node);
}

/** `followed` lists the initializers that led here, because declarations may refer to each other. */
function isOneShot(module: ParsedModule, made: SyntaxNode, followed: readonly SyntaxNode[] = []): boolean {
  if (made.type === "Identifier") {
    const declared = module.variableOf(made)?.defs[0];
    // In `const [first] = map.keys()`, the variable holds an item.
    if (declared?.type !== "Variable" || declared.node.id.type !== "Identifier") return false;
    const value = module.declaredValueOf(made);
    return value !== null && !followed.includes(value) && isOneShot(module, value, [...followed, value]);
  }
  if (made.type === "NewExpression") return module.globalNameOf(made.callee) === "DisposableStack";
  if (made.type !== "CallExpression") return false;
  const { callee } = made;
  if (callee.type !== "MemberExpression") {
    const called = module.declaredValueOf(callee) ?? callee;
    return isFunction(called) && called.generator;
  }
  const owner = module.globalNameOf(callee.object);
  if (owner !== null) return owner === "Iterator";
  const method = propertyName(callee) ?? "";
  return (
    MAKES_ITERATOR.test(method) || (LAZY_HELPERS.test(method) && isOneShot(module, callee.object, followed))
  );
}
