/**
 * The program of every thread that runs specs. It runs one job after another, and disposes of the spec's scope
 * after each. In any doubt that the next job would start as in a new thread, it exits instead.
 */
import { setImmediate as immediate, setTimeout as timeout } from "node:timers/promises";
import { getHeapStatistics } from "node:v8";
import { parentPort, workerData } from "node:worker_threads";
import { specScope } from "../../base/spec-scope.ts";
import { haveBuiltInsChanged } from "../../sanitizer/reuse/built-ins.ts";
import { areSelfContained } from "../../spec/source-facts.ts";
import { collectGarbage, freeReserved } from "../memory/reserved.ts";
import { saveBytecode } from "./bytecode.ts";
import { PortQueue } from "./inbox.ts";
import { keepsGarbage } from "./late-collection.ts";
import {
  type FromHost,
  type HostData,
  type JobOrder,
  type JobPort,
  type JobProgram,
  NEVER_LOADED,
  type ThreadCondition,
  type ToHost,
} from "./protocol.ts";

/** Node.js never unloads a module, so each spec leaves its code in the heap. The engine alone needs about 20 MiB. */
const KEPT_BYTES_MAX = 64 * 2 ** 20;

/** After a job that has grown the heap beyond this, a new thread costs less than a garbage collection. */
const COLLECTED_BYTES_MAX = 256 * 2 ** 20;

const PAUSES_MS = [20, 60];

const inbox = new PortQueue<ToHost>(parentPort!);

function send(sent: FromHost): void {
  parentPort!.postMessage(sent);
}

const PORT: JobPort = {
  post: (message) => send({ message }),
  async receive() {
    const received = await inbox.next();
    if ("order" in received) throw new Error("bug in dscheck: a busy thread got a second job");
    return received.message;
  },
};

/** Skips the messages that the last job did not read. */
async function nextOrder(): Promise<JobOrder> {
  const received = await inbox.next();
  return "order" in received ? received.order : nextOrder();
}

async function runNextJob(): Promise<void> {
  const { program, data } = await nextOrder();
  (workerData as HostData).job = data;
  const { run } = (await import(program)) as JobProgram;
  await run(data, PORT);
  (workerData as HostData).job = null;
}

const heapBytes = (): number => getHeapStatistics().used_heap_size;

/** V8 keeps the objects of a function while it optimizes that function in the background. */
async function freePatiently(): Promise<boolean> {
  for (const pauseMs of PAUSES_MS) {
    if (await freeReserved()) return true;
    await timeout(pauseMs);
  }
  return freeReserved();
}

async function cleanUp(): Promise<ThreadCondition> {
  // The spec's output must not appear after its report, or in the output of the next check.
  if (process.stderr.writableLength > 0) await new Promise((done) => process.stderr.write("", done));
  if (specScope.isRetired || !areSelfContained()) return "retired";
  // An unhandled rejection must fail this job, not the next one.
  await immediate();
  specScope.dispose();
  if (specScope.isRetired || haveBuiltInsChanged()) return "retired";
  if (keepsGarbage()) return "clean";
  if (heapBytes() > COLLECTED_BYTES_MAX || !(await freePatiently())) return "full";
  if (heapBytes() > KEPT_BYTES_MAX) collectGarbage();
  return heapBytes() > KEPT_BYTES_MAX ? "full" : "clean";
}

async function serve(): Promise<void> {
  for (let condition: ThreadCondition = "clean"; condition === "clean";) {
    await runNextJob();
    saveBytecode();
    condition = await cleanUp();
    send({ condition });
  }
  process.exitCode = 0;
}

// A top-level await would give this code too, if a job waits forever. But Node.js would also print a warning.
process.exitCode = NEVER_LOADED;
void serve();
