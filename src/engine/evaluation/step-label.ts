/** The label of a step: its action and those arguments that step properties see (spec/model/sees.ts). */

import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { SeenStep } from "../../spec/model/sees.ts";
import { value } from "../../spec/values/value.ts";
import type { Codec } from "../parts/codec.ts";
import { storing } from "./evaluate-spec.ts";
import { boundValue } from "./instances.ts";

export interface StepLabel extends SeenStep {
  /** The ordinal of the action. */
  readonly ordinal: number;
  /** The encoding of `values`, one character for each byte. It is the same in all workers. */
  readonly key: string;
}

/** Returns the label of a step, or null if no property sees its action. `argument`: the parameters, or the message. */
export function labelOf(codec: Codec, action: ActionDefinition, argument: unknown): StepLabel | null {
  const { name, ordinal, seenArguments } = action;
  if (seenArguments === undefined) return null;
  const given = argument as Record<string, unknown>;
  const fields = seenArguments.filter((one) => one in given).map((one) => [one, boundValue(given[one])]);
  const bytes = storing(
    () => `action ${name}: an argument that a step property sees`,
    name,
    () => codec.encode(value(Object.fromEntries(fields))),
  );
  return decodedLabel(codec, { action: name, ordinal }, bytes);
}

/** Returns a number above 0 for a label's action, which also tells whether the step stutters. */
export function actionCodeOf({ ordinal, isStuttering }: StepLabel): number {
  return 2 * ordinal + (isStuttering ? 2 : 1);
}

/** Returns a label with encoded values. Decoding leaves no proxies, and orders each Set by its content alone. */
export function decodedLabel(
  codec: Codec,
  step: Omit<StepLabel, "key" | "values">,
  bytes: Uint8Array,
): StepLabel {
  const key = Buffer.from(bytes).toString("latin1");
  return { ...step, key, values: codec.decode(bytes) as SeenStep["values"] };
}
