/** Says what to do about a deadlock that is no bug of the protocol. */
import type { Violation } from "../../engine/step/trace.ts";
import { setMembers } from "../itf.ts";
import type { RunInfo } from "../run-info.ts";

const DEADLOCK_REMEDY = "If the protocol may end here, declare that with m.final(), or use --no-deadlock.";
const ENDLESS_REMEDY =
  "If the protocol may rightly wait or run forever from here, declare such states with m.final() too. A final state may have steps.";
const RECOVERY_REMEDY =
  'If a fault ends an outage, give its action the option { fault: "heal" }, or give it { fault: "restart" } and give the crash { fault: "crash" }. If it is a retry, make it an ordinary action with m.budget().';
const ACTOR_REMEDY =
  "An action is disabled while the first node among its arguments is down. If that node does not take the step, give the action the option by, such as { by: null }.";

/** The message names the faults that are possible in the deadlock. One of the spec's own may be meant as progress. */
export function deadlockRemedy(
  { message, trace, cannotEnd }: Violation,
  { declared }: Partial<RunInfo>,
): string {
  const [, names = ""] = /([^;]*) (?:is a fault|are faults)/.exec(message) ?? [];
  const faults = names.trim().split(", ");
  const isOwn = declared?.actions.some(({ name, isBuiltIn }) => !isBuiltIn && faults.includes(name));
  const remedies = [
    ...(isOwn ? [RECOVERY_REMEDY] : []),
    ...(endsWithCrashedNode(trace, declared) ? [ACTOR_REMEDY] : []),
    cannotEnd ? ENDLESS_REMEDY : DEADLOCK_REMEDY,
  ];
  return remedies.join(" ");
}

/** Only the built-in crash disables actions. Without it, `down` may be a variable of the spec. */
function endsWithCrashedNode(trace: Violation["trace"], declared: RunInfo["declared"] | undefined): boolean {
  if (!declared?.actions.some(({ name, isBuiltIn }) => isBuiltIn && name === "Crash")) return false;
  const { down } = trace.at(-1)!.state;
  return down !== undefined && (setMembers(down) ?? []).length > 0;
}
