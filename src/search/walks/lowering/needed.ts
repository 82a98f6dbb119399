/** The result of lowering a failure's parameters, as plain data. */

/** The reason why the search for lower parameters has ended early. */
export type LoweringEnd = "interrupt" | "seconds" | "memory" | "attempts" | "error";

/** The lowest parameters of budgets and bounds that are known to show the violations. */
export interface Needed {
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The values that the reported traces need, for those of `parameters` that differ. Absent if there are none. */
  readonly ofTrace?: Readonly<Record<string, number | boolean | string>>;
  /** The spent budgets that depend on no parameter. */
  readonly fixedBudgets: readonly string[];
  readonly cutShortBy?: LoweringEnd;
}

/** The exhaustive search with which a user checks a repair. */
export interface RepairSearch extends Needed {
  readonly command: string;
}
