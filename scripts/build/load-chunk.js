/**
 * Runs the chunks, which link.js has turned into scripts, each once in a thread. The build copies this file to
 * dist/chunks, so a specifier means the same here as in a chunk.
 *
 * Packages outside dist, such as Immutable.js, remain ES modules that Node.js loads, so the engine and a spec share one
 * instance.
 */

// bin/dscheck.js makes this test for the command. A program that imports dscheck would get a syntax error in a chunk.
if (Number.parseInt(process.versions.node, 10) < 26)
  throw new Error(`dscheck requires Node.js 26 or later; found ${process.versions.node}`);

// An `import` of a built-in module would also load all its lazy parts.
export const builtIn = process.getBuiltinModule;

const { readFile, readFileSync } = builtIn("node:fs");
const { fileURLToPath, pathToFileURL } = builtIn("node:url");
const { promisify } = builtIn("node:util");
const { compileFunction, Script } = builtIn("node:vm");

const DIRECTORY_URL = new URL(".", import.meta.url).href;
const DIRECTORY = fileURLToPath(DIRECTORY_URL);

/** link.js replaces this text by a hash of all packed code. */
export const build = "HASH OF THE BUILD";

/** @type {(text: string, url: string) => import("node:vm").Script} */
let compile = (text, url) => new Script(text, { filename: url });

/**
 * Replaces the function that compiles a chunk, by one that caches bytecode.
 * @param {typeof compile} other
 */
export function compileWith(other) {
  compile = other;
}

/** The exports of the chunks that have run, by file name. */
const chunks = new Map();

/** The exports of packages, by specifier. A chunk cannot wait for a package, so its importer adds them first. */
export const packages = new Map();

/**
 * Replaces a static import of a chunk.
 * @param {string} name
 */
export function load(name) {
  return chunks.get(name) ?? run(name, readFileSync(DIRECTORY + name, "utf8"));
}

/**
 * Replaces `import()` of a chunk. `specifiers` names the packages that the chunk imports, directly or not.
 * @param {string} name
 * @param {readonly string[]} specifiers
 */
export async function loadLazily(name, specifiers) {
  if (chunks.has(name)) return chunks.get(name);
  for (const specifier of specifiers)
    if (!packages.has(specifier)) packages.set(specifier, await import(specifier));
  // As during an `import()`, the event loop can handle signals, messages and timers meanwhile.
  const text = await promisify(readFile)(DIRECTORY + name, "utf8");
  return chunks.get(name) ?? run(name, text);
}

let copyCount = 0;

/**
 * Compiles functions again, and returns the copy of the first. `shared` has the other names that they use.
 * @param {readonly Function[]} functions
 * @param {object} shared
 */
function recompile(functions, shared) {
  // V8 would return its cached code for an equal text.
  const text = `"use strict"; // Copy ${++copyCount}
const { ${Object.keys(shared)} } = $shared;
${functions.join("\n")}
return ${functions[0].name};`;
  return compileFunction(text, ["$shared"], { filename: `${DIRECTORY_URL}recompiled.js` })(shared);
}

/** @param {string} specifier */
const importFromHere = (specifier) => import(specifier);

const loader = { build, compileWith, builtIn, packages, load, loadLazily, recompile, import: importFromHere };

/**
 * In a CommonJS project, tsx converts this file to CommonJS, whose `import.meta` has no `resolve`.
 * @param {string} specifier
 */
function resolve(specifier) {
  const { createRequire } = builtIn("node:module");
  return pathToFileURL(createRequire(import.meta.url).resolve(specifier)).href;
}

/**
 * @param {string} name
 * @param {string} text
 */
function run(name, text) {
  const url = DIRECTORY_URL + name;
  const meta = { url, resolve };
  // By this file name, spec/call-site.ts and spark/data-reads.ts recognize the stack frames of dscheck.
  const script = compile(`(function ($loader, $meta) {${text}\n})`, url);
  const exported = script.runInThisContext()(loader, meta);
  chunks.set(name, exported);
  return exported;
}
