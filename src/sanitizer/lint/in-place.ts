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
  return (
    module.isCaptured(node) && isOneShot(module, module.declaredValueOf(node)) && !isWritten(module, node)
  );
}

function isOneShot(module: ParsedModule, made: SyntaxNode | null): boolean {
  if (made?.type === "NewExpression") return module.globalNameOf(made.callee) === "DisposableStack";
  if (made?.type !== "CallExpression") return false;
  const { callee } = made;
  if (callee.type !== "MemberExpression") {
    const called = module.declaredValueOf(callee) ?? callee;
    return isFunction(called) && called.generator;
  }
  const owner = module.globalNameOf(callee.object);
  if (owner !== null) return owner === "Iterator";
  const method = propertyName(callee) ?? "";
  return MAKES_ITERATOR.test(method) || (LAZY_HELPERS.test(method) && isOneShot(module, callee.object));
}
