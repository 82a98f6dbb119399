/**
 * Searches for a behaviour of a spec that explains a log, one line at a time.
 *
 * The frontier holds all states that agree with the lines so far. The next frontier is reached by up to `unseenMax`
 * unseen steps (steps that write no log line), followed by the step of one line. If the machines have no common order,
 * the next line may come from any machine, so each state also counts the lines taken from each machine.
 *
 * A pass is one search of the log from its start. To prove that the log conforms, it is enough to find one behaviour
 * that explains it without a violation. So cheap, incomplete passes look for such a behaviour first. Every other
 * verdict comes from an exhaustive pass.
 */

import { Independence } from "./independence.ts";
import { type PassLimits, runPass } from "./pass.ts";
import type { LogSearchEnd, Problem } from "./problem.ts";

const ALL = Number.POSITIVE_INFINITY;

const PASSES: readonly PassLimits[] = [
  { width: 16, enough: 0, hopeless: 2000, orders: "one" },
  { width: ALL, enough: ALL, hopeless: ALL, orders: "different" },
  { width: 48, enough: 48, hopeless: 2000, orders: "all" },
  { width: ALL, enough: ALL, hopeless: ALL, orders: "all" },
];

export function search(problem: Problem): LogSearchEnd {
  const passes = PASSES.filter(({ orders }) => orders !== "different" || problem.log.machineCount > 1);
  let farthest: LogSearchEnd | null = null;
  for (const limits of passes) {
    const { ending, isProof } = settledPass(problem, limits);
    if (isProof) return ending;
    const better: LogSearchEnd =
      farthest === null || ending.lineCount > farthest.lineCount ? ending : farthest;
    farthest = { ...better, stoppedBy: ending.stoppedBy, widest: ending.widest };
    if (ending.stoppedBy === "seconds") break;
  }
  return farthest!;
}

/**
 * Runs a pass, and repeats it while it relied on a wrong assumption: that two machines do not interfere
 * (independence.ts), or that the spec does not read a budget (`missesBudget`). `isProof`: the verdict is final.
 */
function settledPass(problem: Problem, limits: PassLimits): { ending: LogSearchEnd; isProof: boolean } {
  const independence = limits.orders === "different" ? new Independence() : null;
  for (;;) {
    const pass = runPass(problem, limits, independence);
    const { ending } = pass;
    if (ending.stoppedBy !== null) return { ending, isProof: false };
    if (pass.hasEnded && ending.frontier[0].broken === null) return { ending, isProof: true };
    if (!pass.isExact) return { ending, isProof: false };
    if (pass.missesBudget) continue;
    if (pass.thrown !== null) {
      if (independence !== null) return { ending, isProof: false };
      problem.onLine(pass.thrown.line);
      throw pass.thrown.error;
    }
    if (independence === null) return { ending, isProof: true };
    if (pass.hasEnded) return { ending, isProof: false };
    if (independence.hasLearned()) continue;
    // The log has a mismatch. A violation on the way to it is only suspected: a skipped interleaving may avoid it.
    const frontier = ending.frontier.map((behaviour) => ({ ...behaviour, broken: null }));
    return { ending: { ...ending, frontier, suspected: ending.frontier[0].broken }, isProof: true };
  }
}
