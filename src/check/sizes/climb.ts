/**
 * Climbs towards a size whose ordinary search cannot end. The rows keep its nodes, add the implied faults, and check safety.
 * They begin with the lowest budgets, and show which method suits the spec.
 */

import { firstPlanOfPaths } from "../../engine/objections/paths.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { Resizing } from "../../search/bounds/resizing.ts";
import { planFor } from "../../search/plan/plan.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { fitting } from "../options/changes.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { Profile } from "../questions/profile.ts";
import { nullIfOfSpec } from "./implied-fault.ts";
import { completeSpendsOf } from "./listed-row.ts";
import { faultsToTry } from "./plan.ts";
import {
  type EndedRow,
  hasFailed,
  hasFinding,
  holds,
  isSearched,
  type SearchedRow,
  type SizedCheck,
} from "./row.ts";
import { changesOf, onlySafety, rowOptions } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";
import { expectedActions, raised, runsAll, sawAll } from "./smaller.ts";
import { UNITS_OF_PATHS } from "./work-limit.ts";

/** The limits on the work of paths: in the lowest size, in each later one, and in its first turn in the size itself. */
const WORK_OF_PATHS = { lowest: 20, later: 60, itself: 120 };

/** Another method has nothing to show for an unfinished size, so it gets less. */
const WORK_OF_OTHERS = 10;

type Values = Readonly<Record<string, number>>;

export class Climb {
  /** The rows that hold, wholly or up to some spends, and a last one that has failed. */
  readonly rows: SearchedRow[] = [];
  /** Set if no size below the asked one was too large. */
  isAtTop = false;
  /** Why the search by paths does not suit the spec, with the line; null while it may. */
  noPaths: string | null;
  readonly #runner: RowSource;
  readonly #size: SizedCheck;
  readonly #profile: Profile;
  readonly #cancelling: AbortSignal | undefined;
  #faults: readonly string[];
  /** False once the search by paths has refused the spec, or has not finished a size. */
  #usesPaths: boolean;
  /** The values of the last complete search. */
  #values: Values | null = null;

  constructor(runner: RowSource, size: SizedCheck, profile: Profile, cancelling?: AbortSignal) {
    this.#runner = runner;
    this.#size = size;
    this.#profile = profile;
    this.#cancelling = cancelling;
    this.#faults = faultsToTry(size, profile.impliedFaults, []);
    this.noPaths = profile.noPaths;
    this.#usesPaths = profile.noPaths === null;
  }

