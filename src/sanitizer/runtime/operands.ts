/** Refuses `undefined` and `NaN` as operands (lint/operands.ts), because every comparison with them is false. */
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { refuseMistake } from "../../spec/values/mistakes.ts";

/** `text` is the operand as the spec writes it. */
export function operand(given: unknown, text: string): unknown {
  if ((given === undefined || Number.isNaN(given)) && currentAttempt() !== null)
    refuseMistake(
      `compares or computes with ${text}, which is ${given}; test for a missing value first, or give it a default with ??`,
    );
  return given;
}
