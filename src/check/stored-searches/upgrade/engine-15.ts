/**
 * The corrections of engine 15. Each restarts every search whose spec has its construct, however the spec uses it.
 * The loaded model reveals the forms that the code does not show; see search/checkpoint/corrected.ts.
 */
import { keyName, type ParsedModule } from "../../../sanitizer/lint/parsed-module.ts";
import { isFunction, type SyntaxNode } from "../../../sanitizer/lint/syntax.ts";
import type { Correction } from "./evidence.ts";
import { mayCompareIdSets } from "./id-set-flow.ts";

export const OF_SEEN_STUTTERING: Correction = {
  subject: "the stuttering steps that a property sees",
  affects: ({ module }) => names(module, ["sees"]),
};

export const OF_ENGINE_15: readonly Correction[] = [
  {
    // Engine 14 overlooked some of these comparisons when it decided to continue a search.
    subject: "comparisons of sets of ids",
    affects: ({ module, mayBeContinued = false }) => mayBeContinued && mayCompareIdSets(module),
  },
  { subject: "default values of a callback's parameters", affects: ({ module }) => hasDefault(module) },
  OF_SEEN_STUTTERING,
  {
    subject: "Raft's shortcuts with replaced rules",
    affects: ({ module }) =>
      imports(module, "specs/raft/reductions.ts") &&
      names(module, ["awaiting", "commitSent", "appended", "following"]),
  },
  {
    subject: "Zab's transactions and commits with replaced rules",
    affects: ({ module }) =>
      imports(module, "specs/zab/ensemble.ts") &&
      names(module, ["newEpoch", "promised", "restarted", "afterMessage", "declare", "declareEnsemble"]),
  },
  {
    subject: "ZooKeeper's early acknowledgements",
    affects: ({ module }) => imports(module, "specs/zookeeper/versions.ts"),
  },
];

/** Returns the nodes of the user's files, and of the packaged variants that reproduce published bugs. */
function variantNodes(module: ParsedModule): SyntaxNode[] {
  return module.nodes.filter((node) => module.isOwn(node) || module.fileOf(node)?.name.includes("/reports/"));
}

export function names(module: ParsedModule, wanted: readonly string[]): boolean {
  return variantNodes(module).some((node) => wanted.includes(keyName(node, false) ?? ""));
}

export function imports({ files }: ParsedModule, path: string): boolean {
  return files.some(({ file }) => file.name.endsWith(path));
}

/** Returns whether a function that may serve as a callback has a default for a parameter other than its first. */
export function hasDefault(module: ParsedModule): boolean {
  return variantNodes(module).some(
    (node) =>
      isFunction(node) &&
      node.params.slice(1).some(({ type }) => type === "AssignmentPattern") &&
      !isOnlyCalled(module, node),
  );
}

/** Returns whether a function has a name, and every use of that name is a call. */
function isOnlyCalled(module: ParsedModule, declared: SyntaxNode): boolean {
  const holder = declared.type === "FunctionDeclaration" ? declared : module.parentOf(declared);
  const isNamed = holder?.type === "FunctionDeclaration" || holder?.type === "VariableDeclarator";
  const variable = isNamed && holder.id?.type === "Identifier" ? module.variableOf(holder.id) : null;
  if (variable === null) return false;
  return variable.references.every(({ identifier, init }) => {
    const user = module.parentOf(identifier as SyntaxNode);
    return init === true || (user?.type === "CallExpression" && user.callee === identifier);
  });
}
