/** Sending a message that is already in flight changes nothing. A delivery removes the message. */
import type { UnorderedRules } from "./rules.ts";

export const SET: UnorderedRules = {
  order: "none",
  memoizes: false,
  sent: () => 1,
  taken: () => 0,
  lossless: null,
  unrepeating: "a repeat of a message is the same message",
};
