/** A bag that keeps delivered messages with count 0, as the classic Raft specs do to send each message once. */
import { BAG } from "./bag.ts";
import type { UnorderedRules } from "./rules.ts";

export const SENT_BAG: UnorderedRules = { ...BAG, memoizes: true };
