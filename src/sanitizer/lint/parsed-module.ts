/** The syntax tree of a bundle, shared by all rules, with the scopes, parents and source files of its nodes. */
import { type AnalyzeOptions, analyze, type Reference, type Variable } from "eslint-scope";
import { Edits, type TextSpan } from "./edits.ts";
import { LintFindings } from "./findings.ts";
import { type Comment, type NodeOf, parseJavaScript, partsOf, type SyntaxNode } from "./syntax.ts";

export type { Variable };

export interface SourceFile {
  /** The name in the comment that esbuild writes above the code of the file. */
  readonly name: string;
  /** The absolute path. Null for a module that the loader generates, such as the stub for `dscheck`. */
  readonly path: string | null;
  /** Whether the file belongs to the spec and not to a package. */
  readonly isOwn: boolean;
  /** Set for a spec that ships with dscheck. In a clone of dscheck, such a file is also `isOwn`. */
  readonly isPackaged?: true;
}

/** A finding that stops a spec from loading. */
export interface LintMistake {
  readonly message: string;
  /** The offset in the original text. */
  readonly at: number;
}

/** acorn and eslint-scope both use ESTree, but each declares its own types for it. */
type ScopeNode = Parameters<typeof analyze>[0];

const SCOPES: AnalyzeOptions = {
  ecmaVersion: 2026,
  sourceType: "module",
  fallback: "iteration",
  // A module is strict, so eval() cannot declare a variable outside of itself.
  ignoreEval: true,
};

export class ParsedModule {
  /** The module as esbuild printed it. All offsets refer to this text. */
  readonly text: string;
  readonly program: NodeOf<"Program">;
  /** All nodes, in pre-order. */
  readonly nodes: SyntaxNode[] = [];
  readonly comments: Comment[] = [];
  readonly edits: Edits;
  readonly mistakes: LintMistake[] = [];
  readonly found = new LintFindings();
  /** Where the code of each source file begins. */
  readonly files: readonly { readonly start: number; readonly file: SourceFile }[];
  readonly #parents = new Map<SyntaxNode, SyntaxNode | null>();
  readonly #references = new Map<object, Reference>();
  readonly #declared = new Map<object, Variable>();
  readonly #expanded = new Set<SyntaxNode>();

