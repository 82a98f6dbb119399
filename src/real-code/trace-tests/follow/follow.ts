/** Implements `assertFollows()`. */
import { wrongOption } from "../../../base/errors.ts";
import type { FollowOptions, FollowResult } from "../api.ts";
import { guideIn, keyOf } from "../keys.ts";
import { requestOf } from "../request.ts";
import { TraceSource } from "../trace-source.ts";
import type { ItfTrace, WalkSettings } from "../transferred.ts";
import { CodeUnderTest, type TraceMismatch } from "./code-under-test.ts";
import { mismatchText, type ShrinkResult } from "./mismatch-text.ts";
import { shown } from "./shown.ts";
import { TraceShrinker } from "./shrink.ts";

const REQUIRED_FUNCTIONS = ["start", "step", "read"] as const;
const OPTIONAL_FUNCTIONS = ["sent", "stop"] as const;

/** `call` has the stack of the user's call. */
export async function followTraces(
  spec: string | URL,
  options: FollowOptions,
  call: Error,
): Promise<FollowResult> {
  const ownNames = [...REQUIRED_FUNCTIONS, ...OPTIONAL_FUNCTIONS, "repeat"];
  const request = requestOf("assertFollows", spec, options, ownNames);
  checkOwnOptions(options);
  await using source = new TraceSource();
  await source.open(request);
  const code = new CodeUnderTest(options);
  let [traceCount, stepCount] = [0, 0];
  for await (const trace of tracesToRun(source, options.repeat)) {
    const mismatch = await code.mismatchIn(trace);
    if (mismatch !== null) throw await errorOf(source, code, mismatch, call);
    traceCount++;
    stepCount += trace.events.length;
  }
  if (stepCount === 0)
    throw wrongOption(`assertFollows() took no step, because ${whyNoStep(request.settings)}`);
  if (!code.hasCompared)
    throw wrongOption("assertFollows() compared no value; let read return some variables of the spec");
  return { traceCount, stepCount, missed: source.missed };
}

function whyNoStep({ depthMax }: WalkSettings): string {
  return depthMax === 0 ? "maxDepth is 0; raise it" : "the spec enables none; raise its budgets";
}

function checkOwnOptions(options: FollowOptions): void {
  const given = OPTIONAL_FUNCTIONS.filter((name) => options[name] !== undefined);
  for (const name of [...REQUIRED_FUNCTIONS, ...given])
    if (typeof options[name] !== "function")
      throw wrongOption(`${name}: expected a function, got ${shown(options[name])}`);
  const { repeat } = options;
  if (repeat !== undefined && guideIn(repeat) === null)
    throw wrongOption(
      `repeat: ${shown(repeat)} is not a key; copy the key from the message of a failed test`,
    );
}

/** The usual traces follow the repeated one, so that a forgotten key does not weaken the test. */
async function* tracesToRun(source: TraceSource, repeat: string | undefined): AsyncGenerator<ItfTrace> {
  if (repeat !== undefined) yield await repeatedTrace(source, repeat);
  yield* source.traces();
}

async function repeatedTrace(source: TraceSource, key: string): Promise<ItfTrace> {
  const trace = await source.traceOf(guideIn(key)!);
  if (trace !== null && keyOf(trace) === key) return trace;
  throw wrongOption(
    `repeat: ${key} is the key of a trace with another spec or other options; restore them, or remove repeat`,
  );
}

async function errorOf(
  source: TraceSource,
  code: CodeUnderTest,
  first: TraceMismatch,
  call: Error,
): Promise<Error> {
  const { mismatch, result } = await shrunk(source, code, first);
  const { deviation } = mismatch;
  const error = new Error(
    mismatchText(mismatch, result),
    "thrown" in deviation ? { cause: deviation.thrown } : {},
  );
  error.stack = [String(error), ...(call.stack?.split("\n").slice(1) ?? [])].join("\n");
  return error;
}

async function shrunk(
  source: TraceSource,
  code: CodeUnderTest,
  first: TraceMismatch,
): Promise<{ mismatch: TraceMismatch; result: ShrinkResult }> {
  if ((await code.mismatchIn(first.trace)) === null)
    return { mismatch: first, result: { kind: "not repeated" } };
  const shrinker = new TraceShrinker(source, code, first);
  // An error of `start` or `stop` in a shorter trace must not hide the difference.
  const hasEnded = await shrinker.shrink().then(
    () => !shrinker.isCutShort,
    () => false,
  );
  const kind = hasEnded ? "shrunk" : "cut short";
  return { mismatch: shrinker.best, result: { kind, fromStepCount: first.trace.events.length } };
}
