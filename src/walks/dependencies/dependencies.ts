/**
 * `--vary` changes parameters one by one, but a correct spec may need two of them to change together: a cluster and its
 * quorum, or a loss and its retry. A failure that such a dependency explains is only a warning. The simulation then
 * continues with models that respect the dependency, so it can still find a real failure of the same property.
 *
 * This file has the plain data, which all threads use. explain.ts finds the dependencies.
 */

import type { ParameterValue } from "../../spec/parameters.ts";
import type { Violation } from "../../step/trace.ts";

type Values = Readonly<Record<string, ParameterValue>>;

/** A parameter that must grow with a cluster. */
export interface Quorum {
  readonly parameter: string;
  /** The parameter of the cluster's size, the cluster's given members, and those that it gains if `size` rises by one. */
  readonly size: string;
  readonly members: number;
  readonly rate: number;
  /** Whether the parameter is the f of 2f + 1 or 3f + 1 members, and not the quorum itself. */
  readonly countsFailures: boolean;
}

/** The parameter of a fault that must stay on while all the faults `after` are on. */
export interface Retry {
  readonly parameter: string;
  readonly after: readonly string[];
}

export interface Dependencies {
  readonly quorums: readonly Quorum[];
  readonly retries: readonly Retry[];
}

export const NO_DEPENDENCIES: Dependencies = { quorums: [], retries: [] };

/** A confirmed failure, with the values of all parameters. */
export interface VariedFailure {
  readonly violation: Violation;
  readonly parameters: Values;
}

/** Returns the members of a quorum's cluster in the model with the parameters `varied`. */
export function membersIn({ size, members, rate }: Quorum, given: Values, varied: Values): number {
  return members + rate * (Number(varied[size]) - Number(given[size]));
}

/** Returns the values with which the quorums keep at least their share of the cluster, so that they still overlap. */
export function scaledQuorums(quorums: readonly Quorum[], given: Values, varied: Values): Values {
  return Object.fromEntries(
    quorums.map((quorum) => {
      const { parameter, members, countsFailures } = quorum;
      const offset = countsFailures ? 1 : 0;
      const scaled =
        (Number(given[parameter]) * (membersIn(quorum, given, varied) - offset)) / (members - offset);
      return [parameter, Math.ceil(scaled)];
    }),
  );
}

/** Returns those of `faults` that can be switched off together, because no remaining fault needs them. */
export function dispensable(faults: readonly string[], retries: readonly Retry[]): string[] {
  const needed = retries.filter(({ after }) => after.every((name) => !faults.includes(name)));
  return faults.filter((name) => needed.every(({ parameter }) => parameter !== name));
}
