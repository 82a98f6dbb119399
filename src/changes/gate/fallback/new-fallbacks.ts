/** A check that falls back, and did not in the base, covers less. That weakens the gate like a lower bound. */
import { listed } from "../../../base/text/layout.ts";
import type { SizeRow } from "../../../report/sizes.ts";
import { asLimit } from "../../../spec/faults/amounts.ts";
import type { OutlineChange } from "../../diff/outline/change.ts";
import { extraRow, type FinishedChecks } from "../change/finished-checks.ts";
import { checkPairs } from "../change/gate-changes.ts";
import type { CiRow } from "../gate-text.ts";
import type { CiCheck } from "../recorded-check.ts";
import { lostInWords, lostSizes, whyOutOfReach } from "./fallback.ts";

export async function newFallbacks(run: FinishedChecks): Promise<OutlineChange[]> {
  const changes: OutlineChange[] = [];
  for (const { old, now } of checkPairs(run.base.config!, run.config)) {
    const row = run.rows.find(({ index }) => index === now?.index);
    // A new field `fallback` is a weaker option already.
    if ((old?.fallback ?? old?.fallsBack) === undefined) continue;
    if (row?.fellBack === undefined || row.changed === false) continue;
    const evidence = await evidenceOfBase(old!, row, run);
    if (evidence === null) continue;
    changes.push({
      kind: "check",
      name: now!.name,
      change: "changed",
      detail: `falls back to ${keptInWords(now!, row)}`,
      within: [],
      isWeaker: true,
      location: now!.at,
      evidence,
    });
  }
  return changes;
}

function keptInWords({ fallback }: CiCheck, { input }: CiRow): string {
  if (fallback === undefined) return input!.run.sizes!.rows.find(({ isReported }) => isReported)!.label;
  return Object.entries(fallback)
    .map(([name, value]) => `${name}=${value}`)
    .join(", ");
}

const REMEDY =
  "To keep a size, add a flag for the new feature, and switch it off in that size. Or accept the loss, and lower the size in the spec.";

/** Returns null if the check falls back as far in the base. A full result of the base usually comes from the cache. */
async function evidenceOfBase(check: CiCheck, now: CiRow, run: FinishedChecks): Promise<string | null> {
  const { revision, config } = run.base;
  const row = await config!.inBase(() => extraRow(check, run));
  const { run: searched, result } = row.input ?? {};
  const isCutByGate = result?.stopped?.by === "seconds" && searched?.limits.seconds !== check.maxSeconds;
  if (row.input === null || isCutByGate) return `No time was left to see whether it does so in ${revision}.`;
  if (check.fallsBack === undefined)
    return whyOutOfReach(row) === null ? `In ${revision}, it does not.` : null;
  const lost = newlyLost(row, now);
  return lost.length === 0 ? null : `Since ${revision}, it has lost ${listed(lost)}. ${REMEDY}`;
}

/** Returns the labels of the sizes that hold in the base, and that a fallback has taken away. */
function newlyLost(old: CiRow, now: CiRow): string[] {
  const isLostInBase = (lost: SizeRow): boolean =>
    lostSizes(old).some(
      ({ role, name, label }) => role === lost.role && (name ?? label) === (lost.name ?? lost.label),
    );
  const lost = lostSizes(now).filter((one) => !isLostInBase(one));
  const [before, after] = [old, now].map(({ input }) =>
    input!.run.sizes?.rows.find(({ isReported }) => isReported),
  );
  const isLower = Object.entries(before?.parameters ?? {}).some(
    ([name, value]) =>
      typeof value !== "boolean" &&
      !(after!.parameters[name] === value || asLimit(after!.parameters[name] ?? 0) > asLimit(value)),
  );
  const hasLostMain = lostSizes(now).some((one) => one.role === "main" && isLostInBase(one));
  return [...lost, ...(hasLostMain && isLower ? [before!] : [])].map(lostInWords);
}
