/** Turns a failure that `--vary` itself has caused into a warning; see walks/dependencies. */

import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { failureName } from "../walks/failure-names.ts";
import type { Ending } from "./ending.ts";
import { reviseNeighbours } from "./neighbours.ts";
import type { SimulationState } from "./state.ts";
import { explanationOf } from "./walks.ts";

/** Returns whether the failure of `ending` is withdrawn. The simulation then has the options `given` again. */
export async function withdrawIfExplained(
  state: SimulationState,
  ending: Ending,
  given: CheckedOptions,
): Promise<boolean> {
  const { findings, options: failing, dependencies: known } = state;
  if (!mayWithdraw(state, ending, given)) return false;
  const [violation] = findings.violations;
  const { file, parameters } = ending.searched.loadedInfo!;
  const changed = Object.entries(state.widest!.loadedInfo!.parameters)
    .filter(([name, value]) => (parameters[name] ?? 0) !== value)
    .map(([name]) => [name, parameters[name] ?? 0] as const);
  if (changed.length === 0) return false;
  state.options = given;
  const found = await explanationOf(state, { violation, parameters });
  if (found === null) {
    state.options = failing;
    return false;
  }
  const isQuorum = found.quorums.length > 0;
  state.explained.push({
    failure: failureName(violation),
    parameters: Object.fromEntries(changed),
    cause: isQuorum ? "fixed-quorum" : "missing-retry",
    needs: (isQuorum ? found.quorums : found.retries).map(({ parameter }) => parameter),
    command: commandFor(file, findings.repeating(failing), false),
  });
  state.dependencies = {
    quorums: [...known.quorums, ...found.quorums],
    retries: [...known.retries, ...found.retries],
  };
  findings.withdrawViolations();
  state.totals.finder.foundBy = undefined;
  state.settleSuspect();
  reviseNeighbours(state);
  return true;
}

/** A check that expects a failure keeps it. */
function mayWithdraw({ findings, hooks }: SimulationState, ending: Ending, given: CheckedOptions): boolean {
  if (given.varies !== true || hooks.signal?.aborted) return false;
  if (given.expect !== null && given.expect.outcome !== "nothing-found") return false;
  const isOrderly =
    ending.by === "search" && ending.searched.found.failure === null && findings.suspect === null;
  return isOrderly && findings.violations.length === 1;
}
