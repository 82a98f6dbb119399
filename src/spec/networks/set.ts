/** A repeat of a message in flight is the same message; a delivery removes it. */
import type { UnorderedRules } from "./rules.ts";

export const SET: UnorderedRules = {
  order: "none",
  memoizes: false,
  sent: () => 1,
  taken: () => 0,
  lossless: null,
  unrepeating: "a repeat of a message is the same message",
};
