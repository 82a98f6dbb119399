/** Chooses the steps of the seeded walks on the unchanged model. */
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import type { Random } from "../../../walks/random.ts";
import type { WalkStep } from "../../../walks/system.ts";

/** Timeouts and faults undo progress, and heartbeats make none. So a walk usually passes such a step over. */
const CHANCE = { disruption: 0.03, sending: 0.2 };

/** Returns one of the steps that `isAllowed` accepts; null if there is none. */
export function randomStep(
  system: ModelSystem,
  state: Ids,
  random: Random,
  isAllowed: (step: WalkStep<Ids>) => boolean,
): WalkStep<Ids> | null {
  const choices = system.choices(state);
  let passedOver: WalkStep<Ids> | null = null;
  system.makeRoom();
  while (choices.length > 0) {
    const at = random.below(choices.length);
    const steps = system.steps(state, choices[at]).filter(isAllowed);
    choices[at] = choices.at(-1)!;
    choices.pop();
    if (steps.length === 0) continue;
    const step = random.pick(steps);
    if (random.chance(chanceOf(step))) return step;
    if (passedOver === null || chanceOf(step) > chanceOf(passedOver)) passedOver = step;
  }
  return passedOver;
}

function chanceOf({ effect, choice, isFault }: WalkStep<Ids>): number {
  if (effect === undefined) return 1;
  if (isFault || effect.passesBound) return CHANCE.disruption;
  return choice.message < 0 && effect.variables.length === 0 ? CHANCE.sending : 1;
}
