/** A way to make a large search end, with the result of the trial that supports it. */
import type { Advice } from "../../../report/run-info.ts";

export interface Remedy extends Advice {
  /** A sentence on the trial. */
  readonly evidence: string;
  /** The states of the trial without the remedy, divided by the states or sets with it. */
  readonly factor: number;
}

/** Returns the remedies as advice, the one that has saved the most first. */
export function ranked(remedies: readonly Remedy[]): Advice[] {
  return remedies
    .toSorted((one, other) => other.factor - one.factor)
    .map(({ reason, evidence, commands }) => ({ reason: `${reason} ${evidence}`, commands }));
}

export function factorInWords(factor: number): string {
  return Number(factor.toPrecision(2)).toLocaleString("en-US");
}
