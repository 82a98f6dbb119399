/**
 * Helpers for a check that is stored with its expected result, such as an entry of dscheck.config.ts, a packaged spec
 * or a published bug. They derive the check's options and command line, and compare a report with the expected result.
 */

import type { Resources } from "../../check/command-line/raw-options.ts";
import { traceLengthOf } from "../../check/errors/exit-code.ts";
import type { CheckOptions } from "../../check/options/check-options.ts";
import { accepts } from "../../check/options/combinations/refuse.ts";
import type { ConfigOption } from "../../check/options/combinations/table.ts";
import type { InheritedName } from "../../check/options/inherited.ts";
import { FEATURE_ROWS } from "../../check/options/option-table.ts";
import { optionWords, parameterWords } from "../../check/options/option-words.ts";
import { checkOptions, type RawOptions } from "../../check/options/options.ts";
import { leavesSizeOpen, withSizes } from "../../check/options/several-sizes.ts";
import { isTla } from "../../check/options/tla-files.ts";
import type { Place } from "../../engine/step/trace.ts";
import type { CheckReport } from "../../report/formats/json.ts";
import type { CheckConfig, ExpectedCounts } from "./config.ts";

/** The options that a check in a configuration may set. The faults count as parameters. */
const CONFIG_ROWS = FEATURE_ROWS.filter(([name]) => name !== "faults" && accepts("ci", name));

/** The type makes the compiler test that CheckConfig has a field for each of them. */
const OPTIONS: readonly Exclude<keyof CheckConfig, "spec" | "parameters" | "counts" | "allow">[] =
  CONFIG_ROWS.map(([name]) => name as ConfigOption);

export const CHECK_FIELDS: readonly string[] = [
  "name",
  "spec",
  "parameters",
  "faults",
  ...OPTIONS,
  "counts",
  "allow",
  "fallback",
  "fallbackSeconds",
];

/** Returns the options of a check as `check()` takes them. */
export function optionsOf(
  check: { readonly [K in keyof CheckConfig]?: unknown } & Pick<CiCheck, "files">,
): RawOptions {
  const { parameters = {}, faults } = check;
  return {
    expect: "holds",
    ...given(check),
    ...check.files,
    set: parameters,
    ...(faults === undefined ? {} : { faults }),
  };
}

/** Whether a check searches several sizes of its spec. */
export function hasSizes(check: CheckConfig): boolean {
  return !isTla(check.spec) && withSizes(checkOptions(optionsOf(check), "program")).sizes === "several";
}

/** Adds `oneModel` to a check whose result is that of one model, unless its other fields say so already. */
export function asOneModel<Check extends CheckConfig>(check: Check): Check {
  const isNeeded = !isTla(check.spec) && leavesSizeOpen(checkOptions(optionsOf(check), "program"));
  return isNeeded ? { ...check, oneModel: true } : check;
}

/** Returns the options of a check that affect its result or its exit code. */
export function decisiveOptions(check: { readonly [K in keyof CheckConfig]?: unknown }): RawOptions {
  const rows = CONFIG_ROWS.filter(([, row]) => ["search", "ending"].includes(row.decides));
  return given(
    check,
    rows.map(([name]) => name),
  );
}

function given(check: { readonly [name: string]: unknown }, names: readonly string[] = OPTIONS): RawOptions {
  return Object.fromEntries(
    names.filter((name) => check[name] !== undefined).map((name) => [name, check[name]]),
  );
}

/** Returns the command-line arguments that run a check. */
export function wordsOf(file: string, check: CheckConfig, resources: Resources = {}): string[] {
  // Only the plain command searches several sizes although it names one.
  const plain = check.oneModel === false && { expect: undefined };
  const { set, faults, ...options } = { ...optionsOf(check), ...plain } as CheckOptions;
  const parameters = [
    ...Object.entries(set ?? {}).map(([name, value]) => ({ name, value, by: "set" }) as const),
    ...Object.entries(faults ?? {}).map(([name, value]) => ({ name, value, by: "faults" }) as const),
  ];
  return [file, ...parameterWords(parameters), ...optionWords({ ...options, ...resources })];
}

/** The phrases with which a command reports a difference from the expected result. */
export interface Wording {
  readonly outcome: (expected: string) => string;
  readonly count: (name: keyof ExpectedCounts, found: number | null, expected: number) => string;
}

/** Returns one message for each outcome or count in `report` that differs from what the check expects. */
export function differencesFrom(
  { expect = "holds", counts = {} }: CheckConfig,
  report: CheckReport,
  wording: Wording,
): string[] {
  if (report.error !== null) return [`error ${report.error.code}: ${report.error.message}`];
  const { distinct, generated, depth } = report.states;
  const traceLength = traceLengthOf(expect, [...report.violations, ...untracedInvariants(report)]);
  const found = { distinct, generated, depth, traceLength };
  const differences = report.expected?.met === true ? [] : [wording.outcome(expect)];
  for (const [name, count] of Object.entries(counts) as [keyof ExpectedCounts, number][])
    if (found[name] !== count) differences.push(wording.count(name, found[name], count));
  return differences;
}

/** A search of a TLA+ spec ends at one depth, and gives a trace only for the first invariant that fails there. */
function untracedInvariants({
  model,
  properties,
  violations: [first],
}: CheckReport): CheckReport["violations"] {
  if (model?.notation === undefined || first?.kind !== "invariant") return [];
  return properties
    .filter(({ kind, verdict }) => kind === "invariant" && verdict === "violated")
    .map(({ name }) => ({ ...first, property: name }));
}

/** A validated check of the configuration. */
export interface CiCheck extends CheckConfig {
  /** The position in the configuration, from 0. */
  readonly index: number;
  /** The absolute path of the spec. */
  readonly path: string;
  /** The check's other files, relative to the working directory; absent if it names none. */
  readonly files?: Pick<CheckConfig, "config" | "library" | "refines" | "map">;
  /** Absent unless the parameters, the faults or the fallback inherit a value. */
  readonly inherited?: readonly InheritedName[];
  /** The expected outcome. Defaults to `holds`. */
  readonly expect: string;
  /** The given name, or else the signature. Unique within a configuration. */
  readonly name: string;
  /** For example `specs/raft.ts nodes=3 no-symmetry`. It is unique too, and identifies a check that was renamed. */
  readonly signature: string;
  /** The check's location for messages, such as `dscheck.config.ts:5`. */
  readonly place: string;
  readonly at: Place;
  readonly fallback?: Exclude<CheckConfig["fallback"], true | undefined>;
  /** Stands for `fallback: true`. */
  readonly fallsBack?: true;
  /** Set if the result must say which branches of the spec have run. */
  readonly recordsBranches?: true;
  /** Texts that replace files of the spec, by path. Such a check must not use the cache. */
  readonly texts?: ReadonlyMap<string, string>;
}
