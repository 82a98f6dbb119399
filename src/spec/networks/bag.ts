/** Counts copies; a delivery takes one. Messages may arrive in any order, late, or never. */
import type { UnorderedRules } from "./rules.ts";

export const BAG: UnorderedRules = {
  order: "none",
  memoizes: false,
  sent: (count) => count + 1,
  taken: (count) => count - 1,
  lossless: null,
  unrepeating: null,
};
