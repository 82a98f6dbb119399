/** `--simulate --walks N`: writes passing walks for tests in other languages, and then runs the simulation. */
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import type { Arguments } from "../../io/arguments.ts";
import { commandFeatures, commandOptions } from "../../io/raw-options.ts";
import { reportTargets } from "../../io/report-files.ts";
import { warn } from "../../io/terminal.ts";
import { SpecThread } from "../../load/spec-thread.ts";
import { refuseInMode } from "../../options/combinations/refuse.ts";
import { UserError, wrongOption } from "../../system/errors.ts";
import type { Missed } from "../../trace-tests/api.ts";
import type { WalkTarget, WrittenWalks } from "../../trace-tests/generate/walk-files.ts";
import { walkCountOf, walkFile } from "../../trace-tests/walk-settings.ts";
import { reportingFailure } from "./failed-reports.ts";

export async function checkWithWalks(
  given: Arguments,
  simulate: () => Promise<FinishedRun>,
): Promise<number> {
  const written = await reportingFailure(given, () => writeWalks(given));
  const { report } = await simulate();
  if (!("message" in written)) return report.exitCode;
  // These walks are not those of the simulation, so only they may have met the failure.
  if (report.violations.length === 0) throw new UserError(written.code, written.message);
  warn("the spec fails, so no walk was written");
  return report.exitCode;
}

async function writeWalks(given: Arguments): Promise<WrittenWalks> {
  const features = { check: { label: "check" }, ...commandFeatures(given) };
  for (const mode of ["minimalFaults", "check"] as const) refuseInMode(mode, features);
  const options = commandOptions(given);
  const walkCount = walkCountOf("--walks", given.values.get("walks")![0]);
  const targets = (await reportTargets(given)).filter(({ hasWalks }) => hasWalks);
  if (targets.length === 0)
    throw wrongOption(
      "--walks has no effect without a format; add --report itf=FILE or --report script=FILE",
    );
  const settings = { walkCount, seed: options.seed!, depthMax: options.search.depthMax!, triedActions: null };
  const thread = new SpecThread<typeof import("../../trace-tests/generate/walk-files.ts")>(
    new URL("../../trace-tests/generate/walk-files.js", import.meta.url),
  );
  const written = await thread.callOnce("writeWalks", { spec: given.spec!, options, settings }, targets);
  if ("count" in written) warn(summaryOf(targets, written.count, written.missed));
  return written;
}

function summaryOf(targets: readonly WalkTarget[], count: number, { actions, goals }: Missed): string {
  const files = targets.map(({ file }) => walkFile(file, "N")).join(" and ");
  const missed = [...actions.map((name) => `the action ${name}`), ...goals.map((name) => `the goal ${name}`)];
  const coverage =
    missed.length === 0 ? "they cover every action and goal" : `they miss ${missed.join(", ")}`;
  return `wrote ${files} for N from 1 to ${count}; ${coverage}`;
}
