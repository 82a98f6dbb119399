/**
 * Judges a property with an unchanged meaning that caught mistakes in code that is now edited. Such an edit is the likeliest to hide a bug.
 *
 * The rule: unless the searches of both versions have the same states and steps, the property must still catch a mistake of
 * the unedited code, and in a small model also a mutant of the new code.
 */

import { displayPath } from "../../../base/os/paths.ts";
import type { OutlineChange } from "../../diff/outline/change.ts";
import type { Catalogue, CaughtMutant } from "../../mutate/evidence/catalogue.ts";
import { hasSteps, type MutantComparison, type PairedMistake } from "../../mutate/evidence/comparison.ts";
import { mutantTextOf } from "../../mutate/evidence/mutant-text.ts";
import type { FailureName } from "../../mutate/evidence/witness.ts";
import { violatedBy } from "./counts.ts";
import { hasSameSearch } from "./same-search.ts";
import type { MutantTrial } from "./trial.ts";

export async function untestedProperties(
  trial: MutantTrial,
  catalogue: Catalogue,
  paired: readonly PairedMistake[],
  weaker: readonly string[],
): Promise<OutlineChange[]> {
  const { comparison } = trial;
  const ofEditedCode = catalogue.mistakes.filter(({ mutant }) => !comparison.partners.has(mutant));
  const changes: OutlineChange[] = [];
  for (const name of violatedBy(ofEditedCode)) {
    const mistake = ofEditedCode.find((one) => violatedBy([one]).includes(name))!;
    const isGoal = mistake.witnesses.some((one) => one.name === name && one.isGoal);
    const failure = comparison.failureNow({ kind: "property", name });
    if (isGoal || weaker.includes(name)) continue;
    if ((await comparison.now.models(failure)).length === 0) continue;
    const hasOthers = violatedBy(paired).includes(name);
    if (hasOthers && (await mayGuardNewCode(comparison, failure))) continue;
    if ((await hasSameSearch(trial, failure.name)) && (await hasSameStates(comparison, ofEditedCode, name)))
      continue;
    changes.push(changeOf(trial, failure.name, mistake, hasOthers));
  }
  return changes;
}

/** False only if the models are small, and no mutant of the new code has the failure in a whole search. */
async function mayGuardNewCode({ now, partners }: MutantComparison, failure: FailureName): Promise<boolean> {
  const kept = new Set(partners.values());
  const added = (await now.mutantsOfRules()).filter((mutant) => !kept.has(mutant));
  for (const model of await now.models(failure)) {
    if ((await now.sizeOf(model)) === null) return true;
    for (const inRules of added)
      if ((await now.seek({ model, inRules }, failure)).witnesses.length > 0) return true;
  }
  return false;
}

/** An edit may keep all counts, and still store other values. So this compares the states along the steps of each mistake. */
async function hasSameStates(
  comparison: MutantComparison,
  mistakes: readonly CaughtMutant[],
  name: string,
): Promise<boolean> {
  const witnesses = mistakes.flatMap(({ witnesses }) => witnesses.filter((one) => one.name === name));
  for (const witness of witnesses.filter(hasSteps)) {
    const [model] = await comparison.modelsFor(witness, comparison.failureNow(witness));
    const before = await comparison.old.take({ model: witness.model, inRules: null }, "first", witness.steps);
    const after = await comparison.now.take({ model, inRules: null }, "first", witness.steps);
    if (before === null || before.hash !== after?.hash) return false;
  }
  return true;
}

function changeOf(
  { comparison, probed, run }: MutantTrial,
  name: string,
  { mutant }: CaughtMutant,
  hasOthers: boolean,
): OutlineChange {
  const file = displayPath(probed.now[0].path);
  const place = `line ${mutantTextOf(comparison.old.mutants[mutant]).line} in ${run.base.revision}`;
  const finding = hasOthers
    ? `it caught a mistake at ${place}, and catches no mutant of the code that is there now`
    : `each mistake that it caught lies in edited code, such as ${place}`;
  return {
    kind: "property",
    name,
    change: "changed",
    detail: "",
    within: [file],
    location: { file, line: 1, column: 1 },
    isWeaker: true,
    evidence: `Its meaning is the same, but ${finding}. No search shows the same states and steps, so make sure that it still guards that code.`,
  };
}
