/** Turns the entries of a spec's `checks` into rows. These are pure functions. */

import type { RunInfo } from "../../report/run-info.ts";
import type { DeclaredCheck, SpecCheck } from "../../spec/checks.ts";
import { isAny } from "../../spec/faults/amounts.ts";
import {
  filterOf,
  isNameList,
  namesIn,
  type PropertySelection,
  selectedAmong,
} from "../../spec/selection.ts";
import { optionsOfEntry } from "../options/declared-checks.ts";
import type { GivenParameter } from "../options/option-table.ts";
import { type CheckedOptions, checkOptions, type RawOptions } from "../options/options.ts";
import {
  differsOnlyInSize,
  hasAnyRounds,
  isRequired,
  type PlannedRow,
  type SizedCheck,
  type SkippedRow,
  valuesOf,
} from "./row.ts";
import { rowOptions } from "./row-options.ts";

export interface Planned extends Pick<DeclaredCheck, "values"> {
  readonly row: PlannedRow | SkippedRow;
  /** The options of an entry without those of the command. */
  readonly alone?: CheckedOptions;
}

/** Whether a caller that gives `nodes` skips an entry. It fills in the number of any entry that names none. */
export function namesMoreNodes({ parameters }: SpecCheck, nodes: unknown): boolean {
  return Number(parameters?.nodes) > Number(nodes);
}

/** Returns the entries that may take the place of a row of dscheck's choice: they check the safety of the same protocol. */
export function entriesLike<Row extends PlannedRow>(
  { run, options }: SizedCheck,
  entries: readonly Row[],
): Row[] {
  const safetyOf = ({ search }: CheckedOptions): string[] =>
    selectedAmong(run.declared.properties, search.properties).flatMap(({ name, kind }) =>
      kind === "invariant" || kind === "step" ? name : [],
    );
  return entries.filter((entry) => {
    const own = entry.options.parameters.filter((one) => !options.parameters.includes(one));
    const checksSafety =
      entry.options.given.only !== "temporal" &&
      new Set(safetyOf(options)).isSubsetOf(new Set(safetyOf(entry.options)));
    return checksSafety && differsOnlyInSize(valuesOf(own), run.parameters);
  });
}

/** Returns the implied faults that need a row: the command does not name them, and no entry must hold with them. */
export function faultsToTry(
  main: SizedCheck,
  implied: readonly string[],
  entries: readonly PlannedRow[],
): string[] {
  const required = entriesLike(main, entries).filter(isRequired);
  const isOn = (name: string): boolean => required.some(({ options }) => valuesOf(options.parameters)[name]);
  return implied.filter((name) => !(name in valuesOf(main.options.parameters)) && !isOn(name));
}

/** Returns a row for each entry. The main size comes last, unless an entry is the same check. */
export function planOf(asked: CheckedOptions, run: RunInfo): Planned[] {
  const main: Planned = { row: { role: "main", options: asked }, values: run.parameters };
  const entries = (run.checks ?? []).map((check) => plannedOf(check, asked, run) ?? main);
  return [...new Set([...entries, main])];
}

/** The command's values fill in what the entry leaves open. Returns null if that gives the main size. */
function plannedOf(check: DeclaredCheck, asked: CheckedOptions, run: RunInfo): Planned | null {
  const { name, parameters, faults, ...ownOptions } = check.entry;
  const own = checkOptions(optionsOfEntry(check.entry), "program");
  const ownValues = own.parameters.map((one) => [one.name, check.values[one.name]] as const);
  const isMainSize = ownValues.every(([one, value]) => value === (run.parameters[one] ?? 0));
  if (isMainSize && Object.keys(ownOptions).length === 0) return null;
  const values = { ...run.parameters, ...Object.fromEntries(ownValues) };
  const about = { role: "declared" as const, ...(name !== undefined && { name }) };
  const skipped = (because: string): Planned => ({
    row: { ...about, parameters: valuesOf([...asked.parameters, ...own.parameters]), because },
    values,
  });
  if (namesMoreNodes(check.entry, valuesOf(asked.parameters).nodes))
    return skipped("more nodes than the main size");
  const selection = jointSelection(run, asked.search.properties, own.search.properties);
  if (selection === null) return skipped("none of the selected properties");
  const given = { ...jointOptions(asked.given, own.given), ...selection };
  const claimsNothing = check.entry.maxStates !== undefined;
  const options = rowOptions(
    asked,
    claimsNothing ? "look" : "verdict",
    given,
    withFiniteFaults(asked, own, given),
  );
  return {
    // One worker stops at the same state on every machine.
    row: { ...about, options, ...(claimsNothing && { claimsNothing, workMax: Infinity }) },
    values,
    alone: rowOptions({ ...asked, parameters: [] }, "support", own.given, own.parameters),
  };
}

