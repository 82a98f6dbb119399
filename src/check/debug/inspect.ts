/**
 * Repeats the calls of a trace under a debugger. This runs in the spec's thread, and opens that thread's own inspector
 * only after the replay, so that no other evaluation can reach a breakpoint.
 */
import inspector from "node:inspector";
import { runInThisContext } from "node:vm";
import { Collection, isKeyed, isRecord, Record } from "immutable";
import { EXIT, UserError } from "../../base/errors.ts";
import { specScope } from "../../base/spec-scope.ts";
import { logLine } from "../../base/text/printable.ts";
import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { withSingleAttempts } from "../../engine/identity/comparisons.ts";
import type { Stepper } from "../../engine/step/stepper.ts";
import { ModelValue, OrderedId } from "../../spec/values/ids.ts";
import { show } from "../../spec/values/show.ts";
import type { RealCall } from "./real-calls.ts";

/** A debugger can run any code, so other machines must not reach the inspector. */
const HOST = "127.0.0.1";

/** This pause gives the debugger time to read the source map, and the user time to set breakpoints. */
const FIRST_PAUSE = `// dscheck has loaded the spec. Set your breakpoints, and continue.
// In the console, $show(value) formats a value, and $step and $state describe the current step.
debugger;
`;

export async function inspectCalls(
  calls: readonly RealCall[],
  stepper: Stepper,
  port: number,
): Promise<void> {
  const states = calls.map(({ parts }) => Object.entries(stepper.stateOf(parts)));
  specScope.retireThread();
  describeValues();
  inspector.open(port, HOST);
  if (inspector.url() === undefined)
    throw new UserError(
      EXIT.system,
      `cannot listen for a debugger on ${HOST}:${port}; choose another --port`,
    );
  try {
    await printLine("Waiting for a debugger. Attach VS Code, or open chrome://inspect in Chrome.");
    inspector.waitForDebugger();
    runInThisContext(FIRST_PAUSE, { filename: "dscheck-start" });
    for (const [at, { title, repeat }] of calls.entries()) {
      await printLine(title);
      const $state = Object.fromEntries(states[at].map(([name, value]) => [name, show(value)]));
      Object.assign(globalThis, { $show: show, $step: at + 1, $state });
      // The user's expressions in the debugger may break a rule of specs. That must not end the replay.
      supposing(() => withSingleAttempts(repeat));
    }
  } finally {
    inspector.close();
  }
}

/** Resolves when the line is written. A paused thread would keep it in a buffer. */
function printLine(line: string): Promise<unknown> {
  return new Promise((resolve) => process.stderr.write(`${logLine(line)}\n`, resolve));
}

/**
 * Makes a debugger show the contents of a spec's values, instead of the internal structure of Immutable.js. The debugger
 * of VS Code calls these methods for the text of an object, and for its children.
 */
function describeValues(): void {
  for (const { prototype } of [Collection, Record, ModelValue, OrderedId])
    defineMethod(prototype, "debug.description", show);
  for (const { prototype } of [Collection, Record]) defineMethod(prototype, "debug.properties", childrenOf);
}

function defineMethod(prototype: object, name: string, resultFor: (value: unknown) => unknown): void {
  Object.defineProperty(prototype, Symbol.for(name), {
    value(this: unknown) {
      return resultFor(this);
    },
  });
}

function childrenOf(value: unknown): object {
  if (isRecord(value)) return value.toObject();
  if (isKeyed(value)) return Object.fromEntries([...value].map(([key, item]) => [show(key), item]));
  return [...(value as Iterable<unknown>)];
}
