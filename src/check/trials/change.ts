/** A change of a check, and the command that results from it. */

import type { ParameterValues } from "../../search/bounds/declare.ts";
import type { Proposal } from "../options/changes.ts";
import { fitting, withValues } from "../options/changes.ts";
import { decisive, leavingOut } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { simulationOptions } from "../options/simulate-command.ts";

export interface Change {
  readonly values?: ParameterValues;
  /** The options that this mode refuses are dropped. */
  readonly mode?: "reduce" | "simulate";
  /** The properties to leave out. */
  readonly skip?: readonly string[];
  readonly options?: CheckedOptions["given"];
}

/** Returns the changed check. It has no limits, and no option for output or checkpoints. */
export function proposalOf(
  asked: CheckedOptions,
  { values = {}, mode, skip = [], options }: Change,
): Proposal {
  const { maxDepth, ...given } = decisive(givenIn(mode, asked));
  const fewer = skip.length > 0 && leavingOut(skip, asked.search.properties);
  return { given: { ...given, ...fewer, ...options }, parameters: withValues(asked.parameters, values) };
}

function givenIn(mode: Change["mode"], asked: CheckedOptions): CheckedOptions["given"] {
  if (mode === undefined) return asked.given;
  if (mode === "simulate") return { ...simulationOptions(asked), simulate: true };
  // `--reduce` never checks deadlocks.
  const { deadlock, ...given } = fitting("reduce", asked.given);
  return { ...given, reduce: true };
}
