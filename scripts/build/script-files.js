/**
 * Decides which modules become scripts, and which of them share a file. esbuild makes a chunk for each set of importers,
 * so a thread needs about 150, and most are tiny. Opening them and their cached bytecode would take longer than running them.
 *
 * The chunks that the same rows of roots import share a file, so a row still reads only the code that it imports. A chunk
 * runs only when it is imported, so the files change no behaviour.
 */
import { posix } from "node:path";

/** @typedef {import("./packed-module.js").PackedModule} PackedModule */

export class ScriptFiles {
  #modules;
  /** @type {Map<PackedModule, string>} */
  #fileNames = new Map();

  /**
   * @param {ReadonlyMap<string, PackedModule>} modules all modules, by their paths relative to dist
   * @param {readonly (readonly string[])[]} roots the paths of the modules that most checks load, in rows that are loaded
   *   together. An entry point among them becomes a script too.
   */
  constructor(modules, roots) {
    this.#modules = modules;
    const reached = roots.map((row) => this.importedBy(row.map((name) => this.#moduleNamed(name))));
    for (const module of modules.values()) {
      const importers = [...roots.keys()].filter((at) => reached[at].has(module));
      if (importers.length > 0) this.#fileNames.set(module, `shared-${importers.join("-")}.js`);
      else if (module.isChunk) this.#fileNames.set(module, posix.basename(module.name));
    }
  }

  /**
   * Returns the name of a script's file in dist/chunks; undefined if the module stays an ES module.
   * @param {PackedModule} module
   */
  fileOf(module) {
    return this.#fileNames.get(module);
  }

  /** Returns the scripts of each file. */
  byFile() {
    return Map.groupBy(this.#fileNames.keys(), (module) => this.fileOf(module));
  }

  /**
   * Returns the module that a specifier in `module` names; null for a package or a built-in module.
   * @param {string} specifier
   * @param {PackedModule} module
   */
  moduleAt(specifier, module) {
    if (!specifier.startsWith(".")) return null;
    return this.#moduleNamed(posix.join(posix.dirname(module.name), specifier));
  }

  /**
   * Returns some modules and all that they import statically, directly or not.
   * @param {readonly PackedModule[]} first
   */
  importedBy(first) {
    const reached = new Set(first);
    for (const module of reached)
      for (const { specifier } of module.imports) reached.add(this.moduleAt(specifier, module) ?? module);
    return reached;
  }

  /** @param {string} name */
  #moduleNamed(name) {
    const module = this.#modules.get(name);
    if (module === undefined) throw new Error(`dist/${name} is imported, but not packed`);
    return module;
  }
}
