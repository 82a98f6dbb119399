/**
 * Tests whether a deadlock is due to a retry that `--vary` has switched off, because the spec declares it as a fault.
 * The trace must have another fault, such as a loss, and the protocol must continue once the retry is on again.
 */
import { isDeepStrictEqual } from "node:util";
import { is } from "immutable";
import type { SizedModel } from "../../bounds/declare.ts";
import { FAULT_KINDS, isFaultKind } from "../../spec/faults/kinds.ts";
import { type Parts, Stepper, type Successor } from "../../step/stepper.ts";
import type { Violation } from "../../step/trace.ts";
import { kindsOfFault } from "../fewer-faults.ts";
import { endOfTrace } from "../lowering/along-trace.ts";
import { keepMessages } from "../model-system.ts";
import type { VariedModels } from "../varied-models.ts";
import type { Retry } from "./dependencies.ts";

/** The names of harmful faults. A spec's own fault may have a name, but no kind. */
const HARMFUL =
  /crash|restart|reboot|reset|kill|amnesia|partition|disconnect|loss|lose|drop|error|pause|corrupt/i;

/** The states after a retry in which to look for its effect. */
const STATES_MAX = 2000;

/** Returns the faults whose return ends the deadlock. */
export function missingRetries(
  space: VariedModels,
  failing: SizedModel,
  violation: Violation,
  keepsIgnored: boolean,
): Retry[] {
  if (violation.kind !== "deadlock" || !hasFault(violation, failing)) return [];
  const { faults, given, dependencies } = space;
  // A standard fault that is off has no entry.
  const after = faults.filter((name) => (failing.parameters[name] ?? 0) !== 0);
  const restored = (names: readonly string[]): SizedModel | null =>
    space.withValues(failing, Object.fromEntries(names.map((name) => [name, given.parameters[name]])));
  const candidates = faults.filter((parameter) => {
    const isKnown = dependencies.retries.some((known) => isDeepStrictEqual(known, { parameter, after }));
    if (isKnown || after.includes(parameter)) return false;
    const sized = restored([parameter]);
    if (sized === null) return false;
    return [parameter, ...kindsOfFault(parameter, sized, failing)].every((kind) => !isHarmful(kind));
  });
  const endsDeadlock = (names: readonly string[]): boolean => {
    const sized = restored(names);
    if (sized === null) return false;
    keepMessages(sized.model, keepsIgnored);
    const stepper = new Stepper(sized.model);
    const stuck = endOfTrace(stepper, violation).states.filter((parts) => isEndOf(violation, stepper, parts));
    return stuck.some((parts) => recovers(stepper, parts));
  };
  const groups = [...candidates.map((name) => [name]), ...(candidates.length > 1 ? [candidates] : [])];
  return (groups.find(endsDeadlock) ?? []).map((parameter) => ({ parameter, after }));
}

function isHarmful(name: string): boolean {
  return isFaultKind(name) ? FAULT_KINDS[name].isHarmful : HARMFUL.test(name);
}

/** An action may spend a fault's budget without being declared as a fault. */
function hasFault({ trace }: Violation, { model }: SizedModel): boolean {
  const isSpent = (name: string): boolean =>
    !isDeepStrictEqual(trace[0].state[name], trace.at(-1)!.state[name]);
  return (
    trace.some(({ fault }) => fault) || model.variables.some(({ fault, name }) => fault && isSpent(name))
  );
}

/** The texts of a trace's steps may also lead to states that are not stuck. */
function isEndOf({ trace }: Violation, stepper: Stepper, parts: Parts): boolean {
  const [wanted, found] = [trace.at(-1)!.state, stepper.stateOf(parts)];
  return stepper.model.variables.every(
    ({ name, role, network }) =>
      role === "budget" ||
      network !== null ||
      !(name in wanted) ||
      isDeepStrictEqual(wanted[name], found[name]),
  );
}

/** Whether a stuck state leads to a final state, or to a step of the protocol that has an effect or meets a bound. */
function recovers(stepper: Stepper, stuck: Parts): boolean {
  const reached = new Map([[stepper.keyOf(stuck), stuck]]);
  for (const parts of reached.values()) {
    const { successors, refused, cut } = stepper.expand(parts);
    const isRetryBounded = parts === stuck && successors.length === 0 && cut;
    if (isRetryBounded || stepper.isFinal(parts) || refused.length > 0 || successors.some(makesProgress))
      return true;
    if (reached.size < STATES_MAX)
      for (const next of successors) reached.set(stepper.keyOf(next.parts), next.parts);
  }
  return false;
}

/** A message that its receiver only drops or answers is no progress yet. */
function makesProgress({ fault, operations, from, parts }: Successor): boolean {
  return (
    fault === null &&
    operations.some(
      ({ kind, slot }) => kind.network === null && kind.role !== "budget" && !is(from[slot], parts[slot]),
    )
  );
}
