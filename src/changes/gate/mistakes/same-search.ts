/** Compares the real searches of both versions. Equal counts alone do not show equal behaviour, so each caller has a further test. */
import { judgementOf } from "../../../report/conclusion.ts";
import { extraRow, throwIfEnded } from "../change/finished-checks.ts";
import type { CiRow } from "../gate-text.ts";
import type { MutantTrial } from "./trial.ts";

/** Whether some ordinary search decides the property in both versions, and all such searches count the same. */
export async function hasSameSearch({ edited, run }: MutantTrial, name: string): Promise<boolean> {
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
