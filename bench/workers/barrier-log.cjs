/**
 * Logs each worker's CPU time between barriers, as lines of JSON in the file that DSCHECK_BARRIER_LOG names. Every thread
 * loads this file with `--require`. It hooks into the packed class Barrier, so it also measures other revisions.
 * critical-path.js describes the lines. The CPU time of a thread comes from Linux's /proc.
 */
const { openSync, readSync, writeSync } = require("node:fs");
const { syncBuiltinESMExports } = require("node:module");
const vm = require("node:vm");
const { isMainThread, threadId } = require("node:worker_threads");

const CLASS_START = "Barrier = class {";
const HOOK = "dscheckOnBarrier";

// dscheck later replaces the clocks of a worker.
const { cpuUsage, uptime } = process;

/** Returns a function that reads the CPU time of this thread, in seconds. */
function openClock() {
  const file = openSync("/proc/thread-self/schedstat", "r");
  const buffer = Buffer.alloc(80);
  return () => {
    // This call makes the kernel bring the thread's counter up to date.
    cpuUsage();
    const length = readSync(file, buffer, 0, buffer.length, 0);
    return Number.parseInt(buffer.toString("latin1", 0, length), 10) / 1e9;
  };
}

function watchBarriers({ prototype }, readClock, log) {
  const { meet, join } = prototype;
  /** For each barrier, the CPU time at which this thread last left it. */
  const leftAt = new WeakMap();
  prototype.join = function () {
    log("join", readClock());
    join.call(this);
    leftAt.set(this, readClock());
  };
  prototype.meet = function (serial) {
    const arrivedAt = readClock();
    if (leftAt.has(this)) log("work", arrivedAt - leftAt.get(this));
    meet.call(this, () => {
      serial();
      log("serial", readClock() - arrivedAt);
    });
    leftAt.set(this, readClock());
  };
}

function hookChunks() {
  const readClock = openClock();
  const file = openSync(process.env.DSCHECK_BARRIER_LOG, "a");
  const log = (kind, seconds) =>
    writeSync(file, `${JSON.stringify({ kind, thread: threadId, seconds, wall: uptime() })}\n`);
  globalThis[HOOK] = (Barrier) => watchBarriers(Barrier, readClock, log);
  const hooked = (text) => text.replace(CLASS_START, `${CLASS_START} static { globalThis.${HOOK}(this); }`);
  // Earlier revisions compile a chunk as a function.
  const { compileFunction, Script } = vm;
  vm.compileFunction = (text, ...rest) => compileFunction(hooked(text), ...rest);
  vm.Script = class extends Script {
    constructor(text, options) {
      super(hooked(text), options);
    }
  };
  syncBuiltinESMExports();
}

if (!isMainThread) hookChunks();
