/** The top-level names of a packed module, and their uses. This parses the whole module, which is slow. */
import { parse } from "acorn";
import { analyze } from "eslint-scope";

export class TopLevel {
  #name;
  #variables;

  /** @param {import("./packed-module.js").PackedModule} module */
  constructor({ name, text }) {
    const tree = parse(text, { ecmaVersion: "latest", sourceType: "module", ranges: true });
    const program = /** @type {Parameters<typeof analyze>[0]} */ (tree);
    const scope = analyze(program, { ecmaVersion: 2026, sourceType: "module" }).acquire(program, true);
    if (scope === null) throw new Error(`eslint-scope finds no scope in dist/${name}`);
    this.#name = name;
    this.#variables = scope.set;
  }

  /**
   * Whether the module assigns to a variable outside its declaration.
   * @param {string} local
   */
  assigns(local) {
    return this.#variable(local).references.some((use) => use.isWrite() && !use.init);
  }

  /**
   * Returns the positions at which the module uses a name.
   * @param {string} local
   */
  usesOf(local) {
    return this.#variable(local).references.map(({ identifier }) => rangeOf(identifier).start);
  }

  /**
   * Returns the top-level names that a top-level function uses.
   * @param {string} local
   */
  namesUsedBy(local) {
    const [{ type, node }] = this.#variable(local).defs;
    if (type !== "FunctionName") throw new Error(`dist/${this.#name} does not declare the function ${local}`);
    const { start, end } = rangeOf(node);
    return [...this.#variables.keys()].filter((name) =>
      this.usesOf(name).some((at) => start < at && at < end),
    );
  }

  /** @param {string} local */
  #variable(local) {
    const variable = this.#variables.get(local);
    if (variable === undefined) throw new Error(`dist/${this.#name} does not declare ${local}`);
    return variable;
  }
}

/**
 * eslint-scope returns acorn's own nodes, but its types omit their positions.
 * @param {object} node
 */
function rangeOf(node) {
  const { start, end } = /** @type {import("acorn").Node} */ (node);
  return { start, end };
}
