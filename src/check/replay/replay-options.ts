/** The options of `replay()`, and its result. */
import type { ReplayReport } from "../../report/formats/replay-json.ts";
import type { Itf, ItfState } from "../../walk/trace.ts";

/** A step with details that select it when several enabled steps have the same name. */
export interface ReplayStep {
  /** The step as traces name it: `HandleVote(n1->n2)`. */
  readonly action: string;
  /** For a delivery: some fields of the message, in ITF. */
  readonly message?: Itf;
  /** Some of the arguments by name, in ITF. */
  readonly arguments?: Readonly<Record<string, Itf>>;
  /** Selects a successor by its number, from 1, among those that match the other fields. */
  readonly choice?: number;
}

export interface ReplayOptions {
  /** TLA+ only: the configuration file, relative to the spec's directory. */
  readonly config?: string;
  /** TLA+ only: directories with further modules, relative to the spec's directory. */
  readonly library?: readonly string[];
  /** Short for `set: { nodes }`. */
  readonly nodes?: number;
  /** Parameter values by name. Other parameters keep their defaults. */
  readonly set?: Readonly<Record<string, number | boolean | string>>;
  /** Values of the parameters that are fault budgets, by name. */
  readonly faults?: Readonly<Record<string, number>>;
  /** Selects one of several initial states: by its number, from 1, or by the values of some variables. */
  readonly initial?: number | ItfState;
  readonly steps: readonly (string | ReplayStep)[];
  /** A claim about the last state, like `expect` in a scenario. It changes only `expected` and `exitCode`. */
  readonly expect?: string;
}

export interface Replay extends ReplayReport {
  /** The failures at the last step: names of properties, names of actions that throw, or `deadlock`. */
  readonly failed: readonly string[];
}
