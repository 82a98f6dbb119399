import { didYouMean } from "../did-you-mean.ts";
import { SpecError } from "../errors.ts";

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
/** The kind of fault that a step is, such as a crash or the loss of a message. */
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

/** Refuses a misspelt kind. `where` names the declaration. */
export function checkFaultKind(where: string, kind: FaultKind): void {
  if (!FAULT_KINDS.includes(kind))
    throw new SpecError(`${where}: unknown fault kind ${kind}${didYouMean(String(kind), FAULT_KINDS)}`);
}
