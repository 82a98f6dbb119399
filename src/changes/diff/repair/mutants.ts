/**
 * Asks the mutants of a repair whether its check can still fail.
 *
 * The best evidence is a mutant of the repaired code with which the bug's own steps fail again. Without one, the property
 * that the bug has failed must be unedited, and some mutant must fail it. Any other rearranged property is judged as in the gate.
 */

import { EXIT, UserError } from "../../../base/errors.ts";
import { checkOptions } from "../../../check/options/options.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { catalogueOf } from "../../mutate/evidence/catalogue.ts";
import { MutantComparison, type PairedMistake } from "../../mutate/evidence/comparison.ts";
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
  /** The edited properties. All are only rearranged. */
  readonly properties: readonly UnplacedChange[];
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
      checks: new Map(),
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
  const isOwn = ({ name }: UnplacedChange): boolean => failure?.kind === "property" && failure.name === name;
  const others = edits.properties.filter((one) => !isOwn(one));
  const weakerOthers = await weakerAmong(comparison, others);
  const ownEdits = { ...edits, properties: edits.properties.filter(isOwn) };
  const own =
    failure === null
      ? { weakenings: [], isUnshown: false }
      : await judgeOwnFailure(comparison, violation, comparison.failureNow(failure), ownEdits);
  return { ...own, weakenings: [...own.weakenings, ...weakerOthers.map(inWords)] };
}

/** The old version has the bug, so each catalogue looks for only one property. */
async function weakerAmong(
  comparison: MutantComparison,
  properties: readonly UnplacedChange[],
): Promise<UnplacedChange[]> {
  const names = properties.map(({ name }) => name);
  const mistakes: PairedMistake[] = [];
  for (const name of names)
    mistakes.push(...comparison.paired(await catalogueOf(comparison.old, { kind: "property", name })));
  const judgements = await judgeProperties(comparison, mistakes, { names, rearranged: names });
  return properties.filter(({ name }) => judgements.get(name)!.outcome !== "kept");
}

/** `properties` has the bug's property, if it is edited. */
async function judgeOwnFailure(
  { now, partners }: MutantComparison,
  violation: Violation,
  failure: FailureName,
  { properties, switched, readsHistory }: EditedChecks,
): Promise<MutantsVerdict> {
  const weaker = (...weakenings: string[]): MutantsVerdict => ({ weakenings, isUnshown: false });
  const isOfStates = violation.kind === "invariant" || violation.kind === "step";
  if (isOfStates && !switched.includes(failure.name) && (await now.hasStatesOf(MODEL, violation)))
    return weaker(`it accepts the very states with which the bug violates ${failure.name}`);
  const kept = new Set(partners.values());
  const all = await now.mutantsOfRules();
  const [ofRepair, others] = [false, true].map((isKept) => all.filter((one) => kept.has(one) === isKept));
  if (await failsAgain(now, ofRepair, violation, failure)) return weaker();
  if (properties.length > 0) return weaker(...properties.map(inWords));
  // A correct repair of a deadlock may leave no way to one, and no edit of the actions can switch that check off.
  if (failure.kind === "deadlock" || (await failsAgain(now, others, violation, failure))) return weaker();
  const found = await searchMutants(now, [...ofRepair, ...others], failure, isOfLiveness(violation));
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
