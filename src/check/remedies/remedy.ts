/** A remedy is a way to get an answer from a check that is too large. remedies.ts lists them. */
import type { Advice } from "../../report/run-info.ts";
import type { Change } from "../trials/change.ts";
import type { Profile } from "../trials/questions/profile.ts";
import type { Trials } from "../trials/trials.ts";

/** The facts that the check's own search has shown so far. */
export interface LargeSearch {
  /** The widths of the levels. It is empty for `--reduce`. */
  readonly levels: readonly number[];
  /** Whether the search by paths has had a turn. */
  readonly usesPaths: boolean;
}

export interface LargeCheck extends LargeSearch, Profile {
  readonly trials: Trials;
  /** The actions that must run in a smaller model. */
  readonly actions: readonly string[];
}

export interface Remedy {
  readonly applies: (check: LargeCheck) => boolean;
  /** Returns null if no trial supports the remedy. */
  readonly try: (check: LargeCheck) => Promise<Suggestion | null>;
}

export interface Suggestion {
  /** The advice, in whole sentences. */
  readonly reason: string;
  /** The result of the trial, in whole sentences. */
  readonly evidence: string;
  /** Null if the user must edit the spec, or if there is nothing to do. */
  readonly change: Change | null;
  /** The states of the trial without the remedy, divided by the states or sets with it. */
  readonly factor?: number;
}

/** Puts the suggestions in the order of their factors. One without a factor has been preferred for another reason. */
export function ranked(suggestions: readonly Suggestion[]): Suggestion[] {
  const rankOf = ({ factor = Number.MAX_VALUE }: Suggestion): number => factor;
  return suggestions.toSorted((one, other) => rankOf(other) - rankOf(one));
}

export function asAdvice({ reason, evidence, change }: Suggestion, trials: Trials): Advice {
  return { reason: `${reason} ${evidence}`, commands: change === null ? [] : [trials.commandFor(change)] };
}

export function factorInWords(factor: number): string {
  return Number(factor.toPrecision(2)).toLocaleString("en-US");
}
