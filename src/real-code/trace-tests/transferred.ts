/**
 * The data that passes between the test's thread and the spec's. Values are in ITF, which tells sets from lists. Steps
 * share their equal parts, and a message between threads keeps that sharing.
 */
import type { CheckedOptions } from "../../check/options/options.ts";
import type { Itf, ItfState } from "../../engine/step/trace.ts";
import type { Missed } from "./api.ts";

/** The settings that choose the traces of a model. */
export interface WalkSettings {
  readonly walkCount: number;
  readonly seed: number;
  readonly depthMax: number;
  /** The actions of `tryDisabled`; null for traces without any disabled step. */
  readonly triedActions: readonly string[] | null;
}

export interface TraceRequest {
  readonly spec: string;
  /** The parameters and files of the spec, and the properties that traces must satisfy. */
  readonly options: CheckedOptions;
  readonly settings: WalkSettings;
}

/** A step without its state; see `PassingStep`. */
export interface ItfEvent {
  readonly action: string;
  readonly text: string;
  readonly node: string | null;
  readonly arguments: Readonly<Record<string, Itf>>;
  readonly received: readonly Itf[];
  readonly sent: readonly Itf[];
  /** For each FIFO link that gets a message: the positions of its messages in `sent`. */
  readonly fifoLinks: readonly (readonly number[])[];
  readonly lost: readonly Itf[];
  readonly doubled: readonly Itf[];
  readonly isFault: boolean;
  readonly isDisabled: boolean;
}

export interface ItfTrace {
  /** The path as a text; see walks/guide.ts. */
  readonly guide: string;
  readonly events: readonly ItfEvent[];
  /** The initial state, and the state after each event. A step that changes nothing repeats the same object. */
  readonly states: readonly ItfState[];
}

export interface TraceBatch {
  readonly traces: readonly ItfTrace[];
  /** Null until the last batch. */
  readonly missed: Missed | null;
}
