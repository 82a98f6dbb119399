/**
 * Turns the packed chunks into scripts, which load-chunk.js runs. The threads of one check load hundreds of chunks, and
 * Node.js takes much longer to load an ES module than to compile its text.
 *
 * A chunk becomes the body of a function that returns its exports. An entry point stays an ES module, but a common one
 * only exports what such a function returns (script-files.js).
 *
 * Imports become constants, which V8 can fold in the search loop; esbuild's CommonJS format would call a getter at each use.
 * So no module may export a variable that changes; test/scripts/build/exports.slow.test.ts checks that. A name from a
 * built-in module keeps the value that it had when the chunk was loaded, even after `syncBuiltinESMExports`, unless
 * its module is in SELDOM_CALLED.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import { compileFunction } from "node:vm";
import { PackedModule } from "./packed-module.js";
import { recompileEdits } from "./recompile.js";
import { ScriptFiles } from "./script-files.js";

/** @typedef {{ start: number, end: number, replacement: string }} Edit */

const LOADER = "chunks/load-chunk.js";

/** Each takes milliseconds to load, and most threads that import it never call it. So the first call loads it. */
const SELDOM_CALLED = new Set([
  "node:child_process",
  "node:fs/promises",
  "node:stream/consumers",
  "node:zlib",
]);

const quoted = JSON.stringify;

/**
 * Returns the files to write, including the loader.
 * @param {ReadonlyMap<string, string>} packed the texts of esbuild's modules, by their paths relative to dist
 * @param {readonly (readonly string[])[]} roots see script-files.js
 * @returns {Map<string, string>}
 */
export function link(packed, roots = []) {
  const modules = new Map([...packed].map(([name, text]) => [name, new PackedModule(name, text)]));
  const files = new ScriptFiles(modules, roots);
  const loader = readFileSync(new URL("load-chunk.js", import.meta.url), "utf8");
  const linked = new Map([[LOADER, loader]]);
  for (const module of modules.values()) if (!module.isChunk) linked.set(module.name, entryOf(module, files));
  for (const [file, scripts] of files.byFile())
    linked.set(`chunks/${file}`, `({\n${scripts.map((module) => scriptOf(module, files)).join(",\n")}\n})\n`);
  const build = createHash("sha256")
    .update(quoted([...linked].sort()))
    .digest("hex");
  return linked.set(LOADER, loader.replace("HASH OF THE BUILD", build));
}

/**
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function entryOf(module, files) {
  const loader = `./${posix.relative(posix.dirname(module.name), LOADER)}`;
  const packages = packagesOf(module, files).flatMap((specifier, at) => [
    `import * as $package${at} from ${quoted(specifier)};`,
    `$loader.packages.set(${quoted(specifier)}, $package${at});`,
  ]);
  const body =
    files.fileOf(module) === undefined ? bodyOf(module, files, []) : exportsOfScript(module, files);
  return [`import * as $loader from ${quoted(loader)};`, ...packages, body].join("\n");
}

/**
 * Returns the body of an entry point whose code is a script, so that its bytecode can be cached.
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function exportsOfScript(module, files) {
  const names = [...module.exports.keys()];
  const constants = names.map((name) => `${name}: $$${name}`).join(", ");
  const list = names.map((name) => `$$${name} as ${name}`).join(", ");
  return `const { ${constants} } = $loader.load(${addressOf(module, files)});\nexport { ${list} };\n`;
}

/**
 * Returns the property of a file that holds a script.
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function scriptOf(module, files) {
  const body = bodyOf(module, files, [
    ...module.exportLists.map((list) => replacing(list, "")),
    ...module.metas.map((meta) => replacing(meta, "$meta")),
  ]);
  const members = module.exports.entries().map(([name, local]) => `${name}: ${local}`);
  const script = `"use strict";\n${body}\nreturn { ${[...members].join(", ")} };\n`;
  // Only an ES module may have a top-level `await`. In a script, it must fail the build, and not a later command.
  compileFunction(script, [], { filename: module.name });
  // Without the parentheses, V8 would parse the function twice.
  return `${quoted(module.name)}: (function ($loader, $meta) {${script}})`;
}

/**
 * Returns the arguments by which the loader finds a script.
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function addressOf(module, files) {
  return `${quoted(files.fileOf(module))}, ${quoted(module.name)}`;
}

/**
 * Returns the module's text with `edits`, and with calls of the loader instead of its imports.
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 * @param {readonly Edit[]} edits
 */
