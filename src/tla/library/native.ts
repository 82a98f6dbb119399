/** Operators of standard and community modules that are computed in TypeScript. */
import type { Result } from "../values/lazy.ts";
import type { Names } from "../values/names.ts";
import type { Value } from "../values/value.ts";

/** An operator that is given to a native as an argument. */
export type Callback = (...args: Result[]) => Result;

/** The services of the running specification that a native may use, as its `this`. */
export interface Host {
  readonly names: Names;
  print(value: Value): void;
  /** Notes that a result may depend on the order of these values, which matters if they are symmetric. */
  readsOrder(values: readonly Value[]): void;
}

export interface Native {
  readonly name: string;
  /** For each parameter 0, or the arity of the operator that it takes. */
  readonly arities: readonly number[];
  readonly run: (this: Host, ...args: never[]) => Result;
}
