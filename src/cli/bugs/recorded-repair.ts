/** Pairs the recorded repair of a bug with a failing run, for `dscheck reproduce --max-nodes`. */
import { isDeepStrictEqual } from "node:util";
import { wrongOption } from "../../base/errors.ts";
import { inSpecs } from "../../base/os/packaged.ts";
import { displayPath } from "../../base/os/paths.ts";
import type { VersionName, VersionSource, VersionThread } from "../../changes/diff/diff-version.ts";
import type { VersionUnderTest } from "../../changes/diff/repair/subject.ts";
import { decisiveOptions } from "../../changes/gate/recorded-check.ts";
import { withValues } from "../../check/options/changes.ts";
import type { RawOptions } from "../../check/options/options.ts";
import type { VersionLoader } from "../diff/repair/repair-command.ts";
import { type BugRun, firstRepair } from "./registry.ts";

/** Returns the failing exhaustive run that differs from a repair in a switch, and in the fewest parameters. */
export function bugOf(repair: BugRun, runs: readonly BugRun[]): BugRun | undefined {
  const distance = ({ parameters }: BugRun): number =>
    Object.keys({ ...parameters, ...repair.parameters }).filter(
      (name) => parameters[name] !== repair.parameters[name],
    ).length;
  return runs
    .filter(({ spec, steps, simulate }) => spec === repair.spec && steps !== null && !simulate)
    .filter((run) => !isDeepStrictEqual(withBoundsOf(run, repair), run.parameters))
    .sort((a, b) => distance(a) - distance(b))[0];
}

/** Returns the switches of one run with the numbers of another. Numbers are sizes and bounds. */
export function withBoundsOf(bounded: BugRun, run: BugRun): BugRun["parameters"] {
  return Object.fromEntries([
    ...Object.entries(run.parameters).filter(([, value]) => typeof value !== "number"),
    ...Object.entries(bounded.parameters).filter(([, value]) => typeof value === "number"),
  ]);
}

/** Both versions start with the bounds of the failing run. */
export function recordedVersions(id: string, runs: readonly BugRun[]): VersionLoader {
  // Without a main repair, the verdict of another one says what that run fails to check.
  const repair = runs.find(({ isMainRepair }) => isMainRepair) ?? firstRepair(runs);
  const bug = repair && bugOf(repair, runs);
  if (repair === undefined || bug === undefined)
    throw wrongOption(`${id} has no recorded switch that repairs a failure; remove --max-nodes`);
  const path = inSpecs(bug.spec);
  const source = (side: VersionName): VersionSource => ({ side, path, name: displayPath(path), root: null });
  const subject = async (
    thread: VersionThread,
    run: BugRun,
    options: RawOptions,
  ): Promise<VersionUnderTest> => {
    await thread.call("load", path);
    return {
      thread,
      parameters: withValues([], withBoundsOf(bug, run)),
      options: { ...decisiveOptions({ ...run, expect: undefined }), ...options },
    };
  };
  return {
    sources: [source("old"), source("new")],
    load: async ([older, newer], options) => ({
      bug: await subject(older, bug, options),
      repair: await subject(newer, repair, options),
    }),
  };
}
