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

const { access, readFileSync } = builtIn("node:fs");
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
 * Replaces the function that compiles a file of chunks, by one that caches bytecode.
 * @param {typeof compile} other
 */
export function compileWith(other) {
  compile = other;
}

/** For each file that has been read, an object with the functions of its chunks. */
const files = new Map();

/** The exports of the chunks that have run, by their names. */
const chunks = new Map();

/** The exports of packages, by specifier. A chunk cannot wait for a package, so its importer adds them first. */
export const packages = new Map();

/**
 * Replaces a static import of a chunk.
 * @param {string} file
 * @param {string} name
 */
export function load(file, name) {
  return chunks.get(name) ?? run(file, name);
}

/**
 * Replaces `import()` of a chunk. `specifiers` names the packages that the chunk imports, directly or not.
 * @param {string} file
 * @param {string} name
 * @param {readonly string[]} specifiers
 */
export async function loadLazily(file, name, specifiers) {
  if (chunks.has(name)) return chunks.get(name);
  for (const specifier of specifiers)
    if (!packages.has(specifier)) packages.set(specifier, await import(specifier));
  // As during an `import()`, the event loop can handle signals, messages and timers meanwhile.
  await promisify(access)(DIRECTORY + file);
  return load(file, name);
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
 * @param {string} file
 * @param {string} name
 */
function run(file, name) {
  // By this file name, spec/call-site.ts and spark/data-reads.ts recognize the stack frames of dscheck.
  const url = DIRECTORY_URL + file;
  if (!files.has(file))
    files.set(file, compile(readFileSync(DIRECTORY + file, "utf8"), url).runInThisContext());
  const { [name]: script } = files.get(file);
  const exported = script(loader, { url, resolve });
  chunks.set(name, exported);
  return exported;
}
