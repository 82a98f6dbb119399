/** The advice after a pass, and after a simulation that has found nothing. A spec may refuse an advised command. */

import { listed } from "../../base/text/layout.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { faultsOffIn } from "../../report/coverage.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { oneOfEachGroup } from "../../report/shortcuts.ts";
import { withValues } from "../options/changes.ts";
import { commandFor, decisive } from "../options/check-words.ts";
import { simulationOptions } from "../options/simulate-command.ts";
import type { AdvisedCheck } from "./advised-check.ts";
import { hasWorkForWalks, reachedParameters, varyFor } from "./next-commands.ts";

const LIMIT_FACTOR = 10;

/** The failures that a shortcut has hidden in a small model, and that this check has not found. */
export function hiddenFailures({ run, result }: AdvisedCheck): Advice[] {
  return oneOfEachGroup(run.shortcuts?.switchedOff)
    .filter(({ readBy }) => readBy === undefined && result.violations.length === 0)
    .map((one) => ({
      reason: `A shortcut hides ${one.hides} in a small model. To see it:`,
      commands: [one.command],
    }));
}

/** Looks beyond the bounds of a pass, at best with a fault that no row has had. A TLA+ spec declares neither. */
export function widerCheck({ run, result, options, asked }: AdvisedCheck): Advice[] {
  const { verdict, kind } = conclusionOf(run, result);
  if (verdict !== "holds-within" || kind === "counted" || kind === "in-doubt") return [];
  if (run.declared.notation !== undefined) return [];
  const [fault] = untriedFaults(run);
  const [raised] = reachedParameters(run, result);
  const vary = varyFor(run, result);
  const canWalk = hasWorkForWalks(run, result) && (fault ?? vary) !== undefined;
  if (!canWalk && (fault ?? raised) === undefined) return [];
  const faulty = withValues(asked.parameters, fault === undefined ? {} : { [fault]: 1 }, "faults");
  const isRaised = !canWalk && fault === undefined;
  const parameters = isRaised ? withValues(faulty, { [raised]: Number(run.parameters[raised]) + 1 }) : faulty;
  // `--vary` refuses `--continue`.
  const { continue: _, repeat, oneModel, ...kept } = decisive(simulationOptions(asked));
  const given = canWalk ? { ...kept, simulate: true, vary } : kept;
  const how = canWalk ? "look for bugs in random runs" : "check again";
  const reason = `To ${how} with ${fault === undefined ? "higher bounds" : "a fault that was off"}:`;
  return [{ reason, commands: [commandFor(run.file, { ...options, given, parameters }, false)] }];
}

function untriedFaults(run: RunInfo): string[] {
  const rows = run.sizes?.rows.filter(({ outcome }) => outcome !== "skipped") ?? [];
  return faultsOffIn(run).filter((name) =>
    rows.every(({ parameters, limits }) => !parameters[name] && !limits?.[name]),
  );
}

/** A bug may need several changes, so one command has them all. A real library has its own advice. */
export function widerSimulation({ run, result, options }: AdvisedCheck): Advice[] {
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  if (conclusionOf(run, result).kind !== "nothing-found" || !isOwnModel) return [];
  const faults = faultsOffIn(run);
  const vary = options.varies ? undefined : varyFor(run, result);
  // A user who names the parameters to vary may have a reason to leave the others alone, such as a constant quorum.
  const fixed = Object.entries((options.varied ? undefined : result.simulation?.fixed?.parameters) ?? {});
  const gaps = [
    ...(faults.length === 0 ? [] : [`a fault that was off (${faults.join(", ")})`]),
    ...fixed.map(([name]) => `a higher value of ${name}`),
    ...(vary === undefined ? [] : ["higher bounds"]),
  ];
  if (gaps.length === 0) return [];
  const { repeat, ...given } = { ...options.given, ...(vary && { vary }) };
  const amounts = Object.fromEntries(faults.map((name) => [name, 1]));
  const raised = Object.fromEntries(fixed.map(([name, value]) => [name, value + 1]));
  const parameters = withValues(withValues(options.parameters, amounts, "faults"), raised);
  const command = commandFor(run.file, { ...options, given, parameters }, true);
  return [{ reason: `A bug may need ${listed(gaps, "or")}. To try that:`, commands: [command] }];
}

export function longerSimulation({ run, result, options }: AdvisedCheck): Advice[] {
  // `dscheck tlc` has other options.
  if (conclusionOf(run, result).kind !== "nothing-found" || options.command !== undefined) return [];
  const { secondsMax, statesMax } = options.search;
  const { repeat, ...kept } = options.given;
  const given = {
    ...kept,
    ...(secondsMax !== null && { maxSeconds: Math.ceil(LIMIT_FACTOR * secondsMax) }),
    ...(statesMax !== null && { maxStates: LIMIT_FACTOR * statesMax }),
  };
  return [{ reason: "To look for longer:", commands: [commandFor(run.file, { ...options, given }, true)] }];
}
