/** Which values servers have at the same time in some reachable state of a spec, whichever servers they are. */

import { MemoizedSteps } from "../../src/changes/diff/memoized-steps.ts";
import { Stepper } from "../../src/engine/step/stepper.ts";
import type { Spec } from "../../src/spec/define-spec.ts";

export function reachableTexts<Server>(
  spec: Pick<Spec, "resolve" | "instantiate">,
  parameters: Readonly<Record<string, number | boolean | string>>,
  textOf: (server: Server) => string,
): string[] {
  const model = spec.instantiate(spec.resolve(parameters));
  const { firstSlot, slotCount } = model.variables.find(({ name }) => name === "server")!;
  const stepper = new Stepper(model);
  const steps = new MemoizedSteps(stepper);
  const told = new Set<string>();
  const seen = new Set<string>();
  const left = stepper.initialStates().map((parts) => steps.numbersOf(parts));
  for (let state = left.pop(); state !== undefined; state = left.pop()) {
    const servers = steps.partsOf(state).slice(firstSlot, firstSlot + slotCount) as Server[];
    told.add(servers.map(textOf).sort().join("; "));
    for (const { numbers } of steps.expand(state)) {
      const key = numbers.join();
      if (seen.has(key)) continue;
      seen.add(key);
      left.push(numbers);
    }
  }
  return [...told].sort();
}
