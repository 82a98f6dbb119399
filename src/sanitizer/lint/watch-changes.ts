/**
 * Makes a bundle report each change to a variable or object that may be older than the current evaluation. Syntax
 * cannot distinguish a memo in a closure from a local accumulator, so sanitizer/outer-changes.ts decides at run time.
 */

import { OUTER_CHANGES } from "../../spec/source-facts.ts";
import type { ChangeBy } from "../outer-changes.ts";
import { declareTemporary } from "./hooks.ts";
import { ALWAYS_IN_PLACE, readsSharedOneShot } from "./in-place.ts";
import { type ParsedModule, propertyName, type Variable } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import {
  type FunctionNode,
  innerOf,
  isFunction,
  lastOptionalLink,
  type NodeOf,
  rootOf,
  type SyntaxNode,
  targetsOf,
} from "./syntax.ts";

const HOOKS = `globalThis[globalThis.Symbol.for(${JSON.stringify(OUTER_CHANGES)})]`;
const FUNCTIONS = `function __created(object) { ${HOOKS}?.created(object); return object; }
function __entered(scope) { ${HOOKS}?.entered(scope, import.meta.url); return scope; }
function __changed(target, index, owner, how) { ${HOOKS}?.changed(import.meta.url, target, index, owner, how); return target; }
function __linked(object, base, name) { if (object == null && base != null) object[name]; return object; }`;

/** Mutating methods whose names also exist on states and immutable collections, where specs call them very often. */
const SHARED_METHODS = /^(set|add|delete|clear)$/;
const OTHER_METHODS = /^(push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin|next)$/;
/** Functions that mutate their first argument. */
const CHANGERS =
  /^(Object\.(assign|defineProperty)|Reflect\.(set|deleteProperty)|Atomics\.(add|sub|and|x?or|store|\w*[eE]xchange))$/;
/** A literal whose parent node has one of these types may be stored, so its creation is reported. */
const KEEPERS: ReadonlySet<string> = new Set([
  ...["VariableDeclarator", "AssignmentExpression", "PropertyDefinition", "Property", "ArrayExpression"],
  ...["ReturnStatement", "ArrowFunctionExpression"],
]);

