/** Repeats a counterexample of a real library in new driver processes. */
import { evaluateAction } from "../../engine/evaluation/evaluate-spec.ts";
import { messagesFor } from "../../engine/evaluation/instances.ts";
import { type Parts, readerOf, type Stepper, type Successor } from "../../engine/step/stepper.ts";

/** `failedAction`: the ordinal of the action that throws in the state `end`, or null. */
export function expectSameOnFreshNodes(
  stepper: Stepper,
  steps: readonly Successor[],
  end: Parts,
  failedAction: number | null,
): void {
  const hooks = stepper.model.driverHooks;
  if (hooks === null) return;
  const last = failedAction === null ? steps.slice(-1) : failingCalls(stepper, end, failedAction);
  hooks.expectTrace(
    steps.flatMap(({ operations }) => operations),
    () => {
      for (const { instance, argument, from } of last)
        evaluateAction(instance, instance.action.receive === null ? null : argument, readerOf(from));
    },
  );
}

function failingCalls(
  { instances }: Stepper,
  from: Parts,
  action: number,
): Pick<Successor, "instance" | "argument" | "from">[] {
  return instances
    .filter((instance) => instance.action.ordinal === action)
    .flatMap((instance) =>
      messagesFor(instance, readerOf(from)).map((argument) => ({ instance, argument, from })),
    )
    .filter(({ instance, argument }) => evaluateAction(instance, argument, readerOf(from)).error !== null);
}
