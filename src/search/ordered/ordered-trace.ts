/** Converts a finding of the ordered search into a Violation. */
import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { failedProperties } from "../../engine/step/evaluate.ts";
import { NO_MESSAGES } from "../../engine/step/step-text.ts";
import { type Parts, Stepper } from "../../engine/step/stepper.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import { traceStep, withRelevance } from "../../engine/step/trace-step.ts";
import type { Model } from "../../spec/model/model.ts";
import { type OrderedFinding, takesStepsBeforeError } from "../../spec/model/ordered.ts";

export function violationOf(model: Model, finding: OrderedFinding): Violation {
  return withReplay(model, plainViolationOf(finding));
}

/** Adds the data of a replay, if the trace can be replayed. */
export function withReplay(model: Model, plain: Violation): Violation {
  const replay = () => retraced(new Stepper(model), plain.trace, plain.property);
  return { ...plain, ...supposing(() => takesStepsBeforeError.during(true, replay)) };
}

/** Converts a finding without evaluating the spec. */
export function plainViolationOf({ steps, ...finding }: OrderedFinding): Violation {
  const trace = steps.map(
    ({ call, ...rest }, step): TraceStep => ({
      ...{
        step,
        action: call && call.name + call.text,
        actionName: call?.name ?? null,
        arguments: call?.arguments ?? {},
      },
      ...{ ...rest, ...NO_MESSAGES, fault: false, enabled: [], relevant: false, choice: null },
    }),
  );
  return { ...finding, trace, reads: [] };
}

/**
 * Replays a trace, without side effects. Adds the data that a scenario file needs, and the values that the property
 * read. Throws if a step cannot be replayed.
 */
function retraced(
  stepper: Stepper,
  steps: readonly TraceStep[],
  property: string,
): Pick<Violation, "trace" | "reads" | "falseConjunct"> {
  const states: Parts[] = [];
  const trace = steps.map((step, at) => {
    const wanted = JSON.stringify(step.state);
    const fits = (parts: Parts): boolean => JSON.stringify(stepper.stateOf(parts)) === wanted;
    const made =
      at === 0
        ? null
        : stepper
            .expand(states[at - 1])
            .successors.find(({ text, parts }) => text === step.action && fits(parts));
    const parts = made === null ? stepper.initialStates().find(fits) : made?.parts;
    if (made === undefined || parts === undefined) throw new Error("bug in dscheck: cannot replay the trace");
    states.push(parts);
    return { ...step, ...traceStep(stepper, at, made, parts) };
  });
  const actions = steps.slice(1).map(({ actionName }) => actionName!);
  const { reads = [], falseConjunct } =
    supposing(() => failedProperties(stepper, { states, actions, label: null }))?.find(
      ({ name }) => name === property,
    ) ?? {};
  return { trace: withRelevance(trace, reads), reads, ...(falseConjunct && { falseConjunct }) };
}
