/** The error for a path on which the spec itself fails. Code cannot be tested against such a spec. */
import { EXIT, UserError } from "../../../base/errors.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import type { TestedModel } from "./tested-model.ts";

export function failedPathError({ model, run, paths }: TestedModel, path: WalkTrace<Ids>): UserError {
  const { system, events } = paths;
  const texts = path.steps.flatMap((step, at) => {
    const from = path.steps[at - 1]?.to ?? system.starts[path.start];
    if (step.to !== from) return events.eventOf(system, from, step).text;
    return at === path.steps.length - 1 ? step.choice.instance.words[0] : [];
  });
  const property = model.properties.find(({ name }) => name === path.failure);
  const code =
    property === undefined ? EXIT.actionThrew : property.kind === "step" ? EXIT.step : EXIT.invariant;
  const where = texts.length === 0 ? "in an initial state" : `after ${texts.join(", ")}`;
  return new UserError(
    code,
    `${run.file}: ${path.failure} fails in the spec itself, ${where}; repair the spec first, with the trace of ${run.command}`,
  );
}
