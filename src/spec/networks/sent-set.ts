/** Everything ever sent stays deliverable: reordering and duplication without bound. */
import type { UnorderedRules } from "./rules.ts";

export const SENT_SET: UnorderedRules = {
  order: "none",
  memoizes: true,
  sent: () => 1,
  taken: (count) => count,
  lossless: "a message need never be delivered",
  unrepeating: "a message can be delivered again anyway",
};
