/** `dscheck <spec> --faults ... --minimal-faults`: runs and prints the analysis of minimal-faults.ts. */

import { EXIT, UserError, wrongOption } from "../../check/errors.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { refuseTla } from "../../check/load/tla-files.ts";
import { commandFor } from "../../check/options/check-words.ts";
import { type CheckedOptions, checkOptions, type RawOptions } from "../../check/options/options.ts";
import { CheckProcess } from "../../check/run/process.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../check/system/interrupt.ts";
import { typeError } from "../../check/types/beside-search.ts";
import { checkTypes } from "../../check/types/check-types.ts";
import { typeRequest } from "../../check/types/type-request.ts";
import type { CheckReport } from "../../report/formats/json.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { Arguments } from "../arguments.ts";
import { rawOptions } from "../raw-options.ts";
import { documentText, paint, print, width } from "../terminal.ts";
import {
  type Budgets,
  combinationsOf,
  DEADLOCK,
  type DeclaredProperty,
  minimalFaults,
} from "./minimal-faults.ts";
import { minimalFaultsText } from "./minimal-faults-text.ts";

/** The number of combinations is limited because each needs its own search. */
const COMBINATIONS_MAX = 1_000;

/** The minimum time limit for loading the spec and declaring its models, even if --max-seconds is shorter. */
const LOADING_MS = 10_000;

/** The options that cannot be used with --minimal-faults, each with the reason. */
const EXCLUDED: Readonly<Record<string, string>> = {
  simulate: "cannot be combined with --minimal-faults, which needs complete searches",
  checkpoint: "saves a single search, so it cannot be combined with --minimal-faults, which runs many",
  disk: "saves a single search, so it cannot be combined with --minimal-faults, which runs many",
  expect: "applies to a single search, so it cannot be combined with --minimal-faults, which runs many",
  "skip-idle": "cannot be combined with --minimal-faults, which also looks for deadlocks",
  verbose: "has no effect with --minimal-faults",
};

