/**
 * The compact search is an attempt. It gives the spec more values that no behaviour has, and it meets the states in
 * another order. So if it fails, the basic search decides.
 */
import { FalseIgnoreError } from "../../../../spec/errors.ts";
import type { Model } from "../../../../spec/model/model.ts";
import type { SearchOptions } from "../../../result.ts";
import { expectNoIgnore } from "../../checks/kept-messages.ts";
import {
  CompactOffWanted,
  LagRefused,
  ReduceOffWanted,
  RoundsOffWanted,
  RoundsRefuted,
} from "../../reduce-off.ts";

/** Asks for a restart without `m.ignore`, unless this search for any number of rounds can test it. */
export function expectTestableIgnore(model: Model, { audit, compactOff }: SearchOptions): void {
  if (model.learnedNetworks.size > 0) expectNoIgnore(model, "--reduce does not learn a test");
  if (audit === false) expectNoIgnore(model, "the audit is off");
  if (compactOff !== undefined) expectNoIgnore(model, "a faster search with it gave no verdict");
  if (model.ignores.some(({ by }) => by !== model.roundsDefinition?.variable.kind))
    expectNoIgnore(model, "its test gets another variable than m.rounds");
}

/** The audit also tries messages with the numbers of the tests, so its refusal does not show that the spec is wrong. */
export function expectNoFalseIgnore(error: unknown, model: Model): void {
  if (error instanceof FalseIgnoreError) expectNoIgnore(model, "its test has not passed the audit");
}

/** Whether the basic search may get a verdict after the compact one has thrown this error. */
export function needsBasicSearch(error: unknown): error is RoundsOffWanted | ReduceOffWanted {
  return (
    error instanceof ReduceOffWanted ||
    (error instanceof RoundsOffWanted && !(error instanceof RoundsRefuted))
  );
}

/** Returns the error with which a search for any number of rounds ends. */
export function withFallback(error: unknown, { compactOff }: SearchOptions): unknown {
  if (compactOff === undefined)
    return needsBasicSearch(error) ? new CompactOffWanted(error.message, error.culprit) : error;
  // The compact search may have accepted that property, so the user needs its reason.
  return error instanceof LagRefused ? new RoundsOffWanted(compactOff.because, compactOff.property) : error;
}
