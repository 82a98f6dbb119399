/** A rule is a visitor of a bundle's syntax tree. All rules share one walk. */
import type { ParsedModule } from "./parsed-module.ts";
import type { Node, NodeOf } from "./syntax.ts";

/** A function for each type of node. A node is visited before its parts; `finish` is called after the walk. */
export type Visitor = { readonly [Type in Node["type"]]?: (node: NodeOf<Type>) => void } & {
  readonly finish?: () => void;
};

/** A rule sees the nodes of packages too; `module.isOwn(node)` tells them apart. */
export type Rule = (module: ParsedModule) => Visitor;

export function applyRules(module: ParsedModule, rules: readonly Rule[]): void {
  const byType = new Map<string, ((node: Node) => void)[]>();
  const visitors = rules.map((rule) => rule(module));
  for (const [type, visit] of visitors.flatMap((visitor) => Object.entries(visitor)))
    byType.set(type, [...(byType.get(type) ?? []), visit as (node: Node) => void]);
  for (const node of module.nodes) {
    const visits = byType.get(node.type);
    if (visits !== undefined) for (const visit of visits) visit(node);
  }
  for (const { finish } of visitors) finish?.();
}
