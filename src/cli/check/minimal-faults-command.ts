/** `dscheck <spec> --faults ... --minimal-faults`. */

import { commandFor } from "../../check/check-words.ts";
import { EXIT, UserError } from "../../check/errors.ts";
import { interrupted, interruptible } from "../../check/interrupt.ts";
import { specPath } from "../../check/load/bundle.ts";
import { refuseTla } from "../../check/load/tla-files.ts";
import { checkOptions, type RawOptions } from "../../check/options.ts";
import { CheckProcess } from "../../check/process.ts";
import { packageVersion } from "../../check/version.ts";
import type { CheckReport } from "../../report/formats/json.ts";
import type { Arguments } from "../arguments.ts";
import { rawOptions } from "../raw-options.ts";
import { jsonText, paint, print, width } from "../terminal.ts";
import { type Budgets, DEADLOCK, minimalFaults } from "./minimal-faults.ts";
import { minimalFaultsText } from "./minimal-faults-text.ts";

/** Each combination is a search, so their number is limited. */
const COMBINATIONS_MAX = 1_000;

export async function minimalFaultsCommand(given: Arguments, json: boolean): Promise<number> {
  const raw = rawOptions(given);
  const limits = limitsIn(raw);
  if (given.flags.has("simulate"))
    throw new UserError(
      EXIT.option,
      "--simulate shows no combination to be harmless, so it does not go with --minimal-faults; remove one",
    );
  for (const name of ["checkpoint", "disk"])
    if (given.values.has(name))
      throw new UserError(
        EXIT.option,
        `--${name} keeps one search, so it does not go with --minimal-faults, which makes many; remove one`,
      );
  if (given.values.has("expect"))
    throw new UserError(
      EXIT.option,
      "--expect is about one search, so it does not go with --minimal-faults, which makes many; remove one",
    );
  interruptible();
  const tell = (text: string): void => {
    if (!json && process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
  };
  refuseTla(given.spec!, "--minimal-faults", "its faults are actions, so vary their bounds with --set");
  const path = specPath(given.spec!);
  const { secondsMax } = checkOptions(raw, "command").search;
  const started = performance.now();
  const fixed: Record<string, number> = {};
  const check = async (
    budgets: Budgets,
    properties: readonly string[] | null,
  ): Promise<CheckReport | null> => {
    const secondsLeft = (secondsMax ?? 0) - (performance.now() - started) / 1000;
    if (secondsMax !== null && secondsLeft <= 0) return null;
    const faults = wordsOf(budgets);
    tell(faults.join(" "));
    const asked = {
      ...raw,
      ...(secondsMax === null ? {} : { maxSeconds: secondsLeft }),
      faults,
      continue: true,
      ...(properties === null ? {} : { properties }),
    };
    const options = checkOptions(asked, "command");
    const { report } = await new CheckProcess().check(path, options, { signal: interrupted });
    // An error is no verdict: nothing is known of this combination, nor of any larger one.
    if (report.error !== null && !interrupted.aborted) {
      tell("");
      throw new UserError(report.error.code, `with ${faults.join(" ")}: ${report.error.message}`);
    }
    for (const { name, kind, limit } of report.bounds)
      if (kind === "fault" && limit && Object.values(budgets).every((count) => count === 0))
        fixed[name] = limit;
    return report;
  };
  const isAskedForAll = !given.values.has("property");
  const others = raw.deadlock !== false && isAskedForAll ? [DEADLOCK] : [];
  const { breaking, declared, goals, checked, undecided, waiting } = await minimalFaults(
    limits,
    check,
    others,
  );
  tell("");
  if (interrupted.aborted) return EXIT.interrupted;
  const properties = [...breaking].map(([property, combinations]) => ({ property, breaking: combinations }));
  const [first] = properties.filter((one) => one.breaking.length > 0);
  const command =
    first === undefined
      ? null
      : commandOf(
          given.spec!,
          raw,
          first.breaking[0]!.faults,
          declared.includes(first.property) ? [first.property] : [],
        );
  const exitCode = undecided !== null ? EXIT.stopped : first === undefined ? EXIT.ok : EXIT.different;
  const report = { limits, fixed, checked, undecided, waiting, goals, properties, command };
  await print(
    json
      ? jsonText({ dscheck: packageVersion(), schemaVersion: 1, ...report, exitCode })
      : minimalFaultsText(report, paint(), width()),
  );
  return exitCode;
}

function limitsIn(raw: RawOptions): Budgets {
  const { parameters } = checkOptions(raw, "command");
  const limits = Object.fromEntries(
    parameters.filter(({ by }) => by === "faults").map(({ name, value }) => [name, Number(value)]),
  );
  const count = Object.values(limits).reduce((product, limit) => product * (limit + 1), 1);
  if (!(count > 1))
    throw new UserError(
      EXIT.option,
      "--minimal-faults needs faults to combine: --faults restart=1,loss=1 says how many of each at most",
    );
  if (count > COMBINATIONS_MAX)
    throw new UserError(
      EXIT.option,
      `--minimal-faults: ${count} combinations are more than ${COMBINATIONS_MAX}; give lower budgets`,
    );
  return limits;
}

function wordsOf(budgets: Budgets): string[] {
  return Object.entries(budgets).map(([name, count]) => `${name}=${count}`);
}

/**
 * Returns the command that prints how a combination breaks a property. A deadlock or a failed assertion cannot be
 * selected as a property.
 */
function commandOf(spec: string, raw: RawOptions, faults: Budgets, properties: readonly string[]): string {
  // A budget of 0 is named too, because the default of the spec may be another.
  return commandFor(spec, checkOptions({ ...raw, faults: wordsOf(faults), properties }, "command"), false);
}
