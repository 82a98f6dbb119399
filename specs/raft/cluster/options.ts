/** Raft: the options of `declareCluster`. */
import type { Outcome, State } from "dscheck";
import type { AnyFeature } from "../feature.ts";
import type { Rules, StatedRules } from "../protocol.ts";
import type { Unreduced } from "../reductions.ts";
import type { AppendEntriesResponse, Entry, Node, ServerRecord } from "../server.ts";

export interface ClusterOptions {
  /** Rules that are not given default to those of the paper. */
  readonly rules: StatedRules & Partial<Rules>;
  /** Features apply in order: each one changes the rules that result from the features before it. */
  readonly features?: readonly AnyFeature[];
  /** Fault budgets by name; usually the spec's parameters. A fault known to `m.hasFault` may be left out. */
  readonly faults?: object;
  /** Set this if servers can restart, but not through the faults restart, powerLoss, amnesia or corruption. */
  readonly restarts?: boolean;
  /** The number of elections that all servers together may start. */
  readonly maxElections: number;
  /** The number of client requests. Each request appends one entry. */
  readonly requests: number;
  /** Whether to declare the action `ClientRequest`. If false, a feature appends its own entries. */
  readonly clients?: boolean;
  /** Whether to declare the action `Timeout`. If false, a feature starts elections by calling `stand`. */
  readonly timeouts?: boolean;
  /**
   * Returns true once faults have stopped. `Timeout` is then disabled, and liveness.ts starts the elections.
   */
  readonly isCalm?: (s: State) => boolean;
  /**
   * The highest term in which `Timeout` starts an election. Elections started through `stand` ignore this bound.
   */
  readonly maxTerm?: number;
  /**
   * Whether a leader also sends its commit index in messages without entries. If false, followers learn of commits
   * later, and the model has far fewer states.
   */
  readonly heartbeats?: boolean;
  /** The maximum number of entries in one AppendEntries; 1 by default. */
  readonly entriesMax?: number;
  readonly loss?: number;
  readonly duplication?: number;
  /** Whether history variables record elections and commits. */
  readonly ghosts?: boolean;
  readonly unreduced?: Unreduced;
  /** Set by `defineRaft`. */
  readonly variant?: VariantOptions;
  /** Replaced rules that get a note if the search never uses them. */
  readonly watchedRules?: readonly string[];
  /** The steps that the spec passes to `m.startAfter`. The reduction `sending` stays on if they need it. */
  readonly prefix?: readonly string[] | undefined;
  /**
   * Set this if the spec adds actions and properties only through features, apart from those in specs/raft. Otherwise
   * the verdict states the assumption that the reductions hide nothing from them.
   */
  readonly hasOnlyFeatures?: boolean;
  /**
   * Returns the entry that a leader appends for a client request. If given, it overrides the reduction `entries`.
   * `request` is the number of the request, from 1.
   */
  readonly entryFor?: (me: ServerRecord, request: number) => Entry;
  /** Transforms leader i's state after each of its steps. A spec can use this hook to make a leader step down. */
  readonly led?: (me: ServerRecord, i: Node) => ServerRecord;
  /** Hook that adds an effect to a leader's append, such as a write to a modelled disk. Returns the next state. */
  readonly appended?: (s: State, i: Node, me: ServerRecord) => State;
  /** Hook that ends the AppendEntries handler. By default the handler sets follower i to `me` and sends `answer`. */
  readonly store?: (s: State, i: Node, me: ServerRecord, answer: Stored) => Outcome;
}

export interface VariantOptions {
  /** The features that the variant has supplied. Reports name them if a reduction turns out to be unsound. */
  readonly ownFeatures: readonly AnyFeature[];
  /** Those of them that are not packaged. Their names take precedence; see `m.ownNames`. */
  readonly withOwnNames?: readonly AnyFeature[];
  /** The parameter `learnIgnored`. */
  readonly learnIgnored: boolean;
}

/** The response to an AppendEntries whose term is not stale. */
export type Stored = AppendEntriesResponse & { readonly matchIndex: number };

/** Returns whether any of the named faults has a nonzero budget. `faults` is usually the spec's parameters. */
export function hasFault(faults: object, ...names: readonly string[]): boolean {
  // Look up each name: faults added on the command line do not appear when the parameters are enumerated.
  return names.some((name) => name in faults && Reflect.get(faults, name) !== 0);
}
