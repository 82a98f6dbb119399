/** Says what to do about a deadlock that is no bug of the protocol. */
import type { Violation } from "../../engine/step/trace.ts";
import type { RunInfo } from "../run-info.ts";

const DEADLOCK_REMEDY = "If the protocol may end here, declare that with m.final(), or use --no-deadlock.";
const RECOVERY_REMEDY =
  'If a fault ends an outage, give its action the option { fault: "heal" }, or give it { fault: "restart" } and give the crash { fault: "crash" }. If it is a retry, make it an ordinary action with m.budget().';

/** The message names the faults that are possible in the deadlock. One of the spec's own may be meant as progress. */
export function deadlockRemedy({ message }: Violation, { declared }: Partial<RunInfo>): string {
  const [, names = ""] = /([^;]*) (?:is a fault|are faults)/.exec(message) ?? [];
  const faults = names.trim().split(", ");
  const isOwn = declared?.actions.some(({ name, isBuiltIn }) => !isBuiltIn && faults.includes(name));
  return isOwn ? `${RECOVERY_REMEDY} ${DEADLOCK_REMEDY}` : DEADLOCK_REMEDY;
}