export async function minimalFaultsCommand(given: Arguments, json: boolean): Promise<number> {
  const raw = rawOptions(given);
  const options = checkOptions(raw, "command");
  const limits = limitsIn(options);
  const other = Object.keys(EXCLUDED).find((name) => given.flags.has(name) || given.values.has(name));
  if (other !== undefined) throw wrongOption(`--${other} ${EXCLUDED[other]}; remove one`);
  interruptible();
  const showProgress = (text: string): void => {
    if (!json && process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
  };
  refuseTla(given.spec!, "--minimal-faults", "instead, use --set to try different numbers of faults");
  const path = specPath(given.spec!);
  const { secondsMax } = options.search;
  const started = performance.now();
  const fixed: Record<string, number> = {};
  const check = async (budgets: Budgets, properties: readonly string[]): Promise<CheckReport | null> => {
    const secondsLeft = (secondsMax ?? 0) - (performance.now() - started) / 1000;
    if (secondsMax !== null && secondsLeft <= 0) return null;
    showProgress(wordsOf(budgets).join(" "));
    const time = secondsMax === null ? {} : { maxSeconds: secondsLeft };
    const asked = optionsWith(budgets, { ...raw, ...time, continue: true, properties });
    const { report } = await new CheckProcess().check(path, asked, { signal: interrupted });
    // An error gives no verdict for this combination or any larger one, so give up.
    if (report.error !== null && !interrupted.aborted) {
      showProgress("");
      throw new UserError(report.error.code, `with ${wordsOf(budgets).join(" ")}: ${report.error.message}`);
    }
    for (const { name, kind, limit } of report.bounds)
      if (kind === "fault" && limit && Object.values(budgets).every((count) => count === 0))
        fixed[name] = limit;
    return report;
  };
  const isAskedForAll = !given.values.has("property");
  const others = raw.deadlock !== false && isAskedForAll ? [DEADLOCK] : [];
  const request = typeRequest(path, options);
  const [compiled, propertiesOf] = await Promise.all([
    request && checkTypes(request, interrupted),
    declaredProperties(path, raw, limits),
  ]);
  const types = compiled?.types;
  const { breaking, declared, ...found } = await minimalFaults(limits, { propertiesOf, check }, others);
  showProgress("");
  if (interrupted.aborted) return EXIT.interrupted;
  const properties = [...breaking].map(([property, combinations]) => ({ property, breaking: combinations }));
  const [first] = properties.filter((one) => one.breaking.length > 0);
  const commandOf = ({ property, breaking: [{ faults }] }: typeof first): string => {
    // A deadlock or a failed assertion cannot be selected with --property.
    const selected = declared.includes(property) ? [property] : [];
    return commandFor(given.spec!, optionsWith(faults, { ...raw, properties: selected }), false);
  };
  const searchCode = found.undecided !== null ? EXIT.stopped : first === undefined ? EXIT.ok : EXIT.different;
  const exitCode = (types && typeError(types))?.code ?? searchCode;
  const report = { limits, fixed, ...found, properties, types, command: first ? commandOf(first) : null };
  await stopHandlingInterrupts();
  await print(json ? documentText({ ...report, exitCode }) : minimalFaultsText(report, paint(), width()));
  return exitCode;
}

/**
 * Builds the model for each combination of faults, and returns a function from a combination to its properties. Throws
 * a UserError if a model cannot be built, or if --property names a property that no combination has.
 */
async function declaredProperties(
  path: string,
  raw: RawOptions,
  limits: Budgets,
): Promise<(budgets: Budgets) => readonly DeclaredProperty[]> {
  const thread = new SpecThread<typeof import("./declared-thread.ts")>(
    new URL("./declared-thread.js", import.meta.url),
  );
  const declaredWith = (budgets: Budgets, asked: RawOptions): Promise<DeclaredProperty[]> =>
    thread.call("propertiesOf", path, optionsWith(budgets, asked)).catch((error) => {
      if (!(error instanceof UserError)) throw error;
      throw new UserError(error.code, `with ${wordsOf(budgets).join(" ")}: ${error.message}`, error.place);
    });
  const { secondsMax, properties } = checkOptions(raw, "command").search;
  // Apply --max-seconds here too, because a spec may never finish loading.
  const timer =
    secondsMax === null ? undefined : setTimeout(thread.interrupt, Math.max(1000 * secondsMax, LOADING_MS));
  const all = new Map<string, readonly DeclaredProperty[]>();
  try {
    for (const budgets of combinationsOf(limits))
      all.set(wordsOf(budgets).join(), await declaredWith(budgets, raw));
    const known = new Set([...all.values()].flat().map(({ name }) => name));
    const unknown = properties?.find((name) => !known.has(name));
    if (unknown !== undefined) {
      const names = (await declaredWith(limits, { ...raw, properties: undefined })).map(({ name }) => name);
      throw wrongOption(
        `--property: for every combination of the faults in --faults, the spec has no property named ${unknown}${didYouMean(unknown, names)}`,
      );
    }
  } finally {
    clearTimeout(timer);
    await thread.end();
  }
  return (budgets) => all.get(wordsOf(budgets).join())!;
}

function limitsIn({ parameters }: CheckedOptions): Budgets {
  const limits = Object.fromEntries(
    parameters.filter(({ by }) => by === "faults").map(({ name, value }) => [name, Number(value)]),
  );
  const count = Object.values(limits).reduce((product, limit) => product * (limit + 1), 1);
  if (!(count > 1))
    throw wrongOption(
      "--minimal-faults requires --faults with the maximum number of each fault, such as --faults restart=1,loss=1",
    );
  if (count > COMBINATIONS_MAX)
    throw wrongOption(
      `--minimal-faults: there are ${count} combinations of faults, but the limit is ${COMBINATIONS_MAX}; lower the budgets in --faults`,
    );
  return limits;
}

function wordsOf(budgets: Budgets): string[] {
  return Object.entries(budgets).map(([name, count]) => `${name}=${count}`);
}

/** Returns the options for one combination. Budgets of 0 are included, because the spec's default may not be 0. */
function optionsWith(budgets: Budgets, raw: RawOptions): CheckedOptions {
  return checkOptions({ ...raw, faults: wordsOf(budgets) }, "command");
}
