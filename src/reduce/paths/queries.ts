/** The queries that the search asks about each case. */
import type { Engine } from "../../engine/engine.ts";
import type { Check } from "../../engine/properties/check.ts";
import { failureOfAction } from "../../search/finding-names.ts";
import type { PredicateValue } from "./local/answers.ts";

export type CaseQuery = {
  /** A failure has the name of its finding. No two queries have the same name. */
  readonly name: string;
  /**
   * A "failure" with a real trace is a violation. "evidence" is something that the report may claim only with a real trace.
   * A "doubt" is an error that this search cannot report, so any model of it is an objection.
   */
  readonly role: "failure" | "evidence" | "doubt";
} & (
  | { readonly about: "state"; readonly check: Check; readonly answers: readonly PredicateValue["value"][] }
  | { readonly about: "step"; readonly check: Check }
  | { readonly about: "error" | "enabled"; readonly action: number }
);

/** Returns the queries in the order of their roles. */
export function queriesOf({ model, checks }: Engine): CaseQuery[] {
  const active = checks.all.filter((check) => check.active);
  const ofKinds = (...kinds: readonly Check["kind"][]): Check[] =>
    active.filter(({ kind }) => kinds.includes(kind));
  const nameOf = ({ kind, name }: Check): string => `the ${kind === "reachable" ? "goal" : kind} ${name}`;
  return [
    ...ofKinds("invariant", "step").map(
      (check): CaseQuery =>
        check.kind === "step"
          ? { name: check.name, role: "failure", about: "step", check }
          : { name: check.name, role: "failure", about: "state", check, answers: [false, "error"] },
    ),
    ...model.actions.map(
      ({ name, ordinal: action }): CaseQuery => ({
        name: failureOfAction(model, name),
        role: "failure",
        about: "error",
        action,
      }),
    ),
    ...ofKinds("reachable", "premise", "constraint").map(
      (check): CaseQuery => ({
        name: `an error in ${nameOf(check)}`,
        role: "doubt",
        about: "state",
        check,
        answers: ["error"],
      }),
    ),
    ...ofKinds("reachable", "premise").map(
      (check): CaseQuery => ({
        name: nameOf(check),
        role: "evidence",
        about: "state",
        check,
        answers: [true],
      }),
    ),
    ...model.actions.map(
      ({ name, ordinal: action }): CaseQuery => ({
        name: `a step of ${name}`,
        role: "evidence",
        about: "enabled",
        action,
      }),
    ),
  ];
}
