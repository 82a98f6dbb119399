/**
 * A client on a node that restarts may forget its open call, or may have stored it. The fault cannot know which, so it
 * only marks the call as interrupted. The call can still end as usual. If the client calls again instead, it times out.
 */
import type { State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { History } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";
import type { Monitor, RestartEvent } from "./monitor.ts";

/** Reports the restart of a node to each monitor. */
export function interruptCalls(s: State, monitors: Iterable<StateVariable>, node: Id): State {
  let next = s;
  for (const kind of monitors)
    next = next.record({ kind } as History<Monitor, RestartEvent>, { does: "restarts", node });
  return next;
}