function bodyOf(module, files, edits) {
  const text = edited(module.text, [
    ...edits,
    ...module.imports.map((range) => replacing(range, "")),
    ...recompileEdits(module),
    ...module.lazyImports.flatMap((call) => lazyImportEdits(call, module, files)),
  ]);
  return [...module.imports.map((one) => declarationOf(one, module, files)), text].join("\n");
}

/**
 * Returns the declaration that replaces a static import, at the top of the module.
 * @param {import("./packed-module.js").Import} statement
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function declarationOf(statement, module, files) {
  const { specifier, bindings } = statement;
  if (
    SELDOM_CALLED.has(specifier) &&
    bindings.every(({ imported }) => isPlainFunction(specifier, imported))
  ) {
    const loaded = loadingOf(specifier, module, files);
    return bindings
      .map(({ local, imported }) => `const ${local} = (...all) => ${loaded}.${imported}(...all);`)
      .join(" ");
  }
  const namespace = `$import${module.imports.indexOf(statement)}`;
  const loading = `${namespace} = ${loadingOf(specifier, module, files)}`;
  const constants = bindings.map(({ local, imported }) => {
    const isWhole = imported === "*" || (imported === "default" && isBuiltin(specifier));
    return `${local} = ${isWhole ? namespace : `${namespace}.${imported}`}`;
  });
  return `const ${[loading, ...constants].join(", ")};`;
}

/**
 * Whether a wrapper can stand for an export of a built-in module. It cannot for a class, a constant or the whole module.
 * @param {string} specifier
 * @param {string} name
 */
function isPlainFunction(specifier, name) {
  return (
    /^[a-z]/.test(name) &&
    typeof Reflect.get(Object(process.getBuiltinModule(specifier)), name) === "function"
  );
}

/**
 * @param {string} specifier
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function loadingOf(specifier, module, files) {
  const chunk = files.moduleAt(specifier, module);
  if (chunk !== null) return `$loader.load(${addressOf(chunk, files)})`;
  return `$loader.${isBuiltin(specifier) ? "builtIn" : "packages.get"}(${quoted(specifier)})`;
}

/**
 * @param {import("./packed-module.js").LazyImport} call
 * @param {PackedModule} module
 * @param {ScriptFiles} files
 */
function lazyImportEdits(call, module, files) {
  const target = call.specifier === null ? null : files.moduleAt(call.specifier, module);
  if (target !== null && files.fileOf(target) !== undefined) {
    const packages = quoted(packagesOf(target, files));
    return [replacing(call, `$loader.loadLazily(${addressOf(target, files)}, ${packages})`)];
  }
  if (files.fileOf(module) === undefined) return [];
  // The loader resolves a specifier in dist/chunks.
  if (target !== null) return [replacing(call, `$loader.import(${quoted(`../${target.name}`)})`)];
  return [replacing({ start: call.start, end: call.start + "import".length }, "$loader.import")];
}

/**
 * Returns the packages that a module imports statically, either itself or through chunks.
 * @param {PackedModule} first
 * @param {ScriptFiles} files
 */
function packagesOf(first, files) {
  const specifiers = [...files.importedBy([first])].flatMap(({ imports }) =>
    imports.map((one) => one.specifier),
  );
  return [...new Set(specifiers)].filter((specifier) => !specifier.startsWith(".") && !isBuiltin(specifier));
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
