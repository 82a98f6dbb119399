/** A check that falls back, and did not in the base, covers less. That weakens the gate like a lower bound. */
import type { OutlineChange } from "../../diff/outline/change.ts";
import { extraRow, type FinishedChecks } from "../change/finished-checks.ts";
import { checkPairs } from "../change/gate-changes.ts";
import type { CiCheck } from "../recorded-check.ts";
import { whyOutOfReach } from "./fallback.ts";

export async function newFallbacks(run: FinishedChecks): Promise<OutlineChange[]> {
  const changes: OutlineChange[] = [];
  for (const { old, now } of checkPairs(run.base.config!, run.config)) {
    const row = run.rows.find(({ index }) => index === now?.index);
    // A new field `fallback` is a weaker option already.
    if (old?.fallback === undefined || row?.fellBack === undefined || row.changed === false) continue;
    const evidence = await evidenceOfBase(old, run);
    if (evidence === null) continue;
    const values = Object.entries(now!.fallback!).map(([name, value]) => `${name}=${value}`);
    changes.push({
      kind: "check",
      name: now!.name,
      change: "changed",
      detail: `falls back to ${values.join(", ")}`,
      within: [],
      isWeaker: true,
      location: now!.at,
      evidence,
    });
  }
  return changes;
}

/** Returns null if the check falls back in the base too. A full result of the base usually comes from the cache. */
async function evidenceOfBase(check: CiCheck, run: FinishedChecks): Promise<string | null> {
  const { revision, config } = run.base;
  const row = await config!.inBase(() => extraRow(check, run));
  const { run: searched, result } = row.input ?? {};
  const isCutByGate = result?.stopped?.by === "seconds" && searched?.limits.seconds !== check.maxSeconds;
  if (row.input === null || isCutByGate) return `No time was left to see whether it does so in ${revision}.`;
  return whyOutOfReach(row) === null ? `In ${revision}, it does not.` : null;
}
