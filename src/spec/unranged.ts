/**
 * Adapts the functions of actions and properties that have no ranges. The engine passes an object of parameters to
 * every function. Here it would replace the default in `(s, limit = 1) => ...`, so the function gets only its states.
 */
import { takeSpecError } from "./errors.ts";
import type { Declarations } from "./model/declarations.ts";
import { extraParameterOf } from "./signatures.ts";
import { allOf } from "./state/outcomes.ts";
import type { Outcome } from "./state/state.ts";
import { argumentsOf } from "./values/value.ts";

type Callback = (...given: never[]) => unknown;
type Call = (...given: unknown[]) => unknown;

/** Returns a function that passes only its first `stateCount` arguments to `run`. */
export function unranged<Run extends Callback>(model: Declarations, run: Run, stateCount = 1): Run {
  if (typeof run !== "function") return run;
  if (extraParameterOf(run, stateCount) === "none")
    return ((...given: never[]) => run(...given.slice(0, stateCount))) as Run;
  model.hasExtraParameters = true;
  const adapted = (...given: unknown[]): unknown => {
    const states = given.slice(0, stateCount);
    // A generator must run now, so that its errors are caught here.
    const call: Call = (...more) => allOf(run(...([...states, ...more] as never[])) as Outcome);
    try {
      return call();
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      return withEmptyObject(call, error);
    }
  };
  return adapted as Callback as Run;
}

/**
 * Repeats a failed call with an empty object of parameters, for a helper such as `(s, { i }) => ...` that also serves
 * declarations with ranges. Rethrows `error` unless the missing object caused it, so that no other error is hidden.
 */
function withEmptyObject(call: Call, error: TypeError): unknown {
  const { message } = error;
  let isCause = message.startsWith("Cannot destructure '");
  const noteUse = (part: string): void => {
    isCause ||= message.includes(part) || message.endsWith("called on non-object");
  };
  const parameters = new Proxy(argumentsOf({}), {
    get(target, name) {
      noteUse(`'${String(name)}'`);
      return Reflect.get(target, name);
    },
    has(target, name) {
      noteUse(`'${String(name)}'`);
      return Reflect.has(target, name);
    },
    ownKeys(target) {
      noteUse("Cannot convert undefined");
      return Reflect.ownKeys(target);
    },
  });
  try {
    const result = call(parameters);
    if (isCause) return result;
  } catch (second) {
    if (isCause) throw second;
  }
  takeSpecError();
  throw error;
}
