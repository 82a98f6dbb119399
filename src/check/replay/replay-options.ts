/** The options of `replay()`, and its result. */

import type { Itf, ItfState } from "../../engine/step/trace.ts";
import type { ReplayReport } from "../../report/formats/replay-json.ts";
import type { CheckOptions } from "../options/check-options.ts";

/** A step with details that select it when several enabled steps have the same name. */
export interface ReplayStep {
  /** The step as traces name it: `HandleVote(n1->n2)`. */
  readonly action: string;
  /** For a step that delivers a message: some fields of the message, in ITF. */
  readonly message?: Itf;
  /** Some of the arguments by name, in ITF. */
  readonly arguments?: Readonly<Record<string, Itf>>;
  /** If several successors match the other fields, the number of the one to take, counted from 1. */
  readonly choice?: number;
}

/** The options of `replay`. */
export interface ReplayOptions
  extends Pick<CheckOptions, "nodes" | "set" | "faults" | "messageFields" | "allowNotes"> {
  /** Whether a doubt sets `error` and `exitCode`. It never changes `failed`. Default: true, but false for TLA+. */
  readonly strict?: boolean;
  /** TLA+ only: the configuration file, relative to the spec's directory. */
  readonly config?: string;
  /** TLA+ only: directories with further modules, relative to the spec's directory. */
  readonly library?: readonly string[];
  /** The abstract spec and the map of a refinement check, relative to the spec's directory. */
  readonly refines?: string;
  readonly map?: string;
  /** Selects one of several initial states: by its number, from 1, or by the values of some variables. */
  readonly initial?: number | ItfState;
  readonly steps: readonly (string | ReplayStep)[];
  /** A claim about the last state, like `expect` in a scenario. It changes only `expected` and `exitCode`. */
  readonly expect?: string;
}

/** The result of `replay`: the steps that were taken, and what failed. */
export interface Replay extends ReplayReport {
  /** The failures of the last step. Each item is a property's name, the name of an action that threw, or `deadlock`. */
  readonly failed: readonly string[];
}
