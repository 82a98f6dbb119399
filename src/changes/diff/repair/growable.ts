/** Finds the parameters by which a model can grow. Runs in the thread of a version. */

import type { SizedModel } from "../../../search/bounds/declare.ts";
import { type Resizing, resizingsOf } from "../../../search/bounds/resizing.ts";
import { ModelSpace } from "../../../search/bounds/space.ts";
import type { Spec } from "../../../spec/define-spec.ts";

/** A parameter of budgets or bounds. */
export interface BudgetParameter {
  readonly name: string;
  readonly value: number;
  /** The names of the limits that it sets. */
  readonly limits: readonly string[];
  readonly isFault: boolean;
}

/** The parameter `nodes`, or else the first one that sets a number of ids. */
export interface SizeParameter {
  readonly name: string;
  readonly value: number;
  /** Set if the spec has no such parameter. The value is then the size of its largest set of ids. */
  readonly isFixed?: true;
  /** Set if the ids are no cluster, so that a correct protocol works with any number of them. */
  readonly isOfClients?: true;
}

export interface Growable {
  readonly size: SizeParameter;
  /** The numbers of proposers, clients and other ids outside the cluster. One of them may be the size. */
  readonly ids: readonly Resizing[];
  /** Faults come first, because a larger cluster tolerates more of them. */
  readonly budgets: readonly BudgetParameter[];
}

/** `asked` has the parameters that the user gave. The bug probably depends on them, so they precede others of their kind. */
export function growableOf(spec: Spec, given: SizedModel, asked: readonly string[]): Growable {
  const space = new ModelSpace(spec, given, null);
  const { sizing, limiting, faults } = space;
  const withValue = (name: string) => ({ name, value: Number(given.parameters[name]) });
  const rank = (name: string): number => (faults.includes(name) ? 0 : 2) + (asked.includes(name) ? 0 : 1);
  const ids = resizingsOf(spec, given).filter(({ role }) => role === "ids");
  const isOfClients = ids.some(({ name }) => name === sizing[0]);
  return {
    size:
      sizing.length === 0
        ? fixedSize(given)
        : { ...withValue(sizing[0]), ...(isOfClients && { isOfClients }) },
    ids: ids.filter(({ lowest, value }) => lowest < value),
    budgets: limiting
      .filter((name) => !sizing.includes(name))
      .sort((a, b) => rank(a) - rank(b))
      .map((name) => ({
        ...withValue(name),
        limits: space.limitsChangedBy(name),
        isFault: faults.includes(name),
      })),
  };
}

function fixedSize({ model: { idSets } }: SizedModel): SizeParameter {
  const value = Math.max(1, ...idSets.map(({ size }) => size));
  return { name: "nodes", value, isFixed: true };
}
