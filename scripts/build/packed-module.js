/**
 * Reads the imports and exports of a module that esbuild has written. Supports only the forms that esbuild uses.
 * A lexer finds these statements, because parsing whole modules would take longer than the rest of the build.
 */
import { parse } from "acorn";
import { parse as lex } from "es-module-lexer";

/** @typedef {{ start: number, end: number }} Range */

/**
 * A static import. A binding of the whole namespace imports "*".
 * @typedef {Range & { specifier: string, bindings: { local: string, imported: string }[] }} Import
 */

/**
 * A call of `import()`. The specifier is null if it is computed.
 * @typedef {Range & { specifier: string | null }} LazyImport
 */

export class PackedModule {
  /** @type {Import[]} */
  imports = [];
  /** @type {LazyImport[]} */
  lazyImports = [];
  /** @type {Range[]} The places of `import.meta`. */
  metas = [];
  /** @type {Range[]} */
  exportLists = [];
  /** @type {Map<string, string>} The local name of each export. */
  exports = new Map();

  /**
   * @param {string} name the path relative to dist, with slashes
   * @param {string} text
   */
  constructor(name, text) {
    this.name = name;
    this.text = text;
    this.isChunk = name.startsWith("chunks/");
    const [imports, exports] = lex(text, name);
    for (const found of imports) this.#addImport(found);
    for (const start of new Set(exports.map(({ exportStart }) => exportStart))) this.#addExportList(start);
  }

  /** @param {import("es-module-lexer").Import} found */
  #addImport(found) {
    const range = { start: found.importStart, end: found.importEnd };
    if (found.type === "import-meta") {
      this.metas.push(range);
    } else if (found.type === "dynamic") {
      this.lazyImports.push({ ...range, specifier: found.glob ? null : (found.specifier ?? null) });
    } else {
      const node = this.#statementIn(range);
      if (node.type !== "ImportDeclaration") throw this.#unsupportedExport();
      this.imports.push({ ...range, specifier: found.specifier, bindings: node.specifiers.map(bindingOf) });
    }
  }

  /** @param {number} start */
  #addExportList(start) {
    if (!this.text.startsWith("export {", start)) throw this.#unsupportedExport();
    const range = { start, end: this.text.indexOf("}", start) + 1 };
    const { specifiers } = /** @type {import("acorn").ExportNamedDeclaration} */ (this.#statementIn(range));
    this.exportLists.push(range);
    for (const { exported, local } of specifiers) this.exports.set(nameOf(exported), nameOf(local));
  }

  /** @param {Range} range */
  #statementIn({ start, end }) {
    // In a module, acorn would refuse to export a name that is declared outside the range.
    const [node] = parse(this.text.slice(start, end), {
      ecmaVersion: "latest",
      allowImportExportEverywhere: true,
    }).body;
    return node;
  }

  #unsupportedExport() {
    return new Error(
      `dist/${this.name} has an export that is no list of its own names; export each name singly`,
    );
  }
}

/** @param {import("acorn").ImportDeclaration["specifiers"][number]} node */
function bindingOf(node) {
  const local = node.local.name;
  if (node.type === "ImportSpecifier") return { local, imported: nameOf(node.imported) };
  return { local, imported: node.type === "ImportDefaultSpecifier" ? "default" : "*" };
}

/**
 * Returns an imported or exported name, which the source may write as a string.
 * @param {import("acorn").Identifier | import("acorn").Literal} node
 */
function nameOf(node) {
  return node.type === "Identifier" ? node.name : String(node.value);
}
