/**
 * Turns the packed chunks into scripts, which load-chunk.js runs. The threads of one check load hundreds of chunks, and
 * Node.js takes much longer to load an ES module than to compile its text.
 *
 * A chunk becomes the body of a function that returns its exports. An entry point stays an ES module. In both, imports
 * become constants, which V8 can fold in the search loop; esbuild's CommonJS format would call a getter at each use.
 * Only an `export let` is read through a getter. A name from a built-in module keeps the value that it had when the
 * chunk was loaded, even after `syncBuiltinESMExports`.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import { compileFunction } from "node:vm";
import { nameOf, PackedModule } from "./packed-module.js";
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
  const members = [...module.exports].map(([name, local]) =>
    module.assigns(local) ? `get ${name}() { return ${local}; }` : `${name}: ${local}`,
  );
  const script = `"use strict";\n${body}\nreturn { ${members.join(", ")} };\n`;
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
  const imports = module.imports.map((node) => linkedImport(node, module, modules));
  const text = edited(module.text, [
    ...edits,
    ...imports.flatMap((one) => one.edits),
    ...recompileEdits(
      module,
      (name) => module.assigns(name) || imports.some(({ live }) => live.includes(name)),
    ),
    ...module.lazyImports.flatMap((node) => lazyImportEdits(node, module, modules)),
  ]);
  return [...imports.map(({ declaration }) => declaration), text].join("\n");
}

/**
 * Returns the declaration that replaces a static import at the top, the edits of the text, and the imported variables.
 * @param {import("acorn").ImportDeclaration} node
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function linkedImport(node, module, modules) {
  const specifier = nameOf(node.source);
  const chunk = chunkAt(specifier, module, modules);
  const namespace = `$import${module.imports.indexOf(node)}`;
  const constants = [`${namespace} = ${loadingOf(specifier, chunk)}`];
  const edits = [replacing(node, "")];
  const live = [];
  for (const binding of node.specifiers) {
    const { type, local } = binding;
    const name = type === "ImportSpecifier" ? nameOf(binding.imported) : "default";
    const isWhole = type === "ImportNamespaceSpecifier" || (name === "default" && isBuiltin(specifier));
    const value = isWhole ? namespace : `${namespace}.${name}`;
    if (!isWhole && chunk?.exportsVariable(name)) {
      edits.push(...liveUses(local.name, value, module));
      live.push(local.name);
    } else constants.push(`${local.name} = ${value}`);
  }
  return { declaration: `const ${constants.join(", ")};`, edits, live };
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
 * Returns the edits that make each use of an imported variable read its current value.
 * @param {string} local
 * @param {string} value
 * @param {PackedModule} module
 */
function liveUses(local, value, module) {
  if ([...module.exports.values()].includes(local))
    throw new Error(
      `dist/${module.name} re-exports the variable ${local}; export a function that returns it`,
    );
  return module.usesOf(local).map((use) => replacing(use, use.isShorthand ? `${local}: ${value}` : value));
}

/**
 * @param {import("acorn").ImportExpression} node
 * @param {PackedModule} module
 * @param {Modules} modules
 */
function lazyImportEdits(node, module, modules) {
  const chunk = node.source.type === "Literal" ? chunkAt(nameOf(node.source), module, modules) : null;
  if (chunk !== null) {
    const name = quoted(posix.basename(chunk.name));
    return [replacing(node, `$loader.loadLazily(${name}, ${quoted(packagesOf(chunk, modules))})`)];
  }
  const keyword = { start: node.start, end: node.start + "import".length };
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
    for (const { source } of module.imports) {
      const specifier = nameOf(source);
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
