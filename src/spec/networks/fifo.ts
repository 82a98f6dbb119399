/** One queue for each ordered pair of nodes, like TCP. A message that no action takes blocks those behind it. */
import type { FifoRules } from "./rules.ts";

export const FIFO: FifoRules = {
  order: "fifo",
  appends: () => true,
  lossless: null,
  unrepeating: null,
};
