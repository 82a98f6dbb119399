/** Only the compact search applies `m.ignore` with any number of rounds, and only if the audit can test it. */

import type { SearchOptions } from "../../../search/options.ts";
import { FalseIgnoreError } from "../../../spec/errors.ts";
import type { Model } from "../../../spec/model/model.ts";
import { expectNoIgnore } from "../../sets/checks/kept-messages.ts";

/** Throws an objection unless this search can test the `m.ignore` of the model. */
export function expectTestableIgnore(model: Model, { audit }: SearchOptions): void {
  if (model.learnedNetworks.size > 0) expectNoIgnore(model, "--reduce does not learn a test");
  if (audit === false) expectNoIgnore(model, "the audit is off");
  if (model.ignores.some(({ by }) => by !== model.roundsDefinition?.variable.kind))
    expectNoIgnore(model, "its test gets another variable than m.rounds");
}

/** The audit also tries messages with the numbers of the tests, so its refusal does not show that the spec is wrong. */
export function expectNoFalseIgnore(error: unknown, model: Model): void {
  if (error instanceof FalseIgnoreError) expectNoIgnore(model, "its test has not passed the audit");
}
