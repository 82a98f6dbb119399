/** Operators of standard and community modules that are computed in TypeScript. */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { OrderSite } from "../../spec/errors.ts";
import type { Run } from "../run/run.ts";
import type { Variable } from "../terms/variable.ts";
import type { LazyValue } from "../values/lazy.ts";
import type { AtomTable } from "../values/names.ts";
import type { TlaValue } from "../values/value.ts";

/** An operator that is passed to a native operator as an argument. */
export type Callback = (...args: LazyValue[]) => LazyValue;

export interface Content {
  readonly bytes: Uint8Array;
  /** Returns the text, without a byte order mark and with `\n` as the line ending. Throws if the bytes are not text. */
  text(): string;
  /** Caches the values parsed from the file, keyed by format. */
  readonly values: Map<string, TlaValue>;
}

export interface DataFiles {
  /** An id that differs between two runs whenever they may see different file contents. */
  readonly id: string;
  /** Returns the content of a file, or an error code such as `ENOENT`. All threads get the same result. */
  read(file: string, isBesideSpec: boolean): Content | string;
  /**
   * Writes a file, and returns an error code or null. `options` are names from Java's StandardOpenOption, or
   * `DIRECTORIES` to create missing directories.
   */
  write(file: string, text: string, options: readonly string[]): string | null;
  /** From now on this thread writes to disk, and reads what other threads have written there. */
  share?(): void;
  warn(message: string): void;
  /** Describes the first syntax error in a JSON text, with its position. Returns null for valid JSON. */
  jsonMistake(text: string): string | null;
}

/** TLC's representation of a value, as far as its expression shows it. TLC's JSON text depends on that representation. */
export interface TlcRepresentation {
  /**
   * - `tuple`, `function`: the two representations of a sequence
   * - `file`: unchanged data of a JSON file
   * - `computed`: any representation, but not data of a file
   */
  readonly form: "tuple" | "function" | "file" | "computed" | "unknown";
  /** The fields of a record in their written order, unless TLC is known to sort them. */
  readonly fields?: readonly TlaValue[];
  part(key: TlaValue): TlcRepresentation;
}

/** The TlcRepresentation of an operator's argument, with the place of the call. */
export interface PlacedOrigin extends TlcRepresentation {
  readonly place: SourceLocation;
}

/** The representations that can occur anywhere in a spec. */
export interface PossibleForms {
  /** Whether the spec may use a `{}` of a JSON file. */
  mayHaveEmptyObject(): boolean;
  /** Whether the spec may build a sequence as a function on 1..n. */
  mayHaveFunctionSequence(): boolean;
}

/** The services that a native operator can use through `this`. */
export interface Host {
  readonly names: AtomTable;
  readonly files: DataFiles;
  readonly forms: PossibleForms;
  readonly variables: readonly Variable[];
  readonly run: Run;
  /** The random seed. Null if the specification mentions no random operator. */
  readonly seed: number | null;
  print(value: TlaValue): void;
  /** Reports that a result may depend on the order of `values`, which breaks SYMMETRY if they hold symmetric values. */
  readsOrder(values: readonly TlaValue[], site?: OrderSite): void;
}

/**
 * The side effects and hidden inputs that an operator can have:
 * - `level`: reads the level of the state, and gets the state as its last argument
 * - `count`: reads the statistics of the search
 * - `get`, `set`: reads or writes a register
 * - `print`: prints
 * - `read`, `write`: reads or writes a file
 * - `draw`: draws random numbers (values/chance.ts)
 * - `ordered`: always requires the ordered search (run/ordered-search.ts)
 *
 * A call with an effect is never cached, except inside a constant without parameters.
 */
export type OperatorEffect =
  "level" | "count" | "get" | "set" | "print" | "read" | "write" | "draw" | "ordered";

export interface Native {
  readonly name: string;
  /** For each parameter: 0 if it takes a value, or else the arity of the operator that it takes. */
  readonly arities: readonly number[];
  readonly run: (this: Host, ...args: never[]) => LazyValue;
  readonly effects?: readonly OperatorEffect[];
  /** Replaces `run` if the result is used only in a printed message. */
  readonly inMessage?: Native["run"];
  /** The position of an argument that is only printed. */
  readonly messageAt?: number;
  /** The position of an argument whose PlacedOrigin `run` gets as an extra argument. */
  readonly originAt?: number;
  /**
   * For a fold: the position of the accumulator among the parameters of the fold's operator. `run` then gets an extra
   * argument, which is true if the operator's syntax shows that the order does not matter.
   */
  readonly totalAt?: number;
}

export type Plain = (this: Host, ...args: LazyValue[]) => LazyValue;

/** A native operator in a module's table. A plain function is enough if all its parameters are values. */
export type NativeDefinition = Plain | Omit<Native, "name">;

export interface LibraryModule {
  readonly isStandard?: boolean;
  readonly extended?: readonly string[];
  readonly operators?: Readonly<Record<string, NativeDefinition>>;
  /**
   * The operators whose result in TLC differs from their TLA+ definition; `*` for all. They stay built in even if the
   * user has a file for the module. Keep the list short: that file may be an unrelated module with the same name.
   */
  readonly overridden?: string;
  /**
   * Other operators that TLC implements in Java. They replace the definitions in a user's file only if that file
   * defines most of this module's operators, and so is likely to be a copy of the module.
   */
  readonly hastened?: string;
  /** Maps a reason to the operators refused for that reason. `Op/020` has three parameters, of arities 0, 2 and 0. */
  readonly refused?: Readonly<Record<string, string>>;
}

export function taking<const Arities extends readonly number[]>(
  arities: Arities,
  run: (
    this: Host,
    ...args: { -readonly [At in keyof Arities]: Arities[At] extends 0 ? LazyValue : Callback }
  ) => LazyValue,
): NativeDefinition {
  return { arities, run: run as unknown as Native["run"] };
}

/** Declares an operator whose parameters are all values, and that has `effects`. */
export function having(effects: readonly OperatorEffect[], run: Plain): Omit<Native, "name"> {
  return { arities: Array<number>(run.length).fill(0), run, effects };
}

export function printing(
  messageAt: number,
  effects: readonly OperatorEffect[],
  run: Plain,
): NativeDefinition {
  return { ...having(effects, run), messageAt };
}
