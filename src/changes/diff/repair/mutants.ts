/**
 * Asks the mutants of a repair whether its check can still fail.
 *
 * An edited property is judged as in the gate. The best evidence is then a mutant with which the bug's own steps fail again.
 * Without one, some mutant must have the bug's failure in other steps.
 */

import { EXIT, UserError } from "../../../base/errors.ts";
import { checkOptions } from "../../../check/options/options.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { catalogueOf } from "../../mutate/evidence/catalogue.ts";
import { MutantComparison } from "../../mutate/evidence/comparison.ts";
import { judgeProperties } from "../../mutate/evidence/edited-property.ts";
import { stepsOfTrace } from "../../mutate/evidence/follow.ts";
import type { FormerNames } from "../../mutate/evidence/former-names.ts";
import { MutableSpec } from "../../mutate/evidence/mutable-spec.ts";
import { type FailureName, failureOfViolation } from "../../mutate/evidence/witness.ts";
import type { UnplacedChange } from "../outline/change.ts";
import { inWords } from "../outline/spec-changes.ts";
import { isOfLiveness } from "./searches.ts";
import type { BothChecked, BugAndRepair, CheckedSubject, VersionUnderTest } from "./subject.ts";

/** At most this many mutants get a search that may not end. */
const OPEN_SEARCHES_MAX = 60;

/** Each version has one check, and so one model. */
const MODEL = 0;

export interface EditedChecks {
  /** The edited properties, and the names of those whose answers can be compared. */
  readonly properties: readonly UnplacedChange[];
  readonly comparable: readonly string[];
  readonly renamed: ReadonlyMap<string, string>;
  readonly former: FormerNames;
  /** The checks that read a parameter in which the versions differ. The verdict only names them. */
  readonly switched: readonly string[];
  /** Whether the bug's property reads a history. */
  readonly readsHistory: boolean;
}

export interface MutantsVerdict {
  /** The reasons why the repair may be a weaker check. */
  readonly weakenings: readonly string[];
  /** Whether no mutant has had the bug's failure, although the pass counts. */
  readonly isUnshown: boolean;
}

export async function judgeByMutants(
  pair: BugAndRepair,
  { bug, repair }: BothChecked,
  edits: EditedChecks,
): Promise<MutantsVerdict> {
  try {
    await using old = await open(pair.bug, bug);
    await using now = await open(pair.repair, repair);
    const comparison = new MutantComparison({
      old,
      now,
      checks: new Map([[MODEL, MODEL]]),
      renamed: edits.renamed,
      former: edits.former,
    });
    if ((await now.models()).length > 0) return await judge(comparison, bug.failure!, edits);
  } catch (error) {
    if (!(error instanceof UserError) || error.code === EXIT.interrupted) throw error;
  }
  // A real library has no mutants, and a spec may not load with them. The text then decides.
  return { weakenings: edits.properties.map(inWords), isUnshown: true };
}

function open({ thread, options }: VersionUnderTest, { parameters }: CheckedSubject): Promise<MutableSpec> {
  return MutableSpec.open({
    path: thread.source.path,
    checks: [{ ...checkOptions(options, "command"), parameters }],
  });
}

async function judge(
  comparison: MutantComparison,
  violation: Violation,
  edits: EditedChecks,
): Promise<MutantsVerdict> {
  const failure = failureOfViolation(violation);
  const edited = await weakerAmong(comparison, violation, edits);
  if (edited.length > 0 || failure === null) return { weakenings: edited.map(inWords), isUnshown: false };
  return judgeOwnFailure(comparison, violation, comparison.failureNow(failure), edits);
}

async function weakerAmong(
  comparison: MutantComparison,
  violation: Violation,
  { properties, comparable }: EditedChecks,
): Promise<UnplacedChange[]> {
  if (properties.length === 0) return [];
  const names = properties.map(({ name }) => name);
  const catalogue = await catalogueOf(comparison.old);
  const judgements = await judgeProperties(comparison, catalogue, {
    names,
    comparable,
    steps: stepsOfTrace(violation),
  });
  return properties.filter(({ name }) => judgements.get(name)!.outcome !== "same");
}

async function judgeOwnFailure(
  { now, partners }: MutantComparison,
  violation: Violation,
  failure: FailureName,
  { switched, readsHistory }: EditedChecks,
): Promise<MutantsVerdict> {
  const weaker = (...weakenings: string[]): MutantsVerdict => ({ weakenings, isUnshown: false });
  const isOfStates = violation.kind === "invariant" || violation.kind === "step";
  if (isOfStates && !switched.includes(failure.name) && (await now.hasStatesOf(MODEL, violation)))
    return weaker(`it accepts the very states with which the bug violates ${failure.name}`);
  const kept = new Set(partners.values());
  const all = await now.mutantsOfRules();
  const [ofRepair, others] = [false, true].map((isKept) => all.filter((one) => kept.has(one) === isKept));
  const mutants = [...ofRepair, ...others];
  // A correct repair of a deadlock may leave no way to one, and no edit of the actions can switch that check off.
  if (failure.kind === "deadlock" || (await failsAgain(now, mutants, violation, failure))) return weaker();
  const found = await searchMutants(now, mutants, failure, isOfLiveness(violation));
  // No mutant puts deleted code back. Such a repair lets the bug's steps run, and changes the protocol's own state.
  const mayBeDeletion = async (): Promise<boolean> =>
    !readsHistory &&
    (await now.take({ model: MODEL, inRules: null }, failure, stepsOfTrace(violation)))?.isWhole === true;
  if (found !== "none" || (await mayBeDeletion())) return { weakenings: [], isUnshown: found !== "found" };
  const verb = failure.kind === "property" ? "violates" : "fails an assertion of";
  return weaker(`no mutant of the repair ${verb} ${failure.name}`);
}

/** Whether the bug's steps have its failure with one of these mutants. */
async function failsAgain(
  spec: MutableSpec,
  mutants: readonly number[],
  violation: Violation,
  failure: FailureName,
): Promise<boolean> {
  const steps = stepsOfTrace(violation);
  for (const inRules of isOfLiveness(violation) ? [] : mutants) {
    const followed = await spec.take({ model: MODEL, inRules }, failure, steps);
    if (followed?.failure) return true;
  }
  return false;
}

/** "none" needs a small model, in which most searches end. A mutant whose states explode says nothing. */
async function searchMutants(
  spec: MutableSpec,
  mutants: readonly number[],
  failure: FailureName,
  needsAllStates: boolean,
): Promise<"found" | "none" | "unknown"> {
  const isSmall = (await spec.sizeOf(MODEL)) !== null;
  if ((await spec.models(failure)).length === 0 || (needsAllStates && !isSmall)) return "unknown";
  for (const inRules of isSmall ? mutants : mutants.slice(0, OPEN_SEARCHES_MAX)) {
    const { witnesses } = await spec.seek({ model: MODEL, inRules }, failure);
    if (witnesses.length > 0) return "found";
  }
  return isSmall ? "none" : "unknown";
}
