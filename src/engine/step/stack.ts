/** Captures the stack of an error that a function of a spec threw. */
import { specFrames } from "../../spec/call-site.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Violation } from "./trace.ts";

/** V8 keeps 10 frames by default, and one callback of Immutable.js can take half of them. */
const FRAMES_MAX = 100;

/** Calls `evaluate`, whose errors get long stacks. */
export function withLongStacks<T>(evaluate: () => T): T {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = FRAMES_MAX;
  try {
    return evaluate();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** A TLA+ spec gets no stack, because its frames are in generated code. */
export function stackOf({ frontEnd }: Model, thrown: unknown): Pick<Violation, "stack"> {
  if (frontEnd !== null || !(thrown instanceof Error)) return {};
  // The frames below this call are not part of the evaluation.
  const [stack] = (thrown.stack ?? "").split(` at ${withLongStacks.name} `);
  const frames = [...specFrames({ stack })];
  // A bundle is one file. Frames in other files belong to the program that called dscheck.
  return { stack: frames.filter(({ file }) => file === frames[0].file) };
}