  /** Throws acorn's SyntaxError for code that Node.js would refuse too. */
  constructor(text: string, files: readonly SourceFile[]) {
    this.text = text;
    this.edits = new Edits(text);
    this.program = parseJavaScript(text, this.comments);
    this.#add(this.program, null);
    for (const scope of analyze(this.program as ScopeNode, SCOPES).scopes) {
      for (const reference of scope.references) this.#references.set(reference.identifier, reference);
      for (const variable of scope.variables)
        for (const identifier of variable.identifiers)
          if (!this.#declared.has(identifier)) this.#declared.set(identifier, variable);
    }
    const named = new Map(files.map((file) => [` ${file.name}`, file]));
    this.files = this.comments
      // A file's marker comment starts a line. Comments that esbuild keeps from the source are inside statements.
      .filter(({ value, start }) => named.has(value) && text[start - 1] === "\n")
      .map(({ value, start }) => ({ start, file: named.get(value)! }));
  }

  #add(node: SyntaxNode, parent: SyntaxNode | null): void {
    // In `import { a }`, the imported name and the local name are the same node.
    if (this.#parents.has(node)) return;
    this.#parents.set(node, parent);
    this.nodes.push(node);
    if (node.type !== "Identifier") for (const part of partsOf(node)) this.#add(part, node);
  }

  /** Returns null for the program. */
  parentOf(node: SyntaxNode): SyntaxNode | null {
    return this.#parents.get(node) ?? null;
  }

  /** Returns the nodes around a node, from its parent to the program. */
  ancestorsOf(node: SyntaxNode): SyntaxNode[] {
    const parent = this.parentOf(node);
    return parent === null ? [] : [parent, ...this.ancestorsOf(parent)];
  }

  textOf({ start, end }: TextSpan): string {
    return this.text.slice(start, end);
  }

  /** Returns the file that a node comes from; null for the helpers that esbuild puts first. */
  fileOf({ start }: TextSpan): SourceFile | null {
    return this.files.findLast((file) => file.start <= start)?.file ?? null;
  }

  /** Whether a node is in the spec's own code, and not in a package or in a helper of esbuild. */
  isOwn(node: TextSpan): boolean {
    return this.fileOf(node)?.isOwn ?? false;
  }

  /** Returns the variable that an identifier uses or declares; null for globals and for other nodes. */
  variableOf(node: SyntaxNode): Variable | null {
    return this.#references.get(node)?.resolved ?? this.#declared.get(node) ?? null;
  }

  /** Returns the identifiers that read the variable which `target` declares; null for a pattern. */
  readsOf(target: SyntaxNode): SyntaxNode[] | null {
    const references = this.variableOf(target)?.references;
    return (
      references?.filter((one) => one.isRead()).map(({ identifier }) => identifier as SyntaxNode) ?? null
    );
  }

  /** Returns the initializer of the variable, or the function, that an identifier names; null if there is none. */
  declaredValueOf(node: SyntaxNode): SyntaxNode | null {
    const declared = this.variableOf(node)?.defs[0];
    if (declared?.type === "Variable") return (declared.node.init as SyntaxNode | null) ?? null;
    return declared?.type === "FunctionName" ? (declared.node as SyntaxNode) : null;
  }

  /** Whether an identifier uses a variable that is declared outside of the innermost function. */
  isCaptured(node: SyntaxNode): boolean {
    const reference = this.#references.get(node);
    return (
      reference !== undefined && reference.from.variableScope !== reference.resolved?.scope.variableScope
    );
  }

  /** Returns "Set" for the global `Set` and for `globalThis.Set`, and so on; null for everything else. */
  globalNameOf(node: SyntaxNode): string | null {
    if (node.type === "Identifier") return this.#references.get(node)?.resolved === null ? node.name : null;
    if (node.type !== "MemberExpression") return null;
    const object = this.globalNameOf(node.object);
    return object === "globalThis" || object === "global" ? propertyName(node) : null;
  }

  /** Returns the module and the name (possibly "default" or "*") that an identifier imports, or null. */
  importOf(node: SyntaxNode): { readonly from: string; readonly name: string } | null {
    const definition = this.variableOf(node)?.defs[0];
    if (definition?.type !== "ImportBinding") return null;
    const specifier = definition.node as SyntaxNode;
    const from = String(definition.parent.source.value);
    if (specifier.type === "ImportSpecifier") return { from, name: keyName(specifier.imported, false)! };
    return { from, name: specifier.type === "ImportDefaultSpecifier" ? "default" : "*" };
  }

  /** If `node` is the `a` of `{ a }`, writes `a: ` before it, so that any number of rules can then edit it. */
  expandShorthand(node: SyntaxNode): void {
    const parent = this.parentOf(node)!;
    if (parent.type !== "Property" || !parent.shorthand || this.#expanded.has(parent)) return;
    this.#expanded.add(parent);
    this.edits.insertBefore({ start: node.start, end: node.end + 1 }, `${this.textOf(node)}: `);
  }

  /** Refuses the spec. Of several mistakes, the first in the text is reported. */
  refuse({ start }: TextSpan, message: string): void {
    this.mistakes.push({ at: start, message });
  }
}

/** Returns "b" for `a.b` and `a["b"]`. Null if the name is computed or the node is not a member expression. */
export function propertyName(node: SyntaxNode): string | null {
  return node.type === "MemberExpression" ? keyName(node.property, node.computed) : null;
}

/** Returns the name that the key of a property or member stands for; null if it is computed. */
export function keyName(key: SyntaxNode, isComputed: boolean): string | null {
  if (key.type === "Literal") return String(key.value);
  if (key.type === "TemplateLiteral" && key.expressions.length === 0)
    return key.quasis[0].value.cooked ?? null;
  if (key.type === "PrivateIdentifier") return `#${key.name}`;
  return key.type === "Identifier" && !isComputed ? key.name : null;
}
