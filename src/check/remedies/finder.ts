/** Runs the bug finder on the model of a large check. Each violation is one that the check would find if it ended. */
import type { Advice } from "../../report/run-info.ts";
import { headline } from "../../report/text/trace-text.ts";
import type { Profile } from "../trials/questions/profile.ts";
import type { Trials } from "../trials/trials.ts";
import { hasSearched, type Searched } from "../trials/tried.ts";

export interface Simulated {
  readonly violation: Advice | null;
  /** The actions that the simulation has enabled; null if it has given up. */
  readonly actions: readonly string[] | null;
}

export async function simulate(
  trials: Trials,
  { searchValues }: Profile,
  { seconds, seed }: { readonly seconds: number; readonly seed: number },
): Promise<Simulated> {
  const { run, options } = trials.check;
  const { properties, only, reduce } = options.given;
  // `--reduce` checks no deadlock, and a temporal property only if an option selects it.
  const isSelected = properties !== undefined || only !== undefined;
  const asReduced = (reduce || run.unlimitedRounds) && {
    deadlock: false,
    ...(!isSelected && { only: "safety" }),
  };
  const tried = await trials.run(
    { mode: "simulate", values: searchValues, options: { seed, continue: undefined, ...asReduced } },
    { secondsMax: seconds },
  );
  if (!hasSearched(tried)) return { violation: null, actions: null };
  const actions = Object.entries(tried.result.coverage.actions).filter(([, { enabled }]) => enabled > 0);
  return { violation: violationIn(tried), actions: actions.map(([name]) => name) };
}

/** A stall is no violation, and a search would not report it. */
function violationIn({ result, command }: Searched): Advice | null {
  const violation = result.violations.find(({ kind }) => kind !== "no-progress");
  if (violation === undefined) return null;
  const reason = `A simulation within the same bounds has found a failure. ${headline({ ...violation, location: null })}. To see the trace:`;
  return { topic: "violation", reason, commands: [command] };
}
