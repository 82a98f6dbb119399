/**
 * Gives the threads of the slow tests V8's bytecode of dist/chunks. Otherwise each of their thousands of threads compiles
 * the engine anew. V8 accepts the bytecode only in a process with the flags of its writer. Elsewhere it compiles as usual.
 *
 * A thread loads this file with `--require`, so it is CommonJS. It reads no file there, because dscheck watches for reads.
 */
const { readFileSync } = require("node:fs");
const { syncBuiltinESMExports } = require("node:module");
const vm = require("node:vm");
const threads = require("node:worker_threads");

/** The key of the environment data that new threads inherit: a Map from the URL of a chunk to its bytecode. */
const BYTECODE = "bytecode of dist/chunks";

/**
 * Returns a script whose value is the function that scripts/build/load-chunk.js makes of a chunk.
 * @param {string} url
 * @param {string} text
 * @param {Uint8Array} [cachedData]
 */
function chunkScript(url, text, cachedData) {
  return new vm.Script(`(function ($loader, $meta) {\n${text}\n})`, {
    filename: url,
    lineOffset: -1,
    cachedData,
  });
}

/**
 * Uses a file of write.mjs in this thread, and in all threads that it starts. Call it before anything of dist is loaded.
 * @param {string} file
 */
function useCodeCache(file) {
  const bytecode = inSharedMemory(require("node:v8").deserialize(readFileSync(file)));
  threads.setEnvironmentData(BYTECODE, bytecode);
  compileFrom(bytecode);
  threads.Worker = class Worker extends threads.Worker {
    constructor(program, options = {}) {
      // Without `execArgv`, a thread inherits the options of its parent. A list would replace them.
      const execArgv = options.execArgv && [...options.execArgv, "--require", __filename];
      super(program, { ...options, execArgv });
    }
  };
  syncBuiltinESMExports();
}

/** Each new thread would get a copy of ordinary buffers. */
function inSharedMemory(bytecode) {
  const all = Buffer.concat([...bytecode.values()]);
  let rest = new Uint8Array(new SharedArrayBuffer(all.length));
  rest.set(all);
  const shared = new Map();
  for (const [url, { length }] of bytecode) {
    shared.set(url, rest.subarray(0, length));
    rest = rest.subarray(length);
  }
  return shared;
}

function compileFrom(bytecode) {
  const { compileFunction } = vm;
  vm.compileFunction = (text, parameters, options) => {
    const cachedData = bytecode.get(options?.filename);
    if (cachedData === undefined) return compileFunction(text, parameters, options);
    return chunkScript(options.filename, text, cachedData).runInThisContext();
  };
}

const inherited = threads.getEnvironmentData(BYTECODE);
if (inherited !== undefined) compileFrom(inherited);

module.exports = { chunkScript, useCodeCache };
