/** Small protocols that lose a combination if a part of the relaxed search is removed. Each comment names that part. */
import type { Part } from "./random-parts.ts";
import { type Plan, planOf } from "./random-protocol.ts";

const planWith = (seed: number, ...parts: Part[]): Plan => ({ ...planOf(seed), parts });

export const FIRST_SAMPLES: readonly Plan[] = [
  planWith(13513, "preVotes"), // openers and restorings
  planWith(1568, "ids"), // amounts below the limit, jumps and placements
  planWith(81, "probes"), // the fields that a stale answer reads
  planWith(4124, "jumps"), // the fields that a step into a round reads
  planWith(683, "heartbeats"), // step properties of local moves
];

export const FURTHER_SAMPLES: readonly Plan[] = [
  planWith(29472, "echoes", "answers"), // echoes, and answers to answers
  planWith(7279, "leftovers", "guards"), // the amount 0, and the spreading of unknown fields
  planWith(212, "leftovers"), // that spreading along known steps
  planWith(6066, "ids"), // amounts in another order, and claims in dominance pruning
  planWith(73, "heartbeats"), // the check of disregarded failures after an event
  planWith(77, "leader"), // competing nodes
  planWith(526, "choices"), // the further targets of an offer
  planWith(444, "handover"), // lasting messages for an opener on a bag
];
