/** The entries of a spec's field `checks`. check/options/declared-checks.ts validates them. */
import type { FaultAmount } from "./faults/amounts.ts";
import type { ParameterValue } from "./parameters.ts";
import type { PropertyClass } from "./selection.ts";

/** A size of the model that the plain command searches. The fields mean the same as in dscheck.config.ts. */
export interface SpecCheck {
  /** A short name for the report, such as "long logs". */
  readonly name?: string;
  /** Parameter values by name, such as `{ nodes: 4 }`. Omitted parameters have the command's values. */
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  /** Fault budgets by name, such as `{ loss: 1, restart: "any" }`. */
  readonly faults?: Readonly<Record<string, FaultAmount>>;
  /** Check only these properties. */
  readonly properties?: readonly string[];
  /** Check all properties but these. */
  readonly skipProperties?: readonly string[];
  /** Check only the temporal properties, only the others, or only those of `m.guarantees`. */
  readonly only?: PropertyClass;
  /** False: a deadlock is not an error at this size. */
  readonly deadlock?: boolean;
  /** As `--reduce`. */
  readonly reduce?: boolean;
  /** As `--skip-idle`. */
  readonly skipIdle?: boolean;
  /** Only look for a bug among this many states. The row needs no audit, and says "nothing found". */
  readonly maxStates?: number;
}

/** An entry of `checks` that the spec accepts. */
export interface DeclaredCheck {
  readonly entry: SpecCheck;
  /** The values of all parameters. */
  readonly values: Readonly<Record<string, ParameterValue>>;
}
