/**
 * Lemma 11: a renaming that fixes the initial state maps the behaviours of a case to those of the renamed case. So one of the
 * two is enough. Two cases have the same key only if one is such a renaming of the other.
 *
 * That needs equivariance (equivariance.ts): the renamed step must be a budgeted step of the renamed class, which names its node.
 */

import type { Engine } from "../../../engine/engine.ts";
import { equalWords } from "../../../engine/parts/words.ts";
import { Renaming } from "../../../engine/symmetry/renamings.ts";
import { type Id, indexOfId, membersOf } from "../../../spec/values/ids.ts";
import { type BudgetedStep, type BudgetedStepData, dataOf } from "../graph/budgeted-steps.ts";
import type { DecomposedModel } from "../subject.ts";

/** Using only some renamings is sound, but leaves more cases. These are all that seven ids have. */
const RENAMINGS_MAX = 5040;

/** Finding the renamed instance of a property is slow. So a case offers its swaps, and only this many other symmetries. */
const OTHER_SYMMETRIES_MAX = 24;

export class CaseSymmetry {
  readonly #engine: Engine;
  readonly #subject: DecomposedModel;
  readonly #start: number;
  readonly #renamings: Renaming[] = [];
  /** By budgeted step: its image under each renaming. */
  readonly #images = new Map<BudgetedStep, readonly BudgetedStep[]>();

  constructor(subject: DecomposedModel, start: number) {
    const { engine } = subject;
    const { names } = engine.parts;
    const state = subject.starts[start];
    this.#engine = engine;
    this.#subject = subject;
    this.#start = start;
    for (let rank = 0; rank < Math.min(names.order, RENAMINGS_MAX); rank++) {
      const renaming = new Renaming(engine.model, names, names.permutationOf(rank));
      engine.parts.resizeIfNeeded();
      const renamed = engine.space.canonicalizer.permute(state, renaming);
      if (equalWords(renamed, 0, state, state.length)) this.#renamings.push(renaming);
    }
  }

  keyOf(budgetedSteps: readonly BudgetedStep[]): string {
    const least = this.#renamed(budgetedSteps).reduce((one, other) =>
      compare(other, one) < 0 ? other : one,
    );
    return `${this.#start} ${least.join(" ")}`;
  }

  /** Returns some renamings that map a case to itself. */
  symmetriesOf(budgetedSteps: readonly BudgetedStep[]): Renaming[] {
    const [own, ...others] = this.#renamed(budgetedSteps);
    return this.#fewOf(this.#renamings.slice(1).filter((_, at) => compare(others[at], own) === 0));
  }

  /** Returns some renamings that leave each budgeted step of a case as it is. */
  stabilizersOf(budgetedSteps: readonly BudgetedStep[]): Renaming[] {
    const fixesAll = (at: number): boolean =>
      budgetedSteps.every((budgeted) => this.#cachedImagesOf(budgeted)[at] === budgeted);
    return this.#fewOf(this.#renamings.filter((_, at) => at > 0 && fixesAll(at)));
  }

  #fewOf(all: readonly Renaming[]): Renaming[] {
    const { positionOf } = this.#engine.parts.names;
    const isSwap = ({ to }: Renaming): boolean =>
      to.filter((position, name) => position !== positionOf[name]).length === 2;
    return all.filter((renaming, at) => at < OTHER_SYMMETRIES_MAX || isSwap(renaming));
  }

  /** Returns the sorted budgeted steps under each renaming. The first renaming is the identity. */
  #renamed(budgetedSteps: readonly BudgetedStep[]): BudgetedStep[][] {
    const images = budgetedSteps.map((budgeted) => this.#cachedImagesOf(budgeted));
    return this.#renamings.map((_, at) => images.map((all) => all[at]).sort());
  }

  #cachedImagesOf(budgeted: BudgetedStep): readonly BudgetedStep[] {
    return this.#images.getOrInsertComputed(budgeted, () => this.#imagesOf(dataOf(budgeted)));
  }

  /** Renamings that agree on the ids of a budgeted step give the same image. */
  #imagesOf(budgeted: BudgetedStepData): BudgetedStep[] {
    const { firstName } = this.#engine.parts.names;
    const names = new Set<number>();
    this.#imageOf(budgeted, this.#renamings[0], (set, index) => {
      if (firstName[set] >= 0) names.add(firstName[set] + index);
    });
    const known = new Map<string, BudgetedStep>();
    return this.#renamings.map((renaming) =>
      known.getOrInsertComputed([...names].map((name) => renaming.to[name]).join(), () =>
        this.#imageOf(budgeted, renaming),
      ),
    );
  }

  /** `onId` gets each id that the budgeted step mentions. */
  #imageOf(
    [node, budget, amount, changes]: BudgetedStepData,
    renaming: Renaming,
    onId?: (set: number, index: number) => void,
  ): BudgetedStep {
    const { model, parts } = this.#engine;
    const { nodes } = this.#subject;
    const naming = (set: number, index: number): number => {
      const first = parts.names.firstName[set];
      onId?.(set, index);
      return first < 0 ? index : renaming.to[first + index];
    };
    const renamedId = (id: Id): Id => {
      const set = model.idSets.find(({ name }) => name === id.set)!;
      return membersOf(set)[naming(set.ordinal, indexOfId(id))];
    };
    const renamedChanges = changes.map(([slot, field, hex]) => {
      model.variables[parts.kindAt[slot]].ownerIds(slot).forEach(renamedId);
      const bytes = parts.codec.renamed(Buffer.from(hex, "hex"), naming);
      return [renaming.slots[slot], field, Buffer.from(bytes).toString("hex")] as const;
    });
    const id = nodes.ids.at(node);
    const renamedNode = id === undefined ? node : nodes.named(renamedId(id))!.index;
    const sorted = renamedChanges.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
    return JSON.stringify([renamedNode, budget, amount, sorted] satisfies BudgetedStepData);
  }
}

function compare(some: readonly BudgetedStep[], others: readonly BudgetedStep[]): number {
  for (let at = 0; at < some.length; at++) if (some[at] !== others[at]) return some[at] < others[at] ? -1 : 1;
  return 0;
}
