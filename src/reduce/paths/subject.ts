/** The facts about a model that all cases share. Each worker finds the same ones. */
import type { Engine } from "../../engine/engine.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { Check } from "../../engine/properties/check.ts";
import { type RenamedInstances, renamedInstancesByAction } from "../../engine/symmetry/renamings.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { actorsOf } from "./local/actors.ts";
import type { Evaluator } from "./local/evaluator.ts";
import { type Field, fieldsOf, type Samples } from "./local/fields.ts";
import { type LocalNode, LocalNodes } from "./local/nodes.ts";
import { Unfit } from "./obstacles.ts";
import { expectEquivariantInstances } from "./symmetry/instances.ts";

export class DecomposedModel {
  readonly engine: Engine;
  readonly evaluator: Evaluator;
  readonly starts: readonly Int32Array[];
  /** An initial state without messages. It supplies the slots that an evaluation does not read. */
  readonly blankState: Int32Array;
  readonly nodes: LocalNodes;
  readonly fields: readonly Field[];
  /** By action instance: the node that takes its steps. */
  readonly actors: readonly LocalNode[];
  /** By action. */
  readonly renamedInstances: readonly RenamedInstances<Instance>[];
  readonly stepChecks: readonly Check[];
  /** By action: bit k is set if `stepChecks[k]` does not apply to it. */
  readonly exemptions: readonly number[];
  readonly #budgets: readonly StateVariable[];
  readonly #spentByNetworks: readonly StateVariable[];

  constructor(evaluator: Evaluator, starts: readonly Int32Array[], samples: Samples) {
    const { engine } = evaluator;
    const { model, parts, checks, transitions } = engine;
    this.engine = engine;
    this.evaluator = evaluator;
    this.starts = starts;
    const isLink = (slot: number): boolean => model.variables[parts.kindAt[slot]].network !== null;
    this.blankState = starts[0].map((part, slot) => (isLink(slot) ? EMPTY_LINK : part));
    this.#budgets = model.variables.filter(({ role }) => role === "budget");
    this.#spentByNetworks = model.variables.flatMap(({ faultBudgets }) => faultBudgets);
    this.nodes = new LocalNodes(model);
    this.fields = fieldsOf(engine, starts, samples);
    this.actors = evaluator.during(() => actorsOf(engine, this.nodes, this.blankState));
    this.renamedInstances = renamedInstancesByAction(model.actions, transitions.instances, parts);
    expectEquivariantInstances(this);
    this.stepChecks = checks.all.filter(({ kind }) => kind === "step");
    this.exemptions = model.actions.map(({ ordinal }) =>
      this.stepChecks.reduce((bits, { except }, at) => (except.has(ordinal) ? bits | (1 << at) : bits), 0),
    );
  }

  /** No case counts the losses and duplicates, so it does not know how much is left of their budgets. */
  expectExactBudget(index: number): void {
    const budget = this.#budgets[index];
    if (this.#spentByNetworks.includes(budget))
      throw new Unfit(
        `the spec reads the budget ${budget.name}, which a network spends`,
        "Check that fault in a smaller size",
      );
  }
}
