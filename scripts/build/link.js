/**
 * Turns the packed chunks into scripts, which load-chunk.js runs. The threads of one check load hundreds of chunks, and
 * Node.js takes much longer to load an ES module than to compile its text.
 *
 * A chunk becomes the body of a function that returns its exports. An entry point stays an ES module. In both, imports
 * become constants, which V8 can fold in the search loop; esbuild's CommonJS format would call a getter at each use.
 * So no module may export a variable that changes; test/scripts/build/exports.slow.test.ts checks that. A name from a
 * built-in module keeps the value that it had when the chunk was loaded, even after `syncBuiltinESMExports`.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import { compileFunction } from "node:vm";
import { PackedModule } from "./packed-module.js";
import { recompileEdits } from "./recompile.js";

/** @typedef {ReadonlyMap<string, PackedModule>} Modules all modules, by their paths relative to dist */
/** @typedef {{ start: number, end: number, replacement: string }} Edit */

const LOADER = "chunks/load-chunk.js";

const quoted = JSON.stringify;

/**
 * Returns the files to write, including the loader.
 * @param {ReadonlyMap<string, string>} packed the texts of esbuild's modules, by their paths relative to dist
 * @returns {Map<string, string>}
 */
export function link(packed) {
  const modules = new Map([...packed].map(([name, text]) => [name, new PackedModule(name, text)]));
  const loader = readFileSync(new URL("load-chunk.js", import.meta.url), "utf8");
  const linked = new Map([[LOADER, loader]]);
  for (const module of modules.values())
    linked.set(module.name, module.isChunk ? scriptOf(module, modules) : entryOf(module, modules));
  const build = createHash("sha256")
    .update(quoted([...linked].sort()))
    .digest("hex");
  return linked.set(LOADER, loader.replace("HASH OF THE BUILD", build));
}

/**
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function entryOf(module, modules) {
  const loader = `./${posix.relative(posix.dirname(module.name), LOADER)}`;
  const packages = packagesOf(module, modules).flatMap((specifier, at) => [
    `import * as $package${at} from ${quoted(specifier)};`,
    `$loader.packages.set(${quoted(specifier)}, $package${at});`,
  ]);
  return [`import * as $loader from ${quoted(loader)};`, ...packages, bodyOf(module, modules, [])].join("\n");
}

/**
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function scriptOf(module, modules) {
  const body = bodyOf(module, modules, [
    ...module.exportLists.map((list) => replacing(list, "")),
    ...module.metas.map((meta) => replacing(meta, "$meta")),
  ]);
  const members = module.exports.entries().map(([name, local]) => `${name}: ${local}`);
  const script = `"use strict";\n${body}\nreturn { ${[...members].join(", ")} };\n`;
  // Only an entry point may have a top-level `await`. In a chunk, it must fail the build, and not a later command.
  compileFunction(script, [], { filename: module.name });
  return script;
}

/**
 * Returns the module's text with `edits`, and with calls of the loader instead of its imports.
 * @param {PackedModule} module
 * @param {Modules} modules
 * @param {readonly Edit[]} edits
 */
function bodyOf(module, modules, edits) {
  const text = edited(module.text, [
    ...edits,
    ...module.imports.map((range) => replacing(range, "")),
    ...recompileEdits(module),
    ...module.lazyImports.flatMap((call) => lazyImportEdits(call, module, modules)),
  ]);
  return [...module.imports.map((one) => declarationOf(one, module, modules)), text].join("\n");
}

/**
 * Returns the declaration that replaces a static import, at the top of the module.
 * @param {import("./packed-module.js").Import} statement
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function declarationOf(statement, module, modules) {
  const { specifier, bindings } = statement;
  const namespace = `$import${module.imports.indexOf(statement)}`;
  const loading = `${namespace} = ${loadingOf(specifier, chunkAt(specifier, module, modules))}`;
  const constants = bindings.map(({ local, imported }) => {
    const isWhole = imported === "*" || (imported === "default" && isBuiltin(specifier));
    return `${local} = ${isWhole ? namespace : `${namespace}.${imported}`}`;
  });
  return `const ${[loading, ...constants].join(", ")};`;
}

/**
 * @param {string} specifier
 * @param {PackedModule | null} chunk
 */
function loadingOf(specifier, chunk) {
  if (chunk !== null) return `$loader.load(${quoted(posix.basename(chunk.name))})`;
  return `$loader.${isBuiltin(specifier) ? "builtIn" : "packages.get"}(${quoted(specifier)})`;
}

/**
 * @param {import("./packed-module.js").LazyImport} call
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function lazyImportEdits(call, module, modules) {
  const chunk = call.specifier === null ? null : chunkAt(call.specifier, module, modules);
  if (chunk !== null) {
    const name = quoted(posix.basename(chunk.name));
    return [replacing(call, `$loader.loadLazily(${name}, ${quoted(packagesOf(chunk, modules))})`)];
  }
  const keyword = { start: call.start, end: call.start + "import".length };
  return module.isChunk ? [replacing(keyword, "$loader.import")] : [];
}

/**
 * Returns the chunk that a specifier in `module` names; null for a package, a built-in module or an entry point.
 * @param {string} specifier
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function chunkAt(specifier, module, modules) {
  if (!specifier.startsWith(".")) return null;
  const target = modules.get(posix.join(posix.dirname(module.name), specifier));
  if (target === undefined) throw new Error(`dist/${module.name} imports ${specifier}, which is not packed`);
  return target.isChunk ? target : null;
}

/**
 * Returns the packages that a module imports statically, either itself or through chunks.
 * @param {PackedModule} first
 * @param {Modules} modules
 */
function packagesOf(first, modules) {
  const reached = new Set([first]);
  const packages = new Set();
  for (const module of reached)
    for (const { specifier } of module.imports) {
      const chunk = chunkAt(specifier, module, modules);
      if (chunk !== null) reached.add(chunk);
      else if (!isBuiltin(specifier)) packages.add(specifier);
    }
  return [...packages];
}

/**
 * @param {{ start: number, end: number }} range
 * @param {string} replacement
 * @returns {Edit}
 */
function replacing({ start, end }, replacement) {
  return { start, end, replacement };
}

/**
 * Applies edits that do not overlap.
 * @param {string} text
 * @param {readonly Edit[]} edits
 */
function edited(text, edits) {
  let result = "";
  let at = 0;
  for (const { start, end, replacement } of edits.toSorted((a, b) => a.start - b.start)) {
    result += text.slice(at, start) + replacement;
    at = end;
  }
  return result + text.slice(at);
}
