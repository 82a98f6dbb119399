/** A node crashes: it takes no steps (disable.ts), and messages to it wait. Only a restart fault brings it back. */
import { Set as ImmutableSet } from "immutable";
import type { Budget, Cell } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";
import type { DeclaringMethods } from "./declares.ts";
import { stoppedBy } from "./disable.ts";
import type { Environment } from "./environment.ts";

export function declareCrash(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const { nodes } = environment.context;
  const down = downOf(m, environment);
  m.action(
    "Crash",
    { i: nodes },
    (s, { i }) => {
      const before = s.get(down);
      return before.has(i) ? null : environment.resumed(s.spend(budget), i).set(down, before.add(i));
    },
    { fault: "crash" },
  );
  environment.noteScope(budget, { nodes: nodes.name, ...stoppedBy(environment.context) });
}

/** Returns the variable that holds the nodes that are down; the first fault that needs it declares it. */
export function downOf(m: DeclaringMethods, environment: Environment): Cell<ImmutableSet<Id>> {
  environment.down ??= m.cell("down", ImmutableSet<Id>());
  return environment.down;
}
