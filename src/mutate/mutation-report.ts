/** The document of `dscheck mutate`: the results of changing a spec's rules one at a time. */

/**
 * Noticed: something fails. Same counts: the states and steps are the same as before. Survived: they are others, and
 * nothing fails.
 */
export type ChangeOutcome = "noticed" | "survived" | "same-counts" | "undecided";

export interface TriedChange {
  readonly file: string;
  /** The first line that it changes. */
  readonly line: number;
  readonly operator: string;
  readonly before: readonly string[];
  readonly after: readonly string[];
  readonly outcome: ChangeOutcome;
  /** Names the failure: a property, `deadlock`, or the text of an error or a warning; else null. */
  readonly noticedBy: string | null;
  readonly states: Counts | null;
  /**
   * For a change that survived: the position in the list of one that shows the same. That one leaves out the text of
   * this one and more, or leads to the same states by the same steps.
   */
  readonly like: number | null;
}

export interface Counts {
  readonly generated: number;
  readonly distinct: number;
  readonly depth: number;
}

export interface MutationReport {
  readonly dscheck: string;
  readonly schemaVersion: 1;
  readonly spec: string;
  readonly file: string;
  /** The command that checks the spec as it is written. */
  readonly command: string;
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The counts of the spec as it is written. */
  readonly states: Counts;
  /** In the order of the names of files, and of their texts. */
  readonly changes: readonly TriedChange[];
  /** Number of changes that were not tried, because the rules do not run that text with these parameters. */
  readonly notRun: number;
  /** Number of changes that an interrupt left untried. */
  readonly untried: number;
  /** Files that were not changed, and why. */
  readonly unread: readonly { readonly file: string; readonly message: string }[];
  readonly seconds: number;
  readonly exitCode: number;
}

export function countOf({ changes }: Pick<MutationReport, "changes">, outcome: ChangeOutcome): number {
  return changes.filter((change) => change.outcome === outcome).length;
}
