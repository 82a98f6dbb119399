/** The reasons why a search is incomplete, as values of CONTROL.interrupt. */
export const STOP = {
  none: 0,
  interrupt: 1,
  seconds: 2,
  memory: 3,
  states: 4,
  capacity: 5,
  depth: 6,
  /** The search finished, but it sampled only some of the states. */
  sample: 7,
  /** The search finished, but a temporal property holds only because bounds end every behaviour. */
  bounds: 8,
  /** The disk that holds the states is nearly full. */
  disk: 9,
} as const;

/** The things for which memory can run out. CONTROL.full is an index into this list. */
export const FULL = ["states", "values", "values of one variable", "levels"] as const;
export type Full = (typeof FULL)[number];
