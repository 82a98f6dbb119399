/** Converts the last steps of a behaviour that explains a log into a trace for the viewer. */

import { actionText } from "../../../engine/step/step-text.ts";
import type { Stepper } from "../../../engine/step/stepper.ts";
import type { TraceStep } from "../../../engine/step/trace.ts";
import { BLANK_STEP } from "../../../engine/step/trace.ts";
import { actionStep } from "../../../engine/step/trace-step.ts";
import { type LinkedTrace, type RecomputedStep, replayed } from "../behaviours.ts";
import type { SourceAccess } from "../explain.ts";
import type { StepAt } from "../result.ts";

/** The trace shows only this many steps, because each step holds the whole state, which grows with the log. */
const STEPS_MAX = 200;

export function stepLabel({ action, unseen, line }: Pick<StepAt, "action" | "unseen" | "line">): string {
  return `${action}, ${unseen ? "unlogged, before " : ""}line ${line}`;
}

export function prefixTrace(stepper: Stepper, source: SourceAccess, path: LinkedTrace): TraceStep[] {
  const last: RecomputedStep[] = [];
  for (const made of replayed(path)) if (last.push(made) > STEPS_MAX) last.shift();
  // Re-encode each value to get a canonical field order, because the viewer identifies a message by its text.
  const canonical = (value: unknown): unknown => stepper.codec.decode(stepper.codec.encode(value));
  const known = new Map<unknown, unknown>();
  const stateOf = (parts: readonly unknown[]) =>
    stepper.stateOf(
      parts.map((part) => (known.has(part) ? known : known.set(part, canonical(part))).get(part)),
    );
  const first = { ...BLANK_STEP, state: stateOf(last[0]?.before ?? path.start) };
  const steps = last.map(({ link: { step, line, isUnseen }, before, after }, at): TraceStep => {
    const { instance } = step;
    const argument = instance.action.receive === null ? step.argument : canonical(step.argument);
    const operations = step.operations.map((one) =>
      one.kind.network === null ? one : { ...one, operand: canonical(one.operand) },
    );
    const text = actionText(instance, argument);
    return {
      ...actionStep(stepper, {
        ...step,
        argument,
        operations,
        text,
        from: before,
        parts: after,
        ignored: [],
      }),
      step: at + 1,
      action: stepLabel({ action: text, unseen: isUnseen, line: line.line }),
      location: source.place(instance.action.location),
      state: stateOf(after),
    };
  });
  return [first, ...steps];
}
