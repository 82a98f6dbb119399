/** The kinds of fault. A faulty step carries its kind, so that reports need not guess it from the action's name. */
export const FAULT_KINDS = [
  "crash",
  "restart",
  "amnesia",
  "partition",
  "heal",
  "disconnect",
  "loss",
  "duplication",
  "write-error",
  "pause",
  "clock-jump",
  "corruption",
  "other",
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];
