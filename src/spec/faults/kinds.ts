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

/** Returns the kind of an action. With `fault: true`, the name of the built-in action `Restart` gives the kind. */
export function kindOf({
  name,
  fault,
}: {
  readonly name: string;
  readonly fault: FaultKind | null;
}): FaultKind | null {
  return fault === "other" && name === "Restart" ? "restart" : fault;
}

export function isRestart(kind: FaultKind | null): boolean {
  return kind === "restart" || kind === "amnesia";
}
