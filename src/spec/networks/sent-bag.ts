/** A bag that remembers delivered messages at count 0, as the classic Raft specifications do to send once. */
import { BAG } from "./bag.ts";
import type { UnorderedRules } from "./rules.ts";

export const SENT_BAG: UnorderedRules = { ...BAG, memoizes: true };
