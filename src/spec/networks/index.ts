/** The network kinds by name. */
import { BAG } from "./bag.ts";
import { FIFO } from "./fifo.ts";
import { FIFO_NO_REPEAT } from "./fifo-no-repeat.ts";
import type { NetworkRules } from "./rules.ts";
import { SENT_BAG } from "./sent-bag.ts";
import { SENT_SET } from "./sent-set.ts";
import { SET } from "./set.ts";

export type { FifoRules, NetworkRules, UnorderedRules } from "./rules.ts";

/** Each kind is described in its own file in this folder. */
export const NETWORK_KINDS = ["bag", "sent-bag", "set", "sent-set", "fifo", "fifo-no-repeat"] as const;
export type NetworkKind = (typeof NETWORK_KINDS)[number];

export const NETWORK_RULES: Readonly<Record<NetworkKind, NetworkRules>> = {
  bag: BAG,
  "sent-bag": SENT_BAG,
  set: SET,
  "sent-set": SENT_SET,
  fifo: FIFO,
  "fifo-no-repeat": FIFO_NO_REPEAT,
};
