/** The data of a relaxed search (reduce/rounds/relaxed) that the main thread needs. It must not load the engine. */

/** A rule by which a search in the order of rounds adds behaviours to those of the spec. */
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
