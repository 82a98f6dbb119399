/** Builds the spec of a variant of Zab: zab.ts with other rules, and with more fields, actions and properties. */
import { defineSpec, flag, type Model, type ParameterValues } from "dscheck";
import { inheritedChecks } from "../variant/checks.ts";
import {
  aboutPackaged,
  checkOwnParameters,
  type Dependent,
  declareTakenParameters,
  hidingOwn,
  type NoParameters,
  type Parameters,
  partFor,
  withDefaults,
  withOwn,
} from "../variant/parameters.ts";
import { ASSUMPTIONS, declareZab, FAULT_CHECKS, NOT_MODELLED, PARAMETERS, type Values } from "../zab.ts";
import { type Change, expectKnown, type NoFields, variationOf } from "./change.ts";

export type { Change, EnsembleWith, RulesWith, ServerWith } from "./change.ts";

export interface Variant<F extends object = NoFields, P extends Parameters = NoParameters> {
  /** The name of the spec in reports. */
  readonly name: string;
  /** One line for `dscheck describe`. */
  readonly summary?: string;
  /** The paper or report that the variant follows. */
  readonly source?: string;
  /** Default values for the parameters of zab.ts. The command line overrides them. */
  readonly defaults?: Partial<Values>;
  /** The variant's own parameters. To read them, write `change` as a function of the parameter values. */
  readonly parameters?: P;
  /** A trace prefix. The search begins in the state that the prefix reaches; see `m.startAfter`. */
  readonly startAfter?: readonly string[];
  /** The faults that dscheck neither switches on nor raises by itself, not even in an inherited entry of `checks`. */
  readonly notTolerated?: readonly string[];
  /** Describes how the system differs from Zab. The parameter `changed=false` switches it off. */
  readonly change?: Dependent<Values & ParameterValues<P>, Change<F>>;
}

const KEYS = ["name", "summary", "source", "defaults", "parameters", "startAfter", "notTolerated", "change"];

/** Returns the spec of a Zab variant; see docs/protocols/ZAB.md. `F` is the type of the extra fields, and `P` of the parameters. */
export function defineZab<F extends object = NoFields, P extends Parameters = NoParameters>(
  variant: Variant<F, P>,
) {
  const { defaults = {}, parameters: own = {}, startAfter, change, ...about } = variant;
  expectKnown(`${about.name} has the key`, Object.keys(about), KEYS);
  checkOwnParameters(about.name, own, { nodes: PARAMETERS.nodes }, [change]);
  const parameters = withOwn(withDefaults(about.name, PARAMETERS, defaults, "zab.ts"), own);
  const checks = inheritedChecks(FAULT_CHECKS, PARAMETERS, variant);
  const notTolerated = [...NOT_MODELLED, ...(variant.notTolerated ?? [])];
  const shared = { ...about, checks, notTolerated, assumptions: aboutPackaged<Values>(ASSUMPTIONS, own) };
  const model = (m: Model, p: Values, applied: Change | null = null): void => {
    declareZab(m, hidingOwn(p, own), applied && variationOf(about.name, applied));
    declareTakenParameters(m, PARAMETERS, own);
    if (startAfter !== undefined) m.startAfter(startAfter);
  };
  if (change === undefined) return defineSpec({ ...shared, parameters, model });
  // The protocol only passes the extra fields and the own parameters through, so their types can be erased.
  const erased = change as unknown as Dependent<Values, Change>;
  return defineSpec({
    ...shared,
    parameters: {
      ...parameters,
      changed: flag({ default: true, meaning: "true checks the modified Zab; false checks standard Zab" }),
    },
    model: (m, p) => model(m, p, p.changed ? partFor<Values, Change>(erased, p) : null),
  });
}
