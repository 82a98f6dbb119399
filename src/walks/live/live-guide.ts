/** Converts a path on live nodes to a guide. The guide names steps as the engine orders them, with the driver's digests. */
import { RuleError } from "../../spec/errors.ts";
import { guideOf } from "../guide.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { WalkStep, WalkTrace } from "../system.ts";
import { type LiveState, looksSame } from "./live-state.ts";
import type { LiveChoice } from "./live-steps.ts";
import type { LiveSystem } from "./live-system.ts";

/** `system` runs on another driver process. Throws a RuleError if the path takes another course there. */
export function guideOfLivePath(live: LiveSystem, path: WalkTrace<LiveState>, system: ModelSystem): string {
  const start = system.starts.findIndex((ids) => matches(system, ids, live.starts[path.start]));
  if (start === -1) throw notRepeated(path, "its initial state");
  const steps: WalkStep<Ids>[] = [];
  for (const [at, { choice, to, threw }] of path.steps.entries()) {
    const from = steps.at(-1)?.to ?? system.starts[start];
    const step = stepsOf(system, from, choice as LiveChoice).find(
      (one) => one.threw === threw && matches(system, one.to, to),
    );
    if (step !== undefined) steps.push(step);
    // A command that leaves the digest unchanged may be a stuttering step, which a guide omits.
    else if (threw || !matches(system, from, to))
      throw notRepeated(path, `step ${at + 1}, ${choice.instance.words[0]},`);
  }
  return guideOf(system, { start, steps, failure: path.failure });
}

function stepsOf(
  system: ModelSystem,
  from: Ids,
  { instance, received }: LiveChoice,
): readonly WalkStep<Ids>[] {
  const { parts, model } = system.engine;
  const { receive } = model.actions[instance.kind];
  system.makeRoom();
  const message = receive === null ? -1 : parts.internMessage(receive.network.ordinal, received);
  const choice = system.choicesOf(from, instance).find((one) => one.message === message);
  return choice === undefined ? [] : system.steps(from, choice);
}

function matches({ engine }: ModelSystem, ids: Ids, { parts }: LiveState): boolean {
  return engine.transitions.values.all(ids).every((part, slot) => looksSame(part, parts[slot]));
}

function notRepeated({ failure }: WalkTrace<LiveState>, what: string): RuleError {
  return new RuleError(
    `${failure} failed in a random walk, but ${what} differed in another driver process; the driver is not deterministic, its reset keeps some state, or its digest omits some`,
  );
}
