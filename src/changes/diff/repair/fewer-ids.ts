/**
 * Looks for the bug in a model with fewer proposers or clients. One proposer with a further round may show what two have
 * shown, in far fewer states. So the bounds may rise again, as after a pass of the plain command.
 */

import { withSelection } from "../../../check/options/options.ts";
import { isOfProperty, type Violation } from "../../../engine/step/trace.ts";
import type { Resizing } from "../../../search/bounds/resizing.ts";
import { isSameFailure } from "./shared-failure.ts";
import {
  type BugAndRepair,
  bothAccept,
  type CheckedSubject,
  type ParameterOverrides,
  scheduleSubject,
  withoutReduce,
} from "./subject.ts";

/** The search of a repair would take too long in a model in which the bug needs more states. */
const STATES_MAX = 2_000_000;

export interface WithFewerIds {
  /** The values that differ from the given ones. */
  readonly changes: ParameterOverrides;
  readonly bug: CheckedSubject;
}

/** Gives each number of ids the lowest value with which the bug still fails. Returns null if none can fall. */
export async function withFewerIds(
  pair: BugAndRepair,
  ids: readonly Resizing[],
  start: WithFewerIds,
  mayRise: readonly string[],
): Promise<WithFewerIds | null> {
  let best = start;
  for (const { name, lowest, value } of ids)
    for (let count = lowest; count < (best.changes[name] ?? value); count++) {
      const found = await failingWith(pair, { ...best.changes, [name]: count }, start.bug.failure!);
      if (found === "too large") break;
      if (found !== null && Object.keys(found.bug.resized).every((one) => mayRise.includes(one)))
        best = found;
    }
  return best === start ? null : best;
}

async function failingWith(
  pair: BugAndRepair,
  changes: ParameterOverrides,
  failure: Violation,
): Promise<WithFewerIds | "too large" | null> {
  if (!(await bothAccept(pair, changes))) return null;
  const { options } = withoutReduce(pair.bug);
  const only = {
    ...withSelection(options, isOfProperty(failure, failure.property) ? [failure.property] : []),
    deadlock: failure.kind === "deadlock",
    maxStates: options.maxStates ?? STATES_MAX,
  };
  const bug = await scheduleSubject({ ...pair.bug, options: only }, changes, { sizes: "higher-bounds" });
  if (bug.failure === null) return bug.summary.verdict === "stopped" ? "too large" : null;
  const all = { ...changes, ...bug.resized };
  return isSameFailure(bug.failure, failure) && (await bothAccept(pair, all)) ? { changes: all, bug } : null;
}
