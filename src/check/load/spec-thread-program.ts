/** The job that spec-thread.ts starts. It calls a module's functions in order, and answers each call once. */

import { existsSync } from "node:fs";
import { EXIT } from "../../base/errors.ts";
import { useTemporaryRoot } from "../../base/os/temporary-directory.ts";
import { specScope } from "../../base/spec-scope.ts";
import { beginSpecThread } from "../../search/begin-spec-thread.ts";
import type { JobPort } from "../../search/threads/protocol.ts";
import { type Doubt, listenToDoubts } from "../../spec/doubts.ts";
import { errorData } from "../errors/error-data.ts";
import { fileBeingImported } from "./load-spec.ts";
import { locator, sourcePlace } from "./source-map.ts";
import type { FromThread, SpecThreadData, ThreadAnswer, ThreadCall } from "./spec-thread.ts";
import { neverLoaded, strayError } from "./stray-error.ts";

type Functions = Readonly<Record<string, (...given: unknown[]) => unknown>>;

/** Fails the call that is waiting for its answer; null between calls. */
const failCall = specScope.variable<((error: unknown) => void) | null>(null);

export async function run(data: SpecThreadData, port: JobPort<FromThread>): Promise<void> {
  const functions = import(data.module) as Promise<Functions>;
  beginSpecThread(data.calls, 0);
  useTemporaryRoot(data.scratch);
  if (data.sendsDoubts) sendDoubts((note) => port.post({ note }));
  watchThread(port);
  for (let call = await port.receive(); call !== null; call = await port.receive()) {
    try {
      port.post({ answer: await resultOf(call as ThreadCall, functions) });
    } catch (error) {
      port.post(failedAnswer(error));
    }
    failCall.value = null;
  }
  // The module must not load during the next job.
  await functions;
}

function resultOf({ name, given }: ThreadCall, functions: Promise<Functions>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    failCall.value = reject;
    functions.then((all) => all[name](...given)).then(resolve, reject);
  });
}

function failedAnswer(error: unknown): ThreadAnswer {
  const failed = errorData(error);
  if (failed.code === EXIT.internal || failed.code === EXIT.system) specScope.retireThread();
  return { failed };
}

/** Reports errors of the spec's timers and promises, and a top-level `await` that never settles. */
function watchThread(port: JobPort<FromThread>): void {
  const fail = (error: unknown): void => {
    specScope.retireThread();
    if (failCall.value === null) port.post({ stray: errorData(error) });
    else failCall.value(error);
  };
  const onStray = (error: unknown): void => fail(strayError(error));
  const onDrained = (): void => {
    const file = fileBeingImported();
    if (file !== null && failCall.value !== null) fail(neverLoaded(file));
  };
  process.on("uncaughtException", onStray).on("unhandledRejection", onStray).on("beforeExit", onDrained);
  specScope.defer(() =>
    process.off("uncaughtException", onStray).off("unhandledRejection", onStray).off("beforeExit", onDrained),
  );
}

/** Passes each doubt to `send` at once, while the bundle and its source map still exist. doubt-log.ts receives it. */
function sendDoubts(send: (note: Doubt) => void): void {
  listenToDoubts((observation) => {
    if (observation.type === "note") send(inSource(observation.note));
  });
}

function inSource(made: Doubt): Doubt {
  const file = made.location?.file;
  const bundle = file !== undefined && existsSync(`${file}.map`) ? locator(file) : null;
  const location = sourcePlace(made.location, bundle ?? { locate: (at) => at });
  return { ...made, message: bundle?.rewrite(made.message) ?? made.message, location };
}