export const watchChanges: Rule = (module) => {
  const { edits } = module;
  const scopeNames = new Map<FunctionNode, string>();
  let heldCount = 0;
  const created = (node: SyntaxNode): void => {
    if (module.isOwn(node) && (node.type === "NewExpression" || KEEPERS.has(module.parentOf(node)!.type)))
      edits.wrap(node, "(__created(", "))");
  };
  return {
    NewExpression: created,
    ArrayExpression: created,
    ObjectExpression: created,
    AssignmentExpression(node) {
      // Logical assignments assign only if they evaluate their right side.
      const at = ["??=", "||=", "&&="].includes(node.operator) ? node.right : node;
      for (const target of targetsOf(node.left)) watchWrite(target, at);
    },
    UpdateExpression: (node) => watchWrite(node.argument, node),
    UnaryExpression(node) {
      if (node.operator === "delete") watchWrite(node.argument, node);
    },
    CallExpression: watchCall,
    Identifier(node) {
      const report = readsSharedOneShot(module, node) && module.isOwn(node) ? reportOf(node, true) : null;
      if (report === null) return;
      module.expandShorthand(node);
      edits.wrap(node, "(__changed(", `, ${report}, "use"))`);
    },
    finish: () => edits.append(FUNCTIONS),
  };

  /** Instruments a write to `target`. The change is reported just before the expression `at` is evaluated. */
  function watchWrite(target: SyntaxNode, at: SyntaxNode): void {
    if (target.type === "ChainExpression" && isPath(target.expression)) watchWrite(target.expression, at);
    else if (target.type === "MemberExpression") watchObject(target.object, at, "write");
    else if (target.type === "Identifier" && module.isCaptured(target)) {
      const report = reportOf(target, true);
      if (report !== null) edits.wrap(at, `(__changed(null, ${report}, "write"), `, ")");
    }
  }

  function watchCall(node: NodeOf<"CallExpression">): void {
    const { callee, arguments: given } = node;
    if (callee.type !== "MemberExpression") return;
    const name = propertyName(callee) ?? "";
    const at = wrappable(module, node);
    if (CHANGERS.test(`${module.globalNameOf(callee.object)}.${name}`)) {
      if (given[0] !== undefined && isPath(given[0])) watchObject(given[0], at, "write");
      return;
    }
    const isRare = OTHER_METHODS.test(name) || ALWAYS_IN_PLACE.test(name);
    if (!isRare && !SHARED_METHODS.test(name)) return;
    const root = rootOf(callee.object);
    const isOuter = root.type === "ThisExpression" || module.isCaptured(root);
    if (isPath(callee.object)) {
      if (isOuter || isRare || module.parentOf(at)!.type === "ExpressionStatement")
        watchObject(callee.object, at, "call");
    } else if (isOuter && at === node && module.variableOf(root)?.defs[0]?.type !== "Parameter")
      watchObject(callee.object, at, "call");
  }

  function watchObject(object: SyntaxNode, at: SyntaxNode, how: ChangeBy): void {
    const root = rootOf(object);
    // The root variable owns the object only in a plain path such as `a.b`. In `a.f().b`, the object may be new.
    const report = root.type === "Super" ? null : reportOf(root, isPath(object));
    if (report === null) return;
    const rest = `${report}, "${how}")`;
    const member = module.parentOf(object)!;
    const optional = isPath(object) ? lastOptionalLink(object) : null;
    if (object.type === "Identifier" || object.type === "ThisExpression")
      // Pass a second read of the variable to the hook; a variable has no getter, so this is safe. Wrapping the
      // original read in the hook would hide the variable's name in error messages.
      edits.wrap(at, `(__changed(${module.textOf(object)}, ${rest}, `, ")");
    else if (at.start >= object.end)
      // A logical assignment: the change is reported only if its right side is evaluated.
      edits.wrap(at, `(__changed(${hold(object)}, ${rest}, `, ")");
    else if (optional !== null && member.type === "MemberExpression" && !member.optional) {
      // In `a?.b.c`, wrapping `a?.b` in a call ends the optional chain, so `.c` becomes `?.c`. But the original throws
      // a TypeError if `a` exists and `a.b` is nullish. `__linked` throws that error.
      const link = `${hold(innerOf(optional)!)}, ${JSON.stringify(propertyName(member))})`;
      edits.wrap(object, "__linked(__changed(", `, ${rest}, ${link}${member.computed ? "?." : "?"}`);
    } else edits.wrap(object, "(__changed((", `), ${rest})`);
  }

  /** Saves the value of an expression in a new variable when it is evaluated. Returns the variable's name. */
  function hold(node: SyntaxNode): string {
    const name = `__held${heldCount++}`;
    edits.wrap(node, `(${name} = (`, "))");
    declareTemporary(module, name);
    return name;
  }

  /** Returns the code for the `index, owner` arguments of `__changed`; null if changes to `root` are not watched. */
  function reportOf(root: SyntaxNode, isOwned: boolean): string | null {
    const variable = module.variableOf(root);
    const isCaptured = isOwned && module.isCaptured(root);
    const scope = variable?.scope.variableScope.block as SyntaxNode | undefined;
    const isModule = scope === undefined || scope.type === "Program";
    const declared = (variable?.identifiers[0] as SyntaxNode | undefined) ?? root;
    if (!module.isOwn(root)) {
      const owner = isCaptured && !isModule && module.fileOf(root) !== null ? scopeOf(variable!, root) : null;
      const name = scope?.type === "FunctionDeclaration" ? scope.id!.name : "A function";
      return owner === null ? null : `${indexOf(declared, name, "package")}, ${owner}`;
    }
    const self = isOwned && root.type === "ThisExpression" ? "this" : null;
    const owner = !isCaptured ? self : isModule ? "true" : scopeOf(variable!, root);
    const parent = module.parentOf(root)!;
    const name =
      root.type === "Identifier"
        ? root.name
        : self !== null && isPath(parent)
          ? module.textOf(parent)
          : "An object";
    return `${indexOf(declared, name, variable !== null && isModule ? "module" : "closure")}, ${owner}`;
  }

  function indexOf(node: SyntaxNode, name: string, kind: "module" | "closure" | "package"): number {
    const { watched } = module.found;
    const known = watched.findIndex((one) => one.node === node);
    return known === -1 ? watched.push({ node, name, kind }) - 1 : known;
  }

  /** Makes the function that declares `variable` create a marker object per call. Returns its name, or null. */
  function scopeOf(variable: Variable, use: SyntaxNode): string | null {
    const owner = variable.scope.variableScope.block as SyntaxNode;
    // A parameter's default value cannot see the marker, because the marker is declared in the function body.
    if (!isFunction(owner) || use.start < owner.body.start) return null;
    const { body } = owner;
    if (body.type !== "BlockStatement" && owner.async) return null;
    let name = scopeNames.get(owner);
    if (name !== undefined) return name;
    name = `__scope${scopeNames.size}`;
    scopeNames.set(owner, name);
    const made = module.isOwn(owner) ? "__created({})" : "__entered({})";
    if (body.type === "BlockStatement")
      edits.insertAfter({ start: body.start, end: body.start + 1 }, `const ${name} = ${made};`);
    else edits.wrapOutermost(body, `((${name}) => (`, `))(${made})`);
    return name;
  }
};

/**
 * Returns the nearest expression around a call that can safely be wrapped in a comma expression. Wrapping part of an
 * optional chain would break its short circuit. Wrapping a whole chain would break a `delete` or a call on it.
 */
function wrappable(module: ParsedModule, call: SyntaxNode): SyntaxNode {
  let last = call;
  while (innerOf(module.parentOf(last)!) === last) last = module.parentOf(last)!;
  const chain = module.parentOf(last)!;
  if (chain.type !== "ChainExpression") return call;
  const user = module.parentOf(chain)!;
  if (user.type === "UnaryExpression" && user.operator === "delete") return user;
  return user.type === "CallExpression" && user.callee === chain ? wrappable(module, user) : chain;
}

/** Whether an expression only reads a variable and its members, as `this.seen[i]` does. */
function isPath(node: SyntaxNode): boolean {
  if (node.type !== "MemberExpression") return node.type === "Identifier" || node.type === "ThisExpression";
  return ["Identifier", "PrivateIdentifier", "Literal"].includes(node.property.type) && isPath(node.object);
}
