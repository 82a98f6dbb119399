/**
 * The facts that a relaxed search has learned. The search starts again whenever one of them changes a box, and it keeps them.
 * docs/internals/relaxed-search.md has the argument for each rule.
 */
import type { Check } from "../../../engine/properties/check.ts";
import type { AddedBehaviour } from "../../../search/methods/relaxed.ts";
import type { FieldMask } from "../../sets/field-mask.ts";
import { AssumptionChanged } from "../../sets/locality.ts";
import type { Waypoint } from "../confirm/waypoint.ts";
import type { InferredRounds } from "../infer/inferred-rounds.ts";

/** The records in the open round that agree on their strings and booleans; see live-fields.ts. */
export interface RecordGroup {
  read: FieldMask;
  unknown: FieldMask;
  /** For each group that a step leads to: the fields that some such step does not write. */
  readonly carried: Map<RecordGroup, FieldMask>;
}

export class Relaxation {
  readonly rules = new Set<AddedBehaviour>();
  readonly allowsEarlySends: boolean;
  /** Null if the spec declares its rounds. */
  readonly inferred: InferredRounds | null;
  /** The names of the fields that closing keeps. */
  readonly keptFields = new Set<string>();
  readonly groups = new Map<string, RecordGroup>();
  /** The answers to stale messages, as messages of the open or the initial round. */
  readonly answers = new Set<number>();
  /** The patterns of the tests of stale messages that have passed. */
  readonly tried = new Set<string>();
  /** The actions that have a step in the test of a stale message. */
  readonly takenWhenStale = new Set<number>();
  /** The messages that have moved a node to the next round, with the round of a lagging node. */
  readonly openers = new Set<number>();
  /** The operations that restore the forgotten fields with which a node has entered the next round. */
  readonly restorings = new Set<number>();
  /** By the name of a failure, or by a goal or premise: the way to it. */
  readonly waypoints = new Map<string | Check, readonly Waypoint[]>();
  /** The pairs of a record and a message that all closures have tried. */
  deliveryCount = 0;
  /** Called for each record of a closure, because closing a single box may never end. It may throw an objection. */
  onClosing: (closureSize: number) => void = () => {};

  constructor(allowsEarlySends: boolean, inferred: InferredRounds | null) {
    this.inferred = inferred;
    this.allowsEarlySends = allowsEarlySends;
  }

  get isLasting(): boolean {
    return this.rules.has("lasting-messages");
  }

  /** Drops the facts that depend on which fields hold rounds. */
  forgetNumbered(): void {
    for (const facts of [this.answers, this.tried, this.openers, this.restorings]) facts.clear();
  }

  /** Throws an AssumptionChanged unless messages already last. */
  needLasting(): void {
    if (this.isLasting) return;
    this.rules.add("lasting-messages");
    throw new AssumptionChanged();
  }
}
