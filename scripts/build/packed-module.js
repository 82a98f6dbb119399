/** Reads the imports and exports of a module that esbuild has written. Supports only the forms that esbuild uses. */
import { parse } from "acorn";
import { analyze } from "eslint-scope";

/**
 * Returns a name or a module's specifier, which the source may write as a string.
 * @param {import("acorn").Identifier | import("acorn").Literal} node
 */
export function nameOf(node) {
  return node.type === "Identifier" ? node.name : String(node.value);
}

/**
 * eslint-scope returns acorn's own nodes, but its types omit their positions.
 * @param {object} node
 */
function rangeOf(node) {
  const { start, end } = /** @type {import("acorn").Node} */ (node);
  return { start, end };
}

export class PackedModule {
  /** @type {import("acorn").ImportExpression[]} The nodes of `import()`. */
  lazyImports = [];
  /** @type {import("acorn").MetaProperty[]} The nodes of `import.meta`. */
  metas = [];
  /** @type {import("acorn").CallExpression[]} The nodes of `recompiled(f)`. */
  recompileCalls = [];
  /** The positions of properties such as `{ name }`. */
  #shorthands = new Set();
  #variables;

  /**
   * @param {string} name the path relative to dist, with slashes
   * @param {string} text
   */
  constructor(name, text) {
    const tree = parse(text, { ecmaVersion: "latest", sourceType: "module", ranges: true });
    this.name = name;
    this.text = text;
    this.isChunk = name.startsWith("chunks/");
    this.imports = tree.body.filter((node) => node.type === "ImportDeclaration");
    this.exportLists = tree.body
      .filter(({ type }) => type.startsWith("Export"))
      .map((node) => {
        if (node.type === "ExportNamedDeclaration" && !node.declaration && !node.source) return node;
        throw new Error(
          `dist/${name} has an export that is no list of its own names; export each name singly`,
        );
      });
    const specifiers = this.exportLists.flatMap((list) => list.specifiers);
    /** The local name of each export. */
    this.exports = new Map(specifiers.map(({ exported, local }) => [nameOf(exported), nameOf(local)]));
    const program = /** @type {Parameters<typeof analyze>[0]} */ (tree);
    const scope = analyze(program, { ecmaVersion: 2024, sourceType: "module" }).acquire(program, true);
    if (scope === null) throw new Error(`eslint-scope finds no scope in dist/${name}`);
    this.#variables = scope.set;
    this.#collect(tree);
  }

  /**
   * Returns the places that name a top-level variable, except in the lists of imports and exports.
   * @param {string} local
   */
  usesOf(local) {
    return this.#variable(local)
      .references.map(({ identifier }) => rangeOf(identifier))
      .map(({ start, end }) => ({ start, end, isShorthand: this.#shorthands.has(start) }))
      .filter(({ start }) => !this.exportLists.some((list) => list.start <= start && start < list.end));
  }

  /**
   * Whether the module assigns to a top-level variable outside its declaration.
   * @param {string} local
   */
  assigns(local) {
    return this.#variable(local).references.some((use) => use.isWrite() && !use.init);
  }

  /**
   * Whether an export can change its value.
   * @param {string} exported
   */
  exportsVariable(exported) {
    const local = this.exports.get(exported);
    if (local === undefined) throw new Error(`dist/${this.name} does not export ${exported}`);
    return this.assigns(local);
  }

  /**
   * Returns the top-level names that a top-level function uses.
   * @param {string} local
   */
  namesUsedBy(local) {
    const [{ type, node }] = this.#variable(local).defs;
    if (type !== "FunctionName") throw new Error(`dist/${this.name} does not declare the function ${local}`);
    const body = rangeOf(node);
    /** @param {{ start: number }} use */
    const isInside = ({ start }) => body.start < start && start < body.end;
    return [...this.#variables.values()]
      .filter(({ references }) => references.some(({ identifier }) => isInside(rangeOf(identifier))))
      .map(({ name }) => name);
  }

  /** @param {string} local */
  #variable(local) {
    const variable = this.#variables.get(local);
    if (variable === undefined) throw new Error(`dist/${this.name} does not declare ${local}`);
    return variable;
  }

  /** @param {import("acorn").AnyNode} node */
  #collect(node) {
    if (
      node.type === "CallExpression" &&
      node.callee.type === "Identifier" &&
      node.callee.name === "recompiled"
    )
      this.recompileCalls.push(node);
    if (node.type === "ImportExpression") this.lazyImports.push(node);
    if (node.type === "MetaProperty" && node.meta.name === "import") this.metas.push(node);
    if (node.type === "Property" && node.shorthand) this.#shorthands.add(node.start);
    for (const field of Object.values(node))
      for (const child of Array.isArray(field) ? field : [field]) if (child?.type) this.#collect(child);
  }
}
