/** Like fifo, but sending a message that is already queued changes nothing. */
import type { FifoRules } from "./rules.ts";

export const FIFO_NO_REPEAT: FifoRules = {
  order: "fifo",
  appends: (isQueued) => !isQueued,
  lossless: null,
  unrepeating: "a queued message is not queued again",
};
