/** The data of a relaxed search (reduce/rounds/relaxed) that the main thread needs. It must not load the engine. */

/** Whether a relaxed search may take a step that only sends before the steps that lead to it. */
export type Relaxed = "with-early-sends" | "without-early-sends";

/**
 * "found": an exact search has given way only because messages pile up. "ignored": the relaxed search then had no verdict, so the
 * exact one runs until a limit, and may still find a violation.
 */
export type PileUp = "found" | "ignored";

/** A rule by which a search for any number of rounds adds behaviours to those of the spec. */
export type AddedBehaviour =
  | "lasting-messages"
  | "early-sends"
  | "stale-answers"
  | "opening-deliveries"
  | "jumps"
  | "any-amounts"
  | "placements";

export interface RelaxedRounds {
  /** The kinds of behaviour that the search has added. Each violation and each reached goal still has a real trace. */
  readonly added?: readonly AddedBehaviour[];
  /** The call of `m.rounds` that dscheck has inferred, as source code. */
  readonly inferred?: string;
}

/** Describes the bounded check that should replace a refused one. */
export interface BoundedCheck {
  /** Whether `m.rounds` would apply to it. */
  readonly hasRounds: boolean;
  /** The rounds that a suspicion has needed. */
  readonly rounds?: number;
}

const IN_WORDS: Readonly<Record<AddedBehaviour, string>> = {
  "lasting-messages": "messages arrive repeatedly",
  "early-sends": "heartbeats leave early",
  "stale-answers": "answers to stale messages arrive unasked",
  "opening-deliveries": "a message that starts a round arrives unasked",
  jumps: "nodes skip rounds",
  "any-amounts": "s.left counts in any order",
  placements: "a node that lags has any earlier round",
};

export function addedInWords(added: readonly AddedBehaviour[]): string {
  return new Intl.ListFormat("en-GB").format(added.map((one) => IN_WORDS[one]));
}
