/**
 * Judges a property whose mistakes all lie in edited code. No mutant then shows that it still guards anything, and such an
 * edit is the likeliest to hide a bug. So it passes only if the searches of both versions have the same states and steps.
 */
import type { Change } from "../../diff/outline/change.ts";
import type { Catalogue } from "../../mutate/evidence/catalogue.ts";
import type { PairedMistake } from "../../mutate/evidence/comparison.ts";
import { mutantTextOf } from "../../mutate/evidence/mutant-text.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { displayPath } from "../../system/paths.ts";
import { extraRow, throwIfEnded } from "../change/finished-checks.ts";
import type { CiRow } from "../gate-text.ts";
import { violatedBy } from "./counts.ts";
import type { Trial } from "./trial.ts";

export async function untestedProperties(
  trial: Trial,
  catalogue: Catalogue,
  paired: readonly PairedMistake[],
): Promise<Change[]> {
  const { comparison, edited } = trial;
  const [tested, changes] = [violatedBy(paired), [] as Change[]];
  for (const name of violatedBy(catalogue.mistakes)) {
    const mistake = catalogue.mistakes.find((one) => violatedBy([one]).includes(name))!;
    const isGoal = mistake.witnesses.some((one) => one.name === name && one.isGoal);
    if (isGoal || tested.includes(name) || edited.properties.some((one) => one.name === name)) continue;
    const failure = comparison.failureNow({ kind: "property", name });
    const isChecked = (await comparison.now.models(failure)).length > 0;
    if (!isChecked || (await hasSameSearch(trial, failure.name))) continue;
    const { line } = mutantTextOf(comparison.old.mutants[mistake.mutant]);
    changes.push(changeOf(trial, failure.name, line));
  }
  return changes;
}

function changeOf({ probed, run }: Trial, name: string, line: number): Change {
  const file = displayPath(probed.now[0].path);
  return {
    kind: "property",
    name,
    change: "changed",
    detail: "",
    within: [file],
    location: { file, line: 1, column: 1 },
    isWeaker: true,
    evidence: `Its code is the same, but each mistake that it caught lies in edited code, such as line ${line} in ${run.base.revision}, and no search shows the same states and steps. Make sure that it still guards that code.`,
  };
}

/** Whether some ordinary search decides the property in both versions, and all such searches count the same. */
async function hasSameSearch({ edited, run }: Trial, name: string): Promise<boolean> {
  let isShown = false;
  for (const { old, now } of edited.pairs) {
    const row = run.rows.find(({ index }) => index === now?.index);
    const decides = row?.input?.result.properties.some((one) => one.name === name && one.verdict === "holds");
    if (old === null || !decides || countsOf(row!) === null) continue;
    const inBase = await run.base.config!.inBase(() => extraRow(old, run));
    throwIfEnded(run);
    if (countsOf(inBase) !== countsOf(row!)) return false;
    isShown = true;
  }
  return isShown;
}

/** Returns null unless an ordinary search has seen all states. Actions may have been renamed, so their names are left out. */
function countsOf({ input }: CiRow): string | null {
  if (input === null || input.result.reduce?.applied || !judgementOf(input.result).sawAll) return null;
  const { distinct, generated, depth } = input.result.states;
  const enabled = Object.values(input.result.coverage.actions).map((one) => one.enabled);
  return JSON.stringify([distinct, generated, depth, enabled.sort((a, b) => a - b)]);
}
