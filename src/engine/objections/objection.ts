/**
 * An objection says why an attempt cannot give the verdict. It is a fact about the spec, as plain data that can cross
 * threads. It does not say what to do next: next-plan.ts decides that.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { FrontEndRemark } from "../../spec/model/front-end.ts";
import type { IgnoreOff, MessagesToKeep } from "../../spec/state/ignoring.ts";
import type { Splits } from "../split/plan.ts";
import type { PathsProgress, PathsTurn } from "./paths.ts";

/** `because` states the fact in words. */
export type Objection = { readonly because: string } & (AboutReductions | AboutPaths | AboutSets);

export type ObjectionReason = Objection["reason"];

type AboutReductions =
  /** The loaded model has any number of rounds, so a search of levels would never end. */
  | { readonly reason: "unlimited-rounds" }
  /** A small model fails without these shortcuts, or a property has read a value that they change (`m.hides`). */
  | { readonly reason: "hiding-shortcuts"; readonly shortcuts: readonly SwitchedOffShortcut[] }
  /** A Set or Map has so many values that storing it by key is faster. */
  | { readonly reason: "large-collection"; readonly splits: Splits }
  /** Skipping idle steps could change a verdict, for example because an action reads the network. */
  | { readonly reason: "needs-idle-steps" }
  /** `m.ignore` could change a verdict on these networks, for example because a property reads one. */
  | { readonly reason: "needs-messages"; readonly networks: readonly IgnoreOff[] }
  /** The test that dscheck learns for an `m.ignore` has dropped a message that matters. `learned` keeps that message. */
  | { readonly reason: "wrong-drop"; readonly learned: MessagesToKeep }
  /** The written test of an `m.ignore` is false. The check then fails with that error, unless it finds a violation. */
  | { readonly reason: "false-ignore"; readonly network: IgnoreOff; readonly statesSearched: number }
  /** A TLA+ spec is not symmetric. The remark is the warning to print. */
  | { readonly reason: "asymmetric"; readonly remark: FrontEndRemark }
  /** The spec breaks a rule of dscheck: it is impure, for example, or it is written in TypeScript and not symmetric. */
  | { readonly reason: "broken-rule" }
  /** The spec or dscheck has another error. A failure of the system, such as a full disk, is no objection. */
  | { readonly reason: "error" };

/** `progress` is null if the search by paths has not begun. */
type AboutPaths =
  /** A search of sets is large, and far from its end. */
  | { readonly reason: "large-search"; readonly turn: PathsTurn }
  /** The search by paths has done the work of its turn. */
  | { readonly reason: "long-paths"; readonly progress: PathsProgress | null }
  /** A single instance of an action or property is not symmetric, as the search by paths needs it for symmetry. */
  | { readonly reason: "asymmetric-instance" }
  /** The spec breaks a condition of the search by paths, or has paths without a real trace. `advice` says that to the user. */
  | { readonly reason: "unfit-paths"; readonly progress: PathsProgress | null; readonly advice?: string };

/** The other objections of `--reduce`. */
export interface AboutSets {
  readonly reason: /** The declarations rule the method out. For example, the spec has no nodes, or only temporal properties. */
    | "unfit-model"
    /** The search shows that sets of states do not suit the spec. For example, no step involves only one node. */
    | "unfit-steps"
    /** The local steps of one node may never end. */
    | "large-closure"
    /** The relaxed search must let messages arrive repeatedly. It begins that attempt by itself, without a new plan. */
    | "needs-lasting-messages"
    /** An action or a property breaks a condition of `m.rounds`. For example, no method for any rounds accepts `term + 2`. */
    | "breaks-rounds"
    /** A message of an old round has an effect. */
    | "stale-effect"
    /** A set of states has more different rounds than it can store. */
    | "too-many-rounds"
    /** A walk shows that a value, such as a log, collects rounds forever. */
    | "endless-growth"
    /** An action sends ever more copies of a message, as a free heartbeat does. */
    | "pile-up"
    /** A test that ran apart from the compact search has failed, or has read more than the search assumed. */
    | "tester-disagrees"
    /** The relaxed search has done much work. A mistake can make a model far larger, or infinite. */
    | "long-search"
    /** A search that can only find a violation has found none. */
    | "nothing-found"
    /** A failure or a goal of the relaxed search has no real trace. */
    | "no-real-trace";
  /** Set if a property is the cause. */
  readonly property?: string;
  /** The declaration of the action or property that is the cause, in the bundle. */
  readonly location?: SourceLocation;
  /** Set if `because` is already worded as the refusal of any number of rounds. */
  readonly bounded?: BoundedCheck;
  /** With "no-real-trace": whether the search has let heartbeats leave early. */
  readonly hasSentEarly?: boolean;
  /** With "no-real-trace": the path of the relaxed search. */
  readonly suspicion?: Suspicion;
  /** Set if dscheck could not infer the rounds. */
  readonly hasNoClock?: true;
  /** Set if the attempt has also met an error that is certainly the spec's: an impurity, or an error in a reachable state. */
  readonly specError?: string;
}

const OF_WRONG_SPEC: readonly ObjectionReason[] = ["broken-rule", "error", "asymmetric", "false-ignore"];

/** Returns the error of the spec that an objection reports. Without one, it says only that a method does not suit the spec. */
export function specErrorIn(objection: Objection): string | undefined {
  if (OF_WRONG_SPEC.includes(objection.reason)) return objection.because;
  return "specError" in objection ? objection.specError : undefined;
}

export const NOTHING_FOUND: Objection = { reason: "nothing-found", because: "it found no violation" };

/** A path to a failure that may need added behaviours. It is no counterexample. */
export interface Suspicion {
  /** The property or action that fails at the end of the path, or in one more step. */
  readonly property: string;
  readonly steps: readonly SuspectedStep[];
}

export interface SuspectedStep {
  readonly round: number;
  /** The action with its arguments and its message. */
  readonly text: string;
  /** Set if the search has added this step: how it differs from a real one. */
  readonly added?: string;
}

/** Describes the bounded check that should replace a refused one. */
export interface BoundedCheck {
  /** Whether `m.rounds` would apply to it. */
  readonly hasRounds: boolean;
  /** The rounds that a suspicion has needed. */
  readonly rounds?: number;
}

/** A shortcut that dscheck has switched off for the check. */
export interface SwitchedOffShortcut {
  readonly shortcut: string;
  /** The finding of the test, such as "a violation of ElectionSafety". */
  readonly hides: string;
  /** The command that checks the model of the test. */
  readonly command: string;
  /** Set if the finding appears only when all of these shortcuts are off. Each has an entry. */
  readonly group?: readonly string[];
  /** Set if no test has failed, but this property has read a field that the shortcut changes (`m.hides`). */
  readonly readBy?: string;
}