  /** Finds the lowest size that ends. It gives up the faults before the nodes, and keeps at least three of these. */
  async begin(): Promise<SearchedRow[]> {
    const faults = this.#faults;
    const lowest = this.#lowest(() => true);
    const withNodes = this.#lowest(({ role }) => role !== "cluster");
    const starts =
      Object.keys(lowest).length > Object.keys(withNodes).length ? [withNodes, lowest] : [lowest];
    for (const values of starts) {
      this.#faults = faults;
      if ((await this.#reach(values, WORK_OF_PATHS.lowest)) || this.#hasEnded) break;
    }
    return this.rows;
  }

  /** Raises the values until a size is too large. */
  async continue(): Promise<SearchedRow[]> {
    const rising = this.#profile.resizings.filter(({ name }) => name in (this.#values ?? {}));
    while (this.#values !== null && !this.#hasEnded) {
      const values = this.#withAllBudgets(this.#values, rising) ?? raised(this.#values, rising);
      this.isAtTop = values === null;
      if (values === null || !(await this.#reach(values, WORK_OF_PATHS.later))) break;
    }
    return this.rows;
  }

  /** Returns the options of a reduced search with the method that the rows have found. */
  withMethod(
    options: CheckedOptions,
    workMax = this.rows.some(holds) ? WORK_OF_PATHS.itself : WORK_OF_PATHS.lowest,
  ): CheckedOptions {
    const { plan } = options.search;
    const first = this.#usesPaths ? planFor("paths", { symmetry: plan.symmetry }) : plan;
    const paths = {
      ...firstPlanOfPaths(false),
      ...(this.#usesPaths && { workMax: workMax * UNITS_OF_PATHS }),
      ...(this.noPaths !== null && { setsMin: null, advice: this.noPaths }),
    };
    return { ...options, search: { ...options.search, plan: { ...first, paths } } };
  }

  get #hasEnded(): boolean {
    return this.rows.some(hasFailed) || this.#cancelling?.aborted === true;
  }

  #lowest(isLowered: (one: Resizing) => boolean): Values {
    // For the search by paths, any number of a fault is cheaper than one.
    const stays = ({ role, value }: Resizing): boolean =>
      role === "fault" && value === Infinity && this.#usesPaths;
    const lowered = this.#profile.resizings.filter(
      (one) => one.lowest < one.value && isLowered(one) && !stays(one),
    );
    return Object.fromEntries(lowered.map(({ name, lowest }) => [name, lowest]));
  }

  /** Returns whether the size is within reach. It gives up the search by paths first, and then the faults. */
  async #reach(values: Values, workOfPaths: number): Promise<boolean> {
    while (!this.#isItself(values) && !(await this.#search(values, workOfPaths))) {
      if (this.#hasEnded || (!this.#usesPaths && this.#faults.length === 0)) return false;
      if (!this.#usesPaths) this.#faults = [];
      this.#usesPaths = false;
    }
    this.#values = values;
    return true;
  }

  #isItself(values: Values): boolean {
    const { parameters } = this.#size.run;
    return (
      this.#faults.length === 0 && Object.keys(values).every((name) => values[name] === parameters[name])
    );
  }

  /** The search by paths is complete for each number of spends in turn, so one row does for all higher budgets. */
  #withAllBudgets(values: Values, rising: readonly Resizing[]): Values | null {
    const budgets = rising.filter(({ name, isBudget, value }) => isBudget && values[name] < value);
    if (!this.#usesPaths || budgets.length === 0) return null;
    return { ...values, ...Object.fromEntries(budgets.map(({ name, value }) => [name, value])) };
  }

  /** Returns whether the search is complete. A size that the spec refuses is passed over. */
  async #search(values: Values, workOfPaths: number): Promise<boolean> {
    const row = await (this.#usesPaths
      ? this.#byPaths(values, workOfPaths)
      : this.#attempt(values, WORK_OF_OTHERS));
    if (row === null || !isSearched(row)) return row?.isRefusedBySpec === true;
    if (this.#showsSomething(row)) {
      this.rows.push(row);
      this.#runner.announce(row);
    }
    return sawAll(row);
  }

  /** Only a size in which every action runs says something about the protocol. */
  #showsSomething(row: SearchedRow): boolean {
    if (hasFailed(row)) return true;
    const hasSteps = completeSpendsOf(row) >= (row.steps?.from ?? Infinity);
    return sawAll(row) ? runsAll(row, expectedActions(this.#size)) : hasSteps;
  }

  /** Returns null if the method refuses the spec, or if the spec fails. Another method then shows that error, with finite faults. */
  async #byPaths(values: Values, workMax: number): Promise<SearchedRow | null> {
    const row = await this.#attempt(values, workMax).catch(nullIfOfSpec);
    if (row === null || !isSearched(row) || row.result.failure !== null) return null;
    this.noPaths = row.last.plan.paths.advice ?? null;
    return this.noPaths === null || hasFinding(row) ? row : null;
  }

  #attempt(values: Values, workMax: number): Promise<EndedRow> {
    const { resizings, fitsReduce, repeatableFaults } = this.#profile;
    const { options: asked, run } = this.#size;
    const usesPaths = this.#usesPaths;
    const amountOf = (name: string): number | string =>
      usesPaths && repeatableFaults.includes(name) ? ANY : 1;
    const amounts = Object.fromEntries(this.#faults.map((name) => [name, amountOf(name)]));
    const lower = Object.entries(values).filter(([name, value]) => value !== run.parameters[name]);
    const changed = { ...Object.fromEntries(lower), ...amounts };
    const faults = [
      ...this.#faults,
      ...resizings.flatMap(({ name, role }) => (role === "fault" ? name : [])),
    ];
    const safety = onlySafety(this.#size);
    const given = fitsReduce ? { ...fitting("reduce", safety), reduce: true } : safety;
    const options = rowOptions(
      asked,
      asked.fallsBack === "all" ? "verdict" : "support",
      given,
      changesOf(changed, faults),
    );
    const row = {
      role: "smaller",
      options: fitsReduce ? this.withMethod(options, workMax) : options,
      workMax,
      impliedFaults: this.#faults,
      ...(usesPaths && this.#stepsOf(values, amounts)),
    } as const;
    return this.#runner.attempt(row, this.#cancelling);
  }

  /** A row that raises the budgets lists its steps, as soon as they cover more than the row before. */
  #stepsOf(values: Values, faults: ParameterAssignment): Pick<SearchedRow, "steps"> {
    const finite = Object.keys(faults).filter((name) => faults[name] !== ANY);
    const budgets = this.#profile.resizings.filter(({ isBudget }) => isBudget);
    const spendsWith = (some: Values): number =>
      budgets.reduce((sum, { name, value }) => sum + (some[name] ?? value), finite.length);
    const [before, end] = [spendsWith(this.#values ?? values), spendsWith(values)];
    return { steps: { from: budgets.length + finite.length === 1 ? before + 1 : before, end } };
  }
}
