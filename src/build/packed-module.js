/** Reads the imports and exports of a module that esbuild has written. Supports only the forms that esbuild uses. */
import { parse } from "acorn";
import { analyze } from "eslint-scope";

export class PackedModule {
  /** The nodes of `import()`. */
  lazyImports = [];
  /** The nodes of `import.meta`. */
  metas = [];
  /** The nodes of `recompiled(f)`. */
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
    this.imports = tree.body.filter(({ type }) => type === "ImportDeclaration");
    this.exportLists = tree.body.filter(({ type }) => type.startsWith("Export"));
    if (this.exportLists.some(({ declaration, source }) => declaration || source))
      throw new Error(`dist/${name} has an export that is no list of its own names; export each name singly`);
    const specifiers = this.exportLists.flatMap((list) => list.specifiers);
    /** The local name of each export. */
    this.exports = new Map(specifiers.map(({ exported, local }) => [exported.name, local.name]));
    this.#variables = analyze(tree, { ecmaVersion: 2024, sourceType: "module" }).acquire(tree, true).set;
    this.#collect(tree);
  }

  /** Returns the places that name a top-level variable, except in the lists of imports and exports. */
  usesOf(local) {
    return this.#variables
      .get(local)
      .references.map(({ identifier: { start, end } }) => ({
        start,
        end,
        isShorthand: this.#shorthands.has(start),
      }))
      .filter(({ start }) => !this.exportLists.some((list) => list.start <= start && start < list.end));
  }

  /** Whether the module assigns to a top-level variable outside its declaration. */
  assigns(local) {
    return this.#variables.get(local).references.some((use) => use.isWrite() && !use.init);
  }

  /** Returns the top-level names that a top-level function uses. */
  namesUsedBy(local) {
    const [{ type, node }] = this.#variables.get(local).defs;
    if (type !== "FunctionName") throw new Error(`dist/${this.name} does not declare the function ${local}`);
    const isInside = ({ identifier: { start } }) => node.start < start && start < node.end;
    return [...this.#variables.values()]
      .filter(({ references }) => references.some(isInside))
      .map(({ name }) => name);
  }

  #collect(node) {
    if (node.type === "CallExpression" && node.callee.name === "recompiled") this.recompileCalls.push(node);
    if (node.type === "ImportExpression") this.lazyImports.push(node);
    if (node.type === "MetaProperty" && node.meta.name === "import") this.metas.push(node);
    if (node.type === "Property" && node.shorthand) this.#shorthands.add(node.start);
    for (const field of Object.values(node))
      for (const child of Array.isArray(field) ? field : [field]) if (child?.type) this.#collect(child);
  }
}
