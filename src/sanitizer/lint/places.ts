/**
 * Gives each module of a bundle the place of its source file, as Node.js does. Otherwise `import.meta`, `__dirname` and a
 * computed import would lead into the temporary directory of the bundle.
 *
 * The paths are only in the edits. Hashes use the text without edits, so a project can move with its checkpoints.
 */
import { RUNTIME } from "./hooks.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { SyntaxNode } from "./syntax.ts";

const OF_META: ReadonlySet<string> = new Set(["url", "dirname", "filename", "resolve"]);

export const places: Rule = (module) => {
  const { placed, computedImports } = module.found;
  /** Returns the code for the place of a node's file; null in the code that the bundler adds. */
  const placeOf = (node: SyntaxNode): string | null => {
    const path = module.fileOf(node)?.path ?? null;
    if (path === null) return null;
    placed.add(path);
    // After `new`, a call needs parentheses.
    return `(${RUNTIME}.placeOf(${JSON.stringify(path)}))`;
  };
  const replace = (node: SyntaxNode, member: string): void => {
    const place = placeOf(node);
    if (place === null) return;
    module.expandShorthand(node);
    module.edits.replace(node, `${place}.${member}`);
  };
  return {
    MetaProperty(node) {
      // Other tools define further members, such as `import.meta.vitest`.
      const member = propertyName(module.parentOf(node)!);
      if (node.meta.name === "import" && (member === null || OF_META.has(member))) replace(node, "meta");
    },
    Identifier(node) {
      const global = module.globalNameOf(node);
      if (global === "__dirname") replace(node, "dirname");
      if (global === "__filename") replace(node, "filename");
      if (!isRequire(module, node) || !needsPlace(module, node)) return;
      replace(node, "require");
      if (module.isOwn(node)) computedImports.add(module.fileOf(node)!.path!);
    },
    ImportExpression({ source }) {
      const place = keyName(source, true) === null ? placeOf(source) : null;
      if (place !== null) module.edits.wrapOutermost(source, `${place}.imported((`, "))");
    },
  };
};

/** esbuild puts its helper `__require` in the place of each `require` that it cannot follow. */
function isRequire(module: ParsedModule, node: SyntaxNode): boolean {
  if (node.type !== "Identifier" || !/^__require\d*$/.test(node.name)) return false;
  const helper = module.declaredValueOf(node);
  return helper !== null && module.fileOf(helper) === null;
}

/** A literal name that esbuild has left is a module of Node.js, or a missing optional one. Neither depends on the place. */
function needsPlace(module: ParsedModule, require: SyntaxNode): boolean {
  const parent = module.parentOf(require)!;
  if (parent.type === "UnaryExpression" || propertyName(parent) === "main") return false;
  if (parent.type !== "CallExpression" || parent.callee !== require) return true;
  return parent.arguments.some((name) => keyName(name, true) === null);
}
