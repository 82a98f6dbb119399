/** Deliberate gaps in the test of equivariance, each with a kind of random spec that the search then passes, although it fails. */
import type { OrderFeature } from "../random/order-spec.ts";
import type { Edit } from "./with-fault.ts";

export interface SymmetryFault {
  readonly title: string;
  readonly edit: Edit;
  /** By feature: the seed of such a spec. If order-spec.ts changes, try the seeds from 1 on. */
  readonly seeds: Partial<Record<OrderFeature, number>>;
}

export const SYMMETRY_FAULTS: readonly SymmetryFault[] = [
  {
    title: "actions are not tested",
    edit: {
      file: "local/steps.ts",
      text: "equivariant(this.#renamings, call, first, valueAt)",
      replacement: "first",
    },
    seeds: { "an error after an early stop": 5, "a spend for each group": 12 },
  },
  {
    title: "properties are not tested",
    edit: {
      file: "local/answers.ts",
      text: "return equivariant(",
      replacement: "return first ?? equivariant(",
    },
    seeds: {
      "an order from a side effect in model()": 9,
      "an order from a loop": 31,
      "an order from a helper": 33,
      "an order from model()": 38,
      "an order from a side effect": 41,
      "an order from hash codes": 59,
      "an order from a lazy sequence": 68,
    },
  },
  {
    title: "histories are not tested",
    edit: {
      file: "local/updates.ts",
      text: "equivariant(this.#renamings,",
      replacement: "void (this.#renamings,",
    },
    seeds: { "a history that names a node": 14 },
  },
  {
    title: "only swaps are tested",
    edit: {
      file: "symmetry/equivariance.ts",
      text: "arrangements(this.#names, classes).slice(1)",
      replacement:
        "arrangements(this.#names, []).filter((to) => to.filter((at, id) => at !== this.#names.positionOf[id]).length === 2)",
    },
    seeds: { "an invariant for each group": 63 },
  },
  {
    title: "the reads of renamings are dropped",
    edit: {
      file: "symmetry/equivariance.ts",
      text: "this.#reads.add(pair.back.column(column))",
      replacement: "",
    },
    seeds: { "an invariant for each group": 59 },
  },
];
