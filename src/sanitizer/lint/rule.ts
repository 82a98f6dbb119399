/** A rule is a visitor of a bundle's syntax tree. All rules share one traversal. */

import type { ParsedModule } from "./parsed-module.ts";
import type { NodeOf, SyntaxNode } from "./syntax.ts";

/** A handler for each node type. A node is visited before its children; `finish` is called after the traversal. */
export type Visitor = { readonly [Type in SyntaxNode["type"]]?: (node: NodeOf<Type>) => void } & {
  readonly finish?: () => void;
};

/** A rule also visits the nodes of packages. `module.isOwn(node)` is true only for the spec's own nodes. */
export type Rule = (module: ParsedModule) => Visitor;

export function applyRules(module: ParsedModule, rules: readonly Rule[]): void {
  const byType = new Map<string, ((node: SyntaxNode) => void)[]>();
  const visitors = rules.map((rule) => rule(module));
  for (const [type, visit] of visitors.flatMap((visitor) => Object.entries(visitor)))
    byType.getOrInsert(type, []).push(visit as (node: SyntaxNode) => void);
  for (const node of module.nodes) {
    const visits = byType.get(node.type);
    if (visits !== undefined) for (const visit of visits) visit(node);
  }
  for (const { finish } of visitors) finish?.();
}
