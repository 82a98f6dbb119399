/** Operators of standard and community modules that are computed in TypeScript. */

import type { OrderSite } from "../../spec/errors.ts";
import type { Run } from "../run/run.ts";
import type { Variable } from "../terms/variable.ts";
import type { Result } from "../values/lazy.ts";
import type { Names } from "../values/names.ts";
import type { Value } from "../values/value.ts";

/** An operator that is given to a native as an argument. */
export type Callback = (...args: Result[]) => Result;

export interface Content {
  readonly bytes: Uint8Array;
  /** Without a byte order mark, and with `\n` at the end of lines. */
  readonly text: string;
  /** A cache of the values that were read from it, by their form. */
  readonly values: Map<string, Value>;
}

export interface DataFiles {
  /** Differs between runs that may see different contents. */
  readonly id: string;
  /** Returns the same in all threads: the content, or the code of the error, such as `ENOENT`. */
  read(file: string, isBesideSpec: boolean): Content | string;
  /** `options`: those of Java's StandardOpenOption, and `DIRECTORIES` to make missing ones. Returns the code of an error, or null. */
  write(file: string, text: string, options: readonly string[]): string | null;
  /** Adds a warning to the report. */
  warn(message: string): void;
  /** Returns the first mistake in a text, with its place; null if it is JSON. */
  jsonMistake(text: string): string | null;
}

/** The services of the running specification that a native may use, as its `this`. */
export interface Host {
  readonly names: Names;
  readonly files: DataFiles;
  readonly variables: readonly Variable[];
  readonly run: Run;
  /** Null if the specification names no operator that draws at random. */
  readonly seed: number | null;
  print(value: Value): void;
  /** Notes that a result may depend on the order of these values, which matters if they are symmetric. */
  readsOrder(values: readonly Value[], site?: OrderSite): void;
}

/**
 * How an operator is more than a function of its arguments. It reads the `level` of the state, which it is given as its last argument,
 * a `count` of the search or a register (`get`); it changes a register (`set`), `print`s, `read`s or `write`s a file, or `draw`s at
 * random (values/chance.ts). With `ordered` the spec always gets the ordered search (run/ordered-search.ts).
 * A call is never cached, except within a constant without parameters.
 */
export type Effect = "level" | "count" | "get" | "set" | "print" | "read" | "write" | "draw" | "ordered";

export interface Native {
  readonly name: string;
  /** For each parameter 0, or the arity of the operator that it takes. */
  readonly arities: readonly number[];
  readonly run: (this: Host, ...args: never[]) => Result;
  readonly effects?: readonly Effect[];
  /** Stands for `run` where the result is only a part of a message. */
  readonly inMessage?: Native["run"];
  /** The position of an argument that is only printed. */
  readonly messageAt?: number;
  /**
   * Of a fold: the parameter of its operator that takes the result so far. `run` gets one more argument, which says whether the
   * form of the operator shows that the order does not matter.
   */
  readonly totalAt?: number;
}

/** An operator whose parameters are all values is written as a function alone. */
export type Entry = ((this: Host, ...args: Result[]) => Result) | Omit<Native, "name">;

export interface LibraryModule {
  /** Whether it comes with TLA+ itself. */
  readonly isStandard?: boolean;
  readonly extended?: readonly string[];
  readonly operators?: Readonly<Record<string, Entry>>;
  /**
   * The operators for which TLC does not get the result of their text, so that a file of the module does not decide them; `*` for
   * all. A file with the name of a community module may be the user's own, so this lists no more than it must.
   */
  readonly overridden?: string;
  /** Further operators that TLC computes in Java. They replace the text only in a file that has most names of the module. */
  readonly hastened?: string;
  /** By the reason: operators that are refused where they are used, each with the arities of its parameters, `Op/020`. */
  readonly refused?: Readonly<Record<string, string>>;
}

/** Declares an operator that takes operators. */
export function taking<const Arities extends readonly number[]>(
  arities: Arities,
  run: (
    this: Host,
    ...args: { -readonly [At in keyof Arities]: Arities[At] extends 0 ? Result : Callback }
  ) => Result,
): Entry {
  return { arities, run: run as unknown as Native["run"] };
}

/** Declares an operator that prints one of its arguments. */
export function printing(
  messageAt: number,
  run: (this: Host, ...args: Result[]) => Result,
  effects: Effect[] = [],
): Entry {
  return { arities: Array<number>(run.length).fill(0), run, messageAt, effects };
}
