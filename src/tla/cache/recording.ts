/**
 * Records the inputs that one evaluation of an expression reads, in order.
 *
 * Frames, thunks and proxies keep what they have read, which would hide a read from the recording. So the expression
 * gets new ones. They forward to the caller's, which therefore see the same first reads as without a recording.
 */
import { Frame, type PartWatcher, type StateDefinitionCode, Thunk } from "../compile/frame.ts";
import type { Variable } from "../terms/term.ts";
import { Lazy, type LazyValue } from "../values/lazy.ts";
import type { TlaValue } from "../values/value.ts";
import { workSince } from "../values/work.ts";
import { type InputKey, keyOf } from "./keys.ts";

export type Argument = LazyValue | Thunk;

/** A variable, a definition without parameters, the number of a part, or `~n` for the argument at position n. */
export type Input = Variable | StateDefinitionCode | number;

export function read(input: Input, frame: Frame, args: readonly Argument[]): LazyValue {
  if (typeof input !== "number") return "run" in input ? frame.memoized(input) : frame.get(input);
  if (input >= 0) return frame.parts!.read(input);
  const arg = args[~input];
  return arg instanceof Thunk ? arg.get(frame) : arg;
}

export class Recording implements PartWatcher {
  readonly inputs: Input[] = [];
  /** Parallel to `inputs`. */
  readonly keys: InputKey[] = [];
  /** False if an input has no key, or if reading it threw an error, which the expression may have caught. */
  isComplete = true;
  /** The work of the expression, without the work of its inputs. */
  work = 0;
  readonly #frame: Frame;
  readonly #args: readonly Argument[];
  readonly #enclosing: PartWatcher | null;
  /** A lazy result may read further inputs after the recording has ended. */
  #hasEnded = false;

  constructor(frame: Frame, args: readonly Argument[]) {
    this.#frame = frame;
    this.#args = args;
    this.#enclosing = frame.parts?.watcher ?? null;
  }

  evaluate(variables: readonly Variable[], run: (frame: Frame, args: Argument[]) => LazyValue): LazyValue {
    const frame = new Frame((index) => this.#take(variables[index]), 0, variables.length);
    frame.isObserved = this.#frame.isObserved;
    frame.isCaching = true;
    frame.parts = this.#frame.parts;
    frame.definitions = (code) => this.#take(code);
    const start = workSince(0);
    this.#watchBy(this);
    try {
      const args = this.#args.map((arg, at) =>
        arg instanceof Thunk ? new Thunk(() => this.#take(~at), true) : this.#take(~at),
      );
      return run(frame, args);
    } finally {
      this.#hasEnded = true;
      this.#watchBy(this.#enclosing);
      this.work += workSince(start);
    }
  }

  notePart(part: number, value: TlaValue): void {
    if (this.inputs.includes(part)) return;
    this.inputs.push(part);
    this.keys.push(value);
    this.#enclosing?.notePart(part, value);
  }

  /** Reads an input from the caller. Only its value is recorded, and not the parts that it is computed from. */
  #take(input: Input): LazyValue {
    if (this.#hasEnded) return read(input, this.#frame, this.#args);
    const { parts } = this.#frame;
    const watcher = parts?.watcher ?? null;
    const start = workSince(0);
    let key: InputKey | null = null;
    this.#watchBy(this.#enclosing);
    try {
      const value = read(input, this.#frame, this.#args);
      key = keyOf(value, parts);
      if (key === null) return value;
      this.inputs.push(input);
      this.keys.push(key);
      return value instanceof Lazy ? value.unread() : value;
    } finally {
      if (key === null) this.isComplete = false;
      this.#watchBy(watcher);
      this.work -= workSince(start);
    }
  }

  #watchBy(watcher: PartWatcher | null): void {
    const { parts } = this.#frame;
    if (parts !== null) parts.watcher = watcher;
  }
}
