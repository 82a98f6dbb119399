/** The state machine as its clients see it, for `m.linearizable`: a command returns how many commands have run. */
import type { SequentialObject } from "dscheck";

export const COUNTER: SequentialObject<number, "increment", number> = {
  initial: 0,
  apply: (count) => [count + 1, count + 1],
};
