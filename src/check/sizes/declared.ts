/** Searches the sizes in a spec's `checks`, beside the main size. */

import { EXIT, UserError } from "../../base/errors.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { DeclaredCheck } from "../../spec/checks.ts";
import { asLimit } from "../../spec/faults/amounts.ts";
import {
  filterOf,
  isNameList,
  namesIn,
  type PropertySelection,
  selectedAmong,
} from "../../spec/selection.ts";
import { errorData } from "../errors/error-data.ts";
import { optionsOfEntry } from "../options/declared-checks.ts";
import { type CheckedOptions, checkOptions, type RawOptions } from "../options/options.ts";
import { searchMainSize } from "./main-size.ts";
import {
  type EndedRow,
  hasFinding,
  isSearched,
  optionsOfRow,
  type PlannedRow,
  type SkippedRow,
  valuesOf,
} from "./row.ts";
import { NotBegun, type RowRunner } from "./row-runner.ts";
import type { RunningRow } from "./running-row.ts";

interface Planned extends Pick<DeclaredCheck, "values"> {
  readonly row: PlannedRow | SkippedRow;
  /** The options of an entry without those of the command. */
  readonly alone?: CheckedOptions;
}

/**
 * Whether the command leaves the sizes to the spec. It does not if it names a method, a value of an entry, or a number other
 * than `nodes`. Such a number is a size too, or may fit only the main size, as the f of 3f + 1 does.
 */
export function usesChecks({ given, parameters }: CheckedOptions, run: RunInfo): boolean {
  if (run.checks === undefined || given.reduce || given.skipIdle || run.unlimitedRounds) return false;
  const ofEntries = run.checks.flatMap(({ entry }) => Object.keys({ ...entry.parameters, ...entry.faults }));
  const isSize = (name: string): boolean =>
    ofEntries.includes(name) || typeof asLimit(run.parameters[name]) === "number";
  return !parameters.some(({ name }) => name !== "nodes" && isSize(name));
}

/** Returns the rows in their declared order, up to the first that fails. `main` has begun already. */
export async function searchDeclared(runner: RowRunner, run: RunInfo, main: RunningRow): Promise<EndedRow[]> {
  const plan = planOf(runner.asked, run);
  const order = cheapFirst(plan);
  // With a free lane the main size continues, because it is usually the largest.
  const isPostponed = runner.lanes.count === 1 && order[0].row.role !== "main";
  if (isPostponed) main.cancel();
  const cancellers = plan.map(() => new AbortController());
  const searches = new Map<Planned, Promise<EndedRow[]>>();
  for (const planned of order) {
    const at = plan.indexOf(planned);
    const search = searchPlanned(runner, planned, isPostponed ? null : main, cancellers[at].signal);
    searches.set(planned, search);
    const cancelLater = (): void => {
      for (const later of cancellers.slice(at + 1)) later.abort();
    };
    search.then((rows) => rows.some(decides) && cancelLater(), cancelLater);
  }
  const rows: EndedRow[] = [];
  for (const planned of plan) {
    rows.push(...(await searches.get(planned)!));
    if (rows.some(decides)) break;
  }
  return rows;
}

/** A reduction may refuse a spec because of its bug, so a later row may still have the trace. */
function decides(row: EndedRow): boolean {
  return (
    hasFinding(row) || (isSearched(row) && row.result.failure !== null && row.result.reduce === undefined)
  );
}

async function searchPlanned(
  runner: RowRunner,
  planned: Planned,
  main: RunningRow | null,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  const { row } = planned;
  const rows =
    "options" in row
      ? await searchRow(runner, row, main, cancelling).catch((error) => afterRefusal(runner, planned, error))
      : [row];
  if (!cancelling.aborted) for (const one of rows) runner.announce(one);
  return rows;
}

async function searchRow(
  runner: RowRunner,
  row: PlannedRow,
  main: RunningRow | null,
  cancelling: AbortSignal,
): Promise<EndedRow[]> {
  if (row.role === "main") return searchMainSize(runner, main ?? runner.start(row), cancelling);
  return [await runner.start(row, cancelling).done];
}

/** The spec may refuse an entry together with the command's other values. An entry that is wrong by itself is an error. */
async function afterRefusal(
  runner: RowRunner,
  { row, alone }: Planned,
  error: unknown,
): Promise<SkippedRow[]> {
  const { role, name, options } = row as PlannedRow;
  const { code, message } = errorData(error);
  const parameters = valuesOf(options.parameters);
  const skipped = { role, ...(name !== undefined && { name }), parameters, because: message };
  if (error instanceof NotBegun) return [{ ...skipped, isNotBegun: true }];
  if (alone === undefined || (code !== EXIT.assumption && code !== EXIT.option)) throw error;
  const tried = await runner.attempt({ role: "smaller", options: alone, workMax: 0 });
  if (isSearched(tried) || !tried.isRefusedBySpec) return [skipped];
  throw new UserError(
    EXIT.spec,
    `the entry ${JSON.stringify(name ?? parameters)} of checks: ${tried.because}`,
  );
}

/** The main size comes last, unless an entry is the same check. */
function planOf(asked: CheckedOptions, run: RunInfo): Planned[] {
  const main: Planned = { row: { role: "main", options: asked }, values: run.parameters };
  const same = run.checks!.find((check) => isMainSize(check, asked, run));
  const plan = run.checks!.map((check) => (check === same ? main : plannedOf(check, asked, run)));
  return same === undefined ? [...plan, main] : plan;
}

function isMainSize({ entry, values }: DeclaredCheck, asked: CheckedOptions, run: RunInfo): boolean {
  const { name, parameters, faults, ...options } = entry;
  const isShared = (parameter: string): boolean =>
    parameter !== "nodes" && asked.parameters.some((one) => one.name === parameter);
  const isSame = Object.entries(values).every(
    ([one, value]) => isShared(one) || value === run.parameters[one],
  );
  return isSame && Object.keys(options).length === 0;
}

function plannedOf({ entry, values }: DeclaredCheck, asked: CheckedOptions, run: RunInfo): Planned {
  const about = { role: "declared" as const, ...(entry.name !== undefined && { name: entry.name }) };
  const own = checkOptions(optionsOfEntry(entry), "program");
  const parameters = [...own.parameters, ...asked.parameters.filter(({ name }) => name !== "nodes")];
  const skipped = (because: string): Planned => ({
    row: {
      ...about,
      parameters: valuesOf(parameters),
      because,
    },
    values,
  });
  if (asked.parameters.some(({ name }) => name === "nodes") && values.nodes > run.parameters.nodes)
    return skipped("it has more nodes than the main size");
  const { maxSeconds, ...common } = asked.given;
  const selection = jointSelection(run, asked.search.properties, own.search.properties);
  if (selection === null) return skipped("it has none of the properties that the command selects");
  const given = {
    ...common,
    ...own.given,
    ...selection,
    ...(common.deadlock === false && { deadlock: false }),
  };
  const alone = { ...optionsOfRow(asked, own.given, own.parameters), keepsShortcuts: true as const };
  return { row: { ...about, options: optionsOfRow(asked, given, parameters) }, values, alone };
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
function cheapFirst(plan: readonly Planned[]): Planned[] {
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
