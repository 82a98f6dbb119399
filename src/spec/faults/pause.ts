/**
 * A process pauses, as for garbage collection: it takes no step, messages to it wait, and time continues. It resumes
 * with its memory intact. Resuming costs no budget and is weakly fair, because an endless pause is a crash.
 */
import { Set as ImmutableSet } from "immutable";
import type { Budget } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";
import type { DeclaringMethods } from "./declares.ts";
import { stoppedBy } from "./disable.ts";
import type { Environment } from "./environment.ts";

export function declarePause(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const { nodes } = environment.context;
  const paused = m.cell("paused", ImmutableSet<Id>());
  environment.paused = paused;
  m.action(
    "Pause",
    { i: nodes },
    (s, { i }) => environment.runs(s, i) && s.spend(budget).update(paused, (all) => all.add(i)),
    { fault: "pause", meaning: "the node pauses without noticing, while the other nodes continue" },
  );
  m.fair(
    m.action("Resume", { i: nodes }, (s, { i }) => environment.isPaused(s, i) && environment.resumed(s, i)),
  );
  environment.noteScope(budget, { nodes: nodes.name, status: "paused", ...stoppedBy(environment.context) });
}
