/** The result of checking a log, as plain data. It is also the JSON report; docs/real-code/CONFORM.md lists the fields. */
import type { Itf, Place } from "../../engine/step/trace.ts";

export interface LogPlace {
  readonly file: string;
  /** The line number in the file, from 1. Empty and ignored lines count. */
  readonly line: number;
}

/** A condition in the spec's source, and its value. */
export interface EvaluatedCondition {
  readonly text: string;
  readonly value: boolean;
  /** Whether this value makes the enclosing function return no outcome, as a failed guard does. */
  readonly refuses: boolean;
  readonly location: Place;
}

/** A step and its log line. An unseen step has no line of its own, so it gets the next line. */
export interface StepAt extends LogPlace {
  readonly action: string;
  readonly unseen: boolean;
  readonly location: Place | null;
}

export interface SpecValue {
  /** The path of the value, such as `server[n1].term`. */
  readonly what: string;
  readonly spec: Itf;
  /** The step that last changed the value. Null if it is still the initial value, or is not part of the state. */
  readonly written: StepAt | null;
}

export interface WrongValue extends SpecValue {
  readonly logged: Itf;
}

/** The reasons why a step can fail to match a line, in the order in which they are tested. */
export const CAUSES = ["state", "argument", "message", "guard", "refused", "assertion", "result"] as const;

export interface LogMismatch extends LogPlace {
  readonly event: string;
  readonly text: string;
  readonly cause: (typeof CAUSES)[number];
  /** The cause in one sentence. */
  readonly reason: string;
  /** The source location of the guard, assertion, action or variable. */
  readonly location: Place | null;
  readonly differences: readonly WrongValue[];
  /** `conditions`: the last conditions that the closest step evaluated. `reads`: the values that this step read. */
  readonly conditions: readonly EvaluatedCondition[];
  readonly reads: readonly SpecValue[];
  /** The steps without a log line that were assumed to happen just before this line. */
  readonly assumed: readonly string[];
  /**
   * The enabled steps. Steps of the nodes that the line names come first. If an action's argument ranges over values
   * that are computed from the state, the step is listed with only one of these values.
   */
  readonly enabled: readonly string[];
}

export interface BrokenProperty {
  readonly kind: "invariant" | "step";
  readonly property: string;
  readonly instance: string;
  readonly meaning: string;
  /** The text from the option `explain` of the invariant. */
  readonly explanation?: string;
  readonly location: Place | null;
  /** The step that led to the violation; null if an initial state violates the property. */
  readonly step: StepAt | null;
  readonly reads: readonly SpecValue[];
}

export interface LogResult {
  readonly files: readonly string[];
  readonly verdict: "conforms" | "violated" | "mismatch" | "stopped" | "failed";
  readonly exitCode: number;
  /** The number of lines that a behaviour of the spec explains. Lines that the map ignores do not count. */
  readonly lines: number;
  /** The number of spec states that are consistent with the explained lines. */
  readonly frontier: number;
  readonly widest: { readonly states: number; readonly at: LogPlace | null };
  /** One mismatch per stuck machine, the likeliest culprit first. If the verdict is "stopped", they are unproven. */
  readonly mismatches: readonly LogMismatch[];
  readonly violation: BrokenProperty | null;
  /** The number of steps of each action in the behaviour that explains the lines. */
  readonly taken: Readonly<Record<string, { readonly logged: number; readonly unseen: number }>>;
  readonly notes: readonly string[];
  /** The error that prevented a verdict, or null. */
  readonly error: (LogPlace & { readonly message: string }) | null;
}
