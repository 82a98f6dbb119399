/** Collects the syntax nodes that the lint rules find, and converts them to data that is embedded in the bundle. */
import { type BundlePosition, type CallRange, FACTS, type SourceFacts } from "../../spec/source-facts.ts";
import type { NodeOf, SyntaxNode } from "./syntax.ts";

export class LintFindings {
  readonly optionalNames = new Set<string>();
  readonly optionalParameters = new Set<string>();
  readonly callsWithUndefined = new Set<NodeOf<"CallExpression">>();
  readonly words = new Map<string, SyntaxNode>();
  readonly slips: { kind: string; name: string; message: string; node: SyntaxNode }[] = [];
  readonly watched: { node: SyntaxNode; name: string; kind: SourceFacts["watched"][number][1] }[] = [];
  /** Paths of the spec's files that import by a computed name. */
  readonly computedImports = new Set<string>();
  /** Paths of the files that use their own place, such as `__dirname`. Files of packages are included. */
  readonly placed = new Set<string>();
  recordsCalls: SourceFacts["recordsCalls"] = "never";
  isSelfContained = true;

  /** Converts the findings to plain data. `pointOf` maps an original offset to a place in the edited text. */
  asFacts(pointOf: (offset: number) => BundlePosition, files: SourceFacts["files"]): SourceFacts {
    // A stack trace locates a call at the callee's last name or at the opening parenthesis.
    const rangeOf = ({ callee, optional }: NodeOf<"CallExpression">): CallRange => {
      const name = callee.type === "MemberExpression" && !callee.computed ? callee.property : callee;
      const [line, last] = pointOf(callee.end + (optional ? "?.".length : 0));
      return [line, name.type === "Identifier" ? pointOf(name.start)[1] : last, last];
    };
    return {
      optionalNames: [...this.optionalNames].sort(),
      optionalParameters: [...this.optionalParameters].sort(),
      callsWithUndefined: [...this.callsWithUndefined].map(rangeOf),
      words: [...this.words].map(([word, { start }]) => [word, pointOf(start)]),
      slips: this.slips.map(({ kind, name, message, node }) => [kind, name, message, pointOf(node.start)]),
      recordsCalls: this.recordsCalls,
      watched: this.watched.map(({ node, name, kind }) => [name, kind, pointOf(node.start)]),
      isSelfContained: this.isSelfContained,
      files,
    };
  }
}

/** A bundle begins with this statement. */
export const REGISTER_FACTS = "__registerFacts();";

/** Returns the declaration of the function that REGISTER_FACTS calls. */
export function registering(facts: SourceFacts): string {
  const all = `(globalThis[globalThis.Symbol.for(${JSON.stringify(FACTS)})] ??= new globalThis.Map())`;
  return `function __registerFacts() { ${all}.set(import.meta.url, ${JSON.stringify(facts)}); }`;
}
