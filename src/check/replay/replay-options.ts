/** The options of `replay()`, and its result. */
import type { ReplayReport } from "../../report/formats/replay-json.ts";
import type { Itf, ItfState } from "../../walk/trace.ts";

/** A step whose text fits several steps, and what tells it from the others. */
export interface ReplayStep {
  /** The step as traces name it: `HandleVote(n1->n2)`. */
  readonly action: string;
  /** For a delivery: a part of the message, in ITF. */
  readonly message?: Itf;
  /** A part of the arguments by name, in ITF. */
  readonly arguments?: Readonly<Record<string, Itf>>;
  /** The number, from 1, of the next state among those that are left. */
  readonly choice?: number;
}

export interface ReplayOptions {
  /** For a spec in TLA+: its configuration, relative to the spec's directory. */
  readonly config?: string;
  /** For a spec in TLA+: directories with further modules, relative to the spec's directory. */
  readonly library?: readonly string[];
  /** Short for `set: { nodes }`. */
  readonly nodes?: number;
  /** Parameter values by name; the others have their defaults. */
  readonly set?: Readonly<Record<string, number | boolean | string>>;
  /** Values of the parameters that are fault budgets, by name. */
  readonly faults?: Readonly<Record<string, number>>;
  /** The initial state, if there are several: its number, from 1, or a part of it. */
  readonly initial?: number | ItfState;
  readonly steps: readonly (string | ReplayStep)[];
  /** A claim about the end, as for `expect` of a scenario. Changes `expected` and `exitCode` alone. */
  readonly expect?: string;
}

export interface Replay extends ReplayReport {
  /** Names of what fails at the end: properties, actions that throw, `deadlock`. */
  readonly failed: readonly string[];
}