/** Returns the entry's own values. Any number of a fault multiplies the states of an ordinary search, so it then fills in as one. */
function withFiniteFaults(
  asked: CheckedOptions,
  own: CheckedOptions,
  { reduce }: RawOptions,
): GivenParameter[] {
  const open = asked.parameters.filter(({ name }) => !own.parameters.some((one) => one.name === name));
  const unlimited =
    reduce || hasAnyRounds([...open, ...own.parameters]) ? [] : open.filter(({ value }) => isAny(value));
  return [...own.parameters, ...unlimited.map((one) => ({ ...one, value: 1 }))];
}

/** The command's method applies unless the entry has one, or checks only what needs the ordinary search. */
function jointOptions(
  { maxSeconds, reduce, skipIdle, ...command }: RawOptions,
  entry: RawOptions,
): RawOptions {
  const hasMethod = (entry.reduce ?? entry.skipIdle ?? entry.maxStates) !== undefined;
  const needsOrdinary =
    entry.only === "temporal" || entry.properties !== undefined || entry.deadlock === true;
  return {
    ...command,
    ...(!hasMethod && !needsOrdinary && { reduce, skipIdle }),
    ...entry,
    ...(command.deadlock === false && { deadlock: false }),
  };
}

/** Returns the options for the properties that both the command and an entry select; null if there are none. */
function jointSelection(
  run: RunInfo,
  command: PropertySelection,
  entry: PropertySelection,
): RawOptions | null {
  if (command === null || entry === null) return {};
  const [list, other] = isNameList(command) ? [command, entry] : [entry, command];
  if (isNameList(list)) {
    const properties = list.filter((name) => maySelect(run, other, name));
    return properties.length === 0 ? null : { properties, only: undefined, skipProperties: undefined };
  }
  const filters = [filterOf(command)!, filterOf(entry)!];
  const classes = new Set(filters.flatMap(({ only }) => only ?? []));
  if (classes.has("safety") && classes.has("temporal")) return null;
  if (classes.size > 1 && filters[0].only === "guarantees") {
    const guarantees = selectedAmong(run.declared.properties, command).map(({ name }) => name);
    return jointSelection(run, guarantees, entry);
  }
  const skipped = filters.flatMap((one) => one.skipped);
  const only = (["temporal", "guarantees", "safety"] as const).find((one) => classes.has(one));
  return { only, skipProperties: skipped.length === 0 ? undefined : skipped };
}

/** The class of a property is unknown if only the entry's model declares it. */
function maySelect({ declared }: RunInfo, selection: PropertySelection, name: string): boolean {
  const known = declared.properties.filter((one) => one.name === name);
  if (known.length > 0) return selectedAmong(known, selection).length > 0;
  return isNameList(selection) ? selection.includes(name) : !namesIn(selection).includes(name);
}

/** Keeps the declared order, but puts a size before any that is at least as large in every parameter. */
export function cheapFirst(plan: readonly Planned[]): Planned[] {
  const order: Planned[] = [];
  for (const planned of plan) {
    const at = order.findIndex((other) => isWithin(planned, other) && !isWithin(other, planned));
    order.splice(at < 0 ? order.length : at, 0, planned);
  }
  return order;
}

/** A search with "any" has another method, which may be cheaper. */
function isWithin({ values }: Planned, { values: others }: Planned): boolean {
  return Object.entries(values).every(([name, value]) =>
    typeof value === "number" ? value <= Number(others[name] ?? 0) : value === others[name],
  );
}
