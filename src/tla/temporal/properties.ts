/**
 * Declares the formulas under PROPERTY. As in TLC, the conjuncts about initial states, all states ([]P) and all steps
 * ([][A]_v) are checked during the search, ignoring fairness. The other conjuncts are checked after the search.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { placing } from "../../spec/call-site.ts";
import { UnsupportedError } from "../../spec/errors.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Decide } from "../../spec/model/formulas.ts";
import type { FrontEndRemark } from "../../spec/model/front-end.ts";
import { TlaError, unsupported } from "../errors.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { fileName } from "../parameters.ts";
import type { NamedTerm } from "../program.ts";
import { factsOf } from "../terms/level.ts";
import { refusalOf } from "../terms/supported.ts";
import type { Term } from "../terms/term.ts";
import { drawsIn } from "../uncovered.ts";
import { decider, type TemporalAssumptions } from "./decide.ts";
import { and, type Fairness, fair, type LtlFormula } from "./formula.ts";
import { primedSlotsOf } from "./primed.ts";
import { formulaReader } from "./read-formula.ts";
import { safetyOf, safetyTest, stepTest } from "./safety.ts";
import { hasEventually, implications } from "./trivial.ts";
import { unchangedFirst } from "./unchanged-first.ts";

/** The temporary name under which each conjunct of a property is declared, because a Model refuses duplicate names. */
const UNNAMED = "#part";

/** Declares all properties. Returns a warning for each property that holds regardless of the actions. */
export function declareProperties(tla: TlaModel): FrontEndRemark[] {
  const { program, model } = tla;
  const remarks: FrontEndRemark[] = [];
  const reader = formulaReader(tla);
  let assumed: TemporalAssumptions | null = null;
  for (const property of program.properties) {
    const count = model.properties.length;
    try {
      declare(property);
    } catch (error) {
      if (!(error instanceof TlaError) || error.refusal !== "unsupported") throw error;
      model.properties.length = count;
      refuse(property, error);
    }
  }
  for (const one of program.postconditions) declareLast(one, "postcondition");
  for (const one of program.possible) declareLast(one, "possible");
  return remarks;

  function declare(property: NamedTerm): void {
    const { place } = property;
    expectNoDraw(property.term);
    const conjuncts = reader.conjunctsOf(property.term);
    const others = conjuncts.filter(({ term }) => safetyOf(term) === null);
    const initial = safetyTest(property.term, "initial");
    if (initial !== null) add(property, { isInitial: true }, () => tla.invariant(UNNAMED, initial, place));
    const states = safetyTest(property.term, "states");
    if (states !== null) add(property, {}, () => tla.invariant(UNNAMED, states, place));
    const steps = safetyTest(property.term, "steps");
    if (steps !== null) {
      const test = stepTest(tla, safetyTest(property.term, "steps", unchangedFirst)!, steps);
      add(property, { primedSlots: primedSlotsOf(tla, property.term) }, () =>
        model.stepProperty(UNNAMED, test),
      );
    }
    // A property may have nothing to check, such as `\A x \in {} : P`. Declare it anyway, so that the report lists it.
    if (others.length === 0 && (initial ?? states ?? steps) === null) add(property, {});
    if (others.length === 0) return;
    const claims = others.map(({ term, given }) => ({
      formula: reader.formulaOf(term),
      place: term.place,
      message: conjuncts.length === 1 ? "" : conjunctText(term.place, given),
    }));
    assumed ??= readAssumed();
    const whole = and(claims.map(({ formula }) => formula));
    if (others.length === conjuncts.length) warnIfTrivial(property, whole, assumed);
    const decide = decider(assumed, claims);
    const lacksFairness = program.temporal.length === 0 && hasEventually(whole);
    add(property, {
      kind: "temporal",
      ...(program.temporal.length === 0 && !lacksFairness && { isSafety: true }),
      decide: lacksFairness ? warningOfStuttering(property, decide) : decide,
    });
  }

  function warnIfTrivial(
    { name, place }: NamedTerm,
    formula: LtlFormula,
    { fairness, others }: TemporalAssumptions,
  ): void {
    const rules = implications(reader.numberOf);
    const reason = rules.isValid(formula)
      ? "is a tautology"
      : rules.implies(and([...fairness.map(fair), ...others]), formula)
        ? "follows directly from the fairness of the SPECIFICATION"
        : null;
    if (reason !== null)
      remarks.push({
        name,
        location: place,
        message: `PROPERTY ${name} ${reason}, so the property holds regardless of what the actions do`,
      });
  }

  /** Wraps `decide` to warn that fairness is missing if the counterexample ends by stuttering forever. */
  function warningOfStuttering({ name, place }: NamedTerm, decide: Decide): Decide {
    const cause =
      program.subscript === null
        ? "INIT and NEXT have no fairness; use a SPECIFICATION with WF or SF"
        : "the SPECIFICATION has no fairness; add WF or SF";
    const message = `PROPERTY ${name} is violated by a behaviour that stutters forever. Infinite stuttering is allowed because ${cause}`;
    const slip = tla.slips.add({ name, message, location: place });
    return (graph) => {
      const found = decide(graph);
      if (typeof found === "object" && found.loopTo === found.steps.length) tla.slips.note(slip);
      return found;
    };
  }

  /** Declares a formula that is checked after the search; see OfRun. */
  function declareLast(property: NamedTerm, role: "postcondition" | "possible"): void {
    const refusal = refusalOf(property.term);
    if (refusal === null) add(property, { kind: "temporal", role });
    else refuse(property, refusal);
  }

  function refuse(property: NamedTerm, { message, at }: TlaError): void {
    add(property, { kind: "temporal", refusal: new UnsupportedError(message, at) });
  }

  function add(
    { name, place }: NamedTerm,
    fields: Partial<PropertyDefinition>,
    declare = (): void => model.invariant(UNNAMED, () => true),
  ): void {
    const { properties } = model;
    const count = properties.length;
    placing(place, declare);
    for (let at = count; at < properties.length; at++)
      properties[at] = { ...properties[at], name, ...fields };
  }

  function readAssumed(): TemporalAssumptions {
    program.temporal.forEach(expectNoDraw);
    const [fairness, others]: [Fairness[], LtlFormula[]] = [[], []];
    for (const conjunct of program.temporal.flatMap((term) => reader.conjunctsOf(term))) {
      const fair = reader.fairnessOf(conjunct);
      if (fair === null) others.push(reader.formulaOf(conjunct.term));
      else fairness.push(fair);
    }
    return { fairness, others };
  }
}

/** Refuses a formula with random draws. It would draw other values than the search did, and misjudge its steps. */
function expectNoDraw(term: Term): void {
  if (!factsOf(term).draws) return;
  const { definition, place } = drawsIn([term])[0];
  throw unsupported(place, `${definition.name} within a PROPERTY or fairness`, "use \\E instead");
}

function conjunctText({ file, line, column }: SourceLocation, given: readonly string[]): string {
  return `The behaviour violates the conjunct at ${fileName(file)}:${line}:${column}${given.length === 0 ? "" : ` for ${given.join(", ")}`}.`;
}
