/**
 * The reference search, which is the test oracle for the parallel search. It is a breadth-first search that evaluates
 * the spec's functions in every state, without memoization, symmetry or threads. For small models only.
 */

import { type Parts, type PropertyInstance, Stepper } from "../../src/engine/step/stepper.ts";
import type { PropertyDefinition } from "../../src/spec/model/definitions.ts";
import type { Model } from "../../src/spec/model/model.ts";

export interface ReferenceResult {
  readonly generatedByDepth: number[];
  readonly distinctByDepth: number[];
  /** The length of a shortest counterexample for each violated property, and for `deadlock`. */
  readonly violated: Map<string, number>;
  /** The length of a shortest witness for each reached property. */
  readonly reached: Map<string, number>;
  readonly actions: Map<string, { enabled: number; generated: number }>;
}

export interface ReferenceOptions {
  readonly deadlock?: boolean;
  readonly depthMax?: number;
  /** Selects the properties to check; all by default. */
  readonly isChecked?: (property: PropertyDefinition) => boolean;
  /** States with equal keys count as one, and only the first is expanded. By default the key is the whole state. */
  readonly keyOf?: (parts: Parts) => string;
}

export class Reference {
  readonly model: Model;
  readonly #stepper: Stepper;

  constructor(model: Model) {
    this.model = model;
    this.#stepper = new Stepper(model);
  }

  run(options: ReferenceOptions = {}): ReferenceResult {
    const { model } = this;
    const stepper = this.#stepper;
    const { isChecked, keyOf = (parts: Parts) => stepper.keyOf(parts) } = options;
    const violated = new Map<string, number>();
    const reached = new Map<string, number>();
    const actions = new Map(model.actions.map((a) => [a.name, { enabled: 0, generated: 0 }]));
    const note = (found: Map<string, number>, name: string, depth: number): void => {
      if (!found.has(name)) found.set(name, depth);
    };
    const noteAll = (found: Map<string, number>, all: readonly PropertyInstance[], depth: number): void => {
      for (const { property, error } of all) {
        if (error !== null) throw new Error(error);
        note(found, property.name, depth);
      }
    };
    const seen = new Set<string>();
    const generatedByDepth: number[] = [];
    const distinctByDepth: number[] = [];
    let frontier: Parts[] = [];
    const generate = (parts: Parts, depth: number): void => {
      generatedByDepth[depth] = (generatedByDepth[depth] ?? 0) + 1;
      noteAll(violated, stepper.violatedInvariants(parts, isChecked), depth);
      noteAll(reached, stepper.reachedIn(parts, isChecked), depth);
      if (!stepper.isInside(parts)) return;
      const key = keyOf(parts);
      if (seen.has(key)) return;
      seen.add(key);
      frontier.push(parts);
    };
    for (const parts of stepper.initialStates()) generate(parts, 0);
    for (let depth = 0; frontier.length > 0; depth++) {
      distinctByDepth[depth] = frontier.length;
      if (violated.size > 0 || depth === options.depthMax) break;
      const level = frontier;
      frontier = [];
      for (const parts of level) {
        const { successors, errors } = stepper.expand(parts);
        if (errors.length > 0) throw new Error(errors[0].message);
        if (options.deadlock !== false && stepper.isDeadlock(parts)) note(violated, "deadlock", depth);
        for (const name of new Set(successors.map(({ instance }) => instance.action.name)))
          actions.get(name)!.enabled++;
        for (const successor of successors) {
          actions.get(successor.instance.action.name)!.generated++;
          noteAll(violated, stepper.violatedSteps(parts, successor, isChecked), depth + 1);
          generate(successor.parts, depth + 1);
        }
      }
      if (violated.size > 0 && Math.min(...violated.values()) <= depth) break;
    }
    return { generatedByDepth, distinctByDepth, violated, reached, actions };
  }
}
