/** The input and the result of a search for a behaviour that explains a log; see search.ts. */

import type { Instance } from "../../engine/evaluation/instances.ts";
import type { Codec } from "../../engine/parts/codec.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { Behaviour } from "./behaviours.ts";
import type { ClaimingLine } from "./claims.ts";
import type { FailureFinder } from "./properties.ts";
import type { StepMatcher } from "./steps.ts";

/** The next line of a machine. */
export interface Head {
  readonly machine: number;
  readonly line: ClaimingLine;
}

export interface Log {
  readonly machineCount: number;
  /** Returns the lines that may come next, the likeliest first; empty at the end. May block until a line arrives. */
  heads(positions: readonly number[]): readonly Head[];
}

export interface Problem {
  readonly log: Log;
  readonly starts: readonly Parts[];
  readonly steps: StepMatcher;
  readonly failureAt: FailureFinder;
  readonly codec: Codec;
  readonly unseen: readonly Instance[];
  readonly unseenMax: number;
  /** The maximum number of states in one pass. If null, the limit grows with the length of the log. */
  readonly statesMax: number | null;
  /** Called before work on a line. May throw a Stop. */
  readonly onLine: (line: ClaimingLine) => void;
  /** Called as soon as a violation is certain, and again after each later log line. */
  readonly onBroken: (soFar: LogSearchEnd) => void;
}

/** Thrown when the search reaches a limit. */
export class Stop extends Error {
  readonly by: "states" | "seconds";
  constructor(by: Stop["by"]) {
    super(`stopped at --max-${by}`);
    this.by = by;
  }
}

export interface LogSearchEnd {
  /** Set if a limit ended the search. The other fields then describe the best pass so far, and prove no mismatch. */
  readonly stoppedBy: Stop["by"] | null;
  readonly lineCount: number;
  /** The behaviours that explain the first `lineCount` lines, the most plausible first. */
  readonly frontier: readonly Behaviour[];
  /** The behaviours that cannot explain the next line, with or without further unseen steps. Empty if none is stuck. */
  readonly stuck: readonly Behaviour[];
  /** Whether the limit `unseenMax` may have cut off a behaviour. */
  readonly isCut: boolean;
  /** A violation found in the interleavings that were tried. It is uncertain: an untried interleaving may avoid it. */
  readonly suspected?: Behaviour["broken"];
  readonly widest: { readonly states: number; readonly line: ClaimingLine | null };
}
