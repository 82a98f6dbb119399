/**
 * The remedies that store sets of states: the check for any number of rounds if the spec allows it, and otherwise `--reduce`.
 * Sets have no levels that could be compared with those of the check. So both searches run on a small model.
 */
import { grouped, listed, plural } from "../../../report/layout.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import { ANY } from "../../../spec/faults/amounts.ts";
import type { ParameterValues } from "../../../walks/batch.ts";
import { type Proposal, sizeOfTrial, type Trials, type Tried, withChanges } from "../trial.ts";
import { lowerable, parameterOfRounds } from "./parameters.ts";
import type { Lowerable } from "./parameters-thread.ts";
import { factorInWords, type Remedy } from "./remedy.ts";

/** In a model with fewer states, a remedy has nothing to save. */
const STATES_MIN = 1000;

/** The small model has no budget above this value, unless the spec demands it. */
const VALUE_MAX = 3;

/** A set takes far longer than a state, so a smaller factor saves no time. */
const FACTOR_MIN = 10;

interface Candidate {
  readonly reason: string;
  readonly proposal: Proposal;
  /** The parameter that the remedy replaces. The small model keeps its value. */
  readonly replaced: string | null;
}

export async function remedyOfRounds(run: RunInfo, trials: Trials): Promise<Remedy[]> {
  if (run.unlimitedRounds !== undefined || (run.networks ?? []).length === 0) return [];
  const limits = (await lowerable(run, trials)).filter(({ isSize }) => !isSize);
  for (const candidate of await candidatesFor(run, trials)) {
    const others = limits.filter(({ name }) => name !== candidate.replaced);
    const remedy = await tried(candidate, others, trials);
    if (remedy !== null) return [remedy];
  }
  return [];
}

/** Returns the stronger check first. */
async function candidatesFor(run: RunInfo, trials: Trials): Promise<Candidate[]> {
  const { skipIdle, deadlock, ...given } = trials.asked.given;
  const plain = { ...trials.asked, given };
  const candidates: Candidate[] = [];
  const rounds = run.networks!.length === 1 ? await parameterOfRounds(run, trials) : null;
  if (rounds !== null)
    candidates.push({
      reason: "Check safety for any number of rounds.",
      proposal: withChanges(plain, { [rounds]: ANY }),
      replaced: rounds,
    });
  if (!given.reduce)
    candidates.push({
      reason: "Check safety with --reduce, which stores sets of states.",
      proposal: { ...plain, given: { ...given, reduce: true } },
      replaced: null,
    });
  return candidates;
}

async function tried(
  { reason, proposal, replaced }: Candidate,
  limits: readonly Lowerable[],
  trials: Trials,
): Promise<Remedy | null> {
  const model = await smallModel(limits, trials);
  if (model === null) return null;
  const { values, before } = model;
  const after = await trials.run(withChanges(proposal, values), sizeOfTrial(proposal, replaced !== null));
  if (after === null || !after.hasEnded || !after.countsSets || after.result.isAllToAll) return null;
  const factor = before.size / Math.max(1, after.size);
  if (factor < FACTOR_MIN) return null;
  const over = before.hasEnded ? "" : "over ";
  const counts = `${plural(after.size, "set")} instead of ${over}${grouped(before.size)} ${before.countsSets ? "sets" : "states"}`;
  const small = Object.entries(values).map(([name, value]) => `${name}=${value}`);
  const trial = small.length === 0 ? "a trial" : `a trial with ${listed(small)}`;
  const evidence = `In ${trial}, that saved a factor of ${over}${factorInWords(factor)} (${counts}):`;
  return { reason, evidence, factor, commands: [trials.commandFor(proposal)] };
}

/** Raises all limits together until the check has enough states for a comparison. */
async function smallModel(
  limits: readonly Lowerable[],
  trials: Trials,
): Promise<{ values: ParameterValues; before: Tried } | null> {
  const { asked } = trials;
  for (let highest = 0; highest <= VALUE_MAX; highest++) {
    if (highest > 0 && limits.every(({ lowest, value }) => highest <= lowest || highest > value)) continue;
    const values = Object.fromEntries(
      limits.map(({ name, lowest, value }) => [name, Math.max(lowest, Math.min(value, highest))]),
    );
    const before = await trials.run(withChanges(asked, values), sizeOfTrial(asked, false));
    if (before !== null && before.size >= STATES_MIN) return { values, before };
  }
  return null;
}
