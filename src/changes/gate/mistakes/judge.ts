/**
 * Judges the edit of a spec by its mutants; see docs/internals/gate.md.
 *
 * The rule: a change is weaker if a mistake that the base's checks catch is no longer caught. An edited property is
 * weaker unless it gives the same answers as before.
 */

import { UserError } from "../../../base/errors.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { plural } from "../../../base/text/layout.ts";
import { MISTAKE, type OutlineChange } from "../../diff/outline/change.ts";
import type { PairedMistake } from "../../mutate/evidence/comparison.ts";
import { judgeProperties } from "../../mutate/evidence/edited-property.ts";
import { EscapedMistakes, mistakeOfEmptied } from "../../mutate/evidence/escapes.ts";
import { judgementInWords } from "../../mutate/evidence/property-text.ts";
import { type FinishedChecks, whyEnded } from "../change/finished-checks.ts";
import type { EditedSpec } from "../change/gate-changes.ts";
import { baseCatalogue } from "./base-catalogue.ts";
import { countsOf, type MutantCounts, type TriedCounts, violatedBy } from "./counts.ts";
import { changeOfEmptied, changeOfLost } from "./lost-mistake.ts";
import { untestedProperties } from "./rewritten-rules.ts";
import { checksOf, isProbed, type MutantTrial, openTrial } from "./trial.ts";
import { firstLost, lostBy } from "./whole-checks.ts";

const NO_MODEL = "none of its checks suits mutants";

const BY_TEXT = "Its text decides.";

export interface JudgedEdit<Counts = MutantCounts> {
  /** The edited and the emptied properties, and the lost mistakes. */
  readonly changes: readonly OutlineChange[];
  readonly counts: Counts;
}

export async function judgeByMutants(edited: EditedSpec, run: FinishedChecks): Promise<JudgedEdit> {
  const spec = displayPath(edited.pairs.find(({ now }) => now !== null)!.now!.path);
  const judged = whyNotTried(edited, run) ?? (await tried(edited, run));
  if (typeof judged !== "string") {
    const { untried } = judged.counts;
    const rest =
      untried === undefined ? [] : [notCompared(spec, `no time was left for ${plural(untried, "mutant")}`)];
    return { changes: [...judged.changes, ...rest], counts: { spec, ...judged.counts } };
  }
  const byText = edited.properties.map((one) => ({ ...one, evidence: BY_TEXT }));
  const unfinished = judged === whyEnded(run) ? [notCompared(spec, judged)] : [];
  return { changes: [...byText, ...unfinished], counts: { spec, notTried: judged } };
}

/** A slow machine must not let a weaker gate pass. */
function notCompared(file: string, why: string): OutlineChange {
  const common = { kind: "spec", name: file, change: "changed", within: [], isWeaker: true } as const;
  return { ...common, detail: `NOT COMPARED: ${why}`, location: { file, line: 1, column: 1 } };
}

function whyNotTried(edited: EditedSpec, run: FinishedChecks): string | null {
  const { old, now } = checksOf(edited);
  if (![old, now].every((checks) => checks.some(isProbed))) return NO_MODEL;
  if (!now.some(run.options.isSelected)) return "the command names other checks";
  // Every mutant of a spec that fails would count as caught.
  const fails = run.rows.some(({ index, good }) => good === false && now.some((one) => one.index === index));
  return whyEnded(run) ?? (fails ? "one of its checks fails" : null);
}

/** Returns the reason if the trial has no result. */
async function tried(edited: EditedSpec, run: FinishedChecks): Promise<JudgedEdit<TriedCounts> | string> {
  try {
    await using owner = new AsyncDisposableStack();
    const trial = await openTrial(edited, run, owner);
    return (await trial.comparison.now.models()).length === 0 ? NO_MODEL : await judge(trial);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return whyEnded(run) ?? `of this error: ${error.message}`;
  }
}

async function judge(trial: MutantTrial): Promise<JudgedEdit<TriedCounts>> {
  const { comparison, edited } = trial;
  const catalogue = await baseCatalogue(trial);
  const mistakes = comparison.paired(catalogue);
  const { properties, comparable } = edited;
  const names = properties.map(({ name }) => name);
  const judgements = await judgeProperties(comparison, catalogue, { names, comparable });
  const changes: OutlineChange[] = properties.map((one) => {
    const judgement = judgements.get(one.name)!;
    return { ...one, isWeaker: judgement.outcome !== "same", evidence: judgementInWords(judgement) };
  });
  // A property with the same answers counts as unedited, so an edit of the actions may still have emptied it.
  const weaker = changes.flatMap(({ name, isWeaker }) => (isWeaker ? name : []));
  const escapes = await EscapedMistakes.afterReplays(comparison, mistakes);
  // One lost mistake suffices, and usually explains the others.
  changes.push(...(await losses(trial, mistakes, escapes, weaker)));
  if (changes.every(({ mistake }) => mistake === undefined))
    changes.push(...(await untestedProperties(trial, catalogue, mistakes, weaker)));
  const outcomes = {
    caught: escapes.caught.length,
    lost: changes.filter(({ kind }) => kind === MISTAKE).length,
    inert: escapes.inert.map(({ partner }) => comparison.now.mutants[partner]),
  };
  return { changes, counts: countsOf(catalogue, mistakes, edited.selected, outcomes) };
}

async function losses(
  trial: MutantTrial,
  mistakes: readonly PairedMistake[],
  escapes: EscapedMistakes,
  weaker: readonly string[],
): Promise<OutlineChange[]> {
  const lost = await firstLost(trial, escapes);
  if (lost !== null) return [changeOfLost(trial, lost)];
  return emptiedProperties(
    trial,
    mistakes.filter((mistake) => !escapes.inert.includes(mistake)),
    weaker,
  );
}

/** Returns the properties that an edit of the actions has emptied, apart from those that are `weaker` already. */
async function emptiedProperties(
  trial: MutantTrial,
  mistakes: readonly PairedMistake[],
  weaker: readonly string[],
): Promise<OutlineChange[]> {
  const { comparison } = trial;
  const changes: OutlineChange[] = [];
  for (const name of violatedBy(mistakes)) {
    const failure = comparison.failureNow({ kind: "property", name });
    const isChecked = (await comparison.now.models(failure)).length > 0;
    if (!isChecked || weaker.includes(name)) continue;
    const mistake = await mistakeOfEmptied(comparison, mistakes, name);
    const lost = mistake && (await lostBy(trial, name, mistake));
    if (lost !== null) changes.push(changeOfEmptied(trial, failure.name, lost));
  }
  return changes;
}
