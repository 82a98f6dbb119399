/** The thread that spec-thread.ts starts. It calls a module's functions in order, and answers each call once. */

import { parentPort, workerData } from "node:worker_threads";
import { beginSpecThread } from "../../search/begin-spec-thread.ts";
import { errorData } from "../error-data.ts";
import { useTemporaryRoot } from "../system/temporary-directory.ts";
import { fileBeingImported } from "./load-spec.ts";
import { sendNotes } from "./sent-notes.ts";
import type { FromThread, SpecThreadData, ThreadAnswer, ThreadCall } from "./spec-thread.ts";
import { neverLoaded, strayError } from "./stray-error.ts";

const { module, scratch, calls, sendsNotes } = workerData as SpecThreadData;
const functions = import(module) as Promise<Readonly<Record<string, (...given: unknown[]) => unknown>>>;

/** Whether a call from the parent thread is waiting for its answer. */
let isAsked = false;

function send(answer: ThreadAnswer): void {
  if (!isAsked) return;
  isAsked = false;
  parentPort!.ref();
  parentPort!.postMessage(answer satisfies FromThread);
}

function fail(error: unknown): void {
  send({ failed: errorData(error) });
}

beginSpecThread(calls, 0);
useTemporaryRoot(scratch);
if (sendsNotes) sendNotes((note) => parentPort!.postMessage({ note } satisfies FromThread));
parentPort!.on("message", ({ name, given }: ThreadCall) => {
  isAsked = true;
  // Unref the port, so that the event loop drains if the spec awaits forever. `beforeExit` then reports the error.
  parentPort!.unref();
  functions
    .then((all) => all[name](...given))
    .then((made) => send({ answer: made }))
    .catch(fail);
});
function failStray(error: unknown): void {
  const stray = strayError(error);
  if (isAsked) fail(stray);
  else parentPort!.postMessage({ stray: errorData(stray) } satisfies FromThread);
}

process.on("uncaughtException", failStray);
process.on("unhandledRejection", failStray);
process.on("beforeExit", () => {
  const file = fileBeingImported();
  if (file !== null) fail(neverLoaded(file));
});
