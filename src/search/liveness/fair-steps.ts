/**
 * Lists the steps of a state, with the fair processes that take them.
 *
 * A process is the unit to which `m.fair` applies. It is an action with its arguments, a whole action, or a group of
 * actions. For a delivery, the message counts as the argument. Each process has a number, and a permutation may map one
 * process to another. A process is "possible" (enabled) if one of its steps changes the state. A process is "refused"
 * if it is blocked only by a bound, a budget or a constraint. The real system would then continue, but the search does
 * not know how.
 */

import type { Engine } from "../../engine/engine.ts";
import { boundValue, type Instance } from "../../engine/evaluation/instances.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import { FOUND } from "../../engine/properties/checks.ts";
import type { Permutation } from "../../engine/symmetry/permutation.ts";
import { renamedInstancesByAction } from "../../engine/symmetry/renamings.ts";
import type { CompiledOutcome } from "../../engine/transitions/action-evaluations.ts";
import { RuleError, rangesNotClosed } from "../../spec/errors.ts";

/** The bit for "blocked by a constraint" in a bit set of bounds and budgets. */
export const CONSTRAINT_BIT = 1 << 31;

/** The process number of a step that is not fair. */
const NOT_FAIR = -1;

export interface ProcessStep {
  readonly instance: Instance;
  readonly outcome: CompiledOutcome;
  readonly to: Int32Array;
  readonly process: number;
}

export interface StateSteps {
  /** All steps that change the state and stay within the constraints. */
  readonly changes: readonly ProcessStep[];
  /** The enabled processes. */
  readonly possible: ReadonlySet<number>;
  /** The processes that are blocked only by bounds. Maps each one to the bit set of those bounds. */
  readonly refused: ReadonlyMap<number, number>;
}

interface Process {
  readonly isStrong: boolean;
  /** The action with its static arguments; null if the fairness applies to a whole action or a group of actions. */
  readonly instance: Instance | null;
  /** The values of the action's computed parameters, or the message of a delivery. */
  readonly given: unknown;
}

export type FairSteps = ReturnType<typeof fairSteps>;

export function fairSteps({ model, parts, transitions, checks }: Engine) {
  const constraints = checks.all.filter(({ kind }) => kind === "constraint");
  /** By ordinal of the action. */
  const fairnessOf = model.actions.map(
    ({ name }) => model.fairness.find(({ actions }) => actions.includes(name)) ?? null,
  );
  const renamedOf = renamedInstancesByAction(model.actions, transitions.instances, parts);
  const processes: Process[] = [];
  const numbers = new Map<string, number>();
  return { of: stepsOf, isStrong: (process: number) => processes[process].isStrong, renamed: renamedProcess };

  function stepsOf(ids: Int32Array): StateSteps {
    const changes: ProcessStep[] = [];
    const possible = new Set<number>();
    const refused = new Map<number, number>();
    const refuse = (process: number, by: number): void => {
      if (process !== NOT_FAIR) refused.set(process, (refused.get(process) ?? 0) | by);
    };
    for (const instance of transitions.instances) {
      if (instance.slot >= 0 && ids[instance.slot] === EMPTY_LINK) continue;
      const { name, ordinal } = instance.action;
      for (const evaluation of transitions.replay.memoizedEvaluationsOf(instance, ids)) {
        if (evaluation.isRangeBounded && fairnessOf[ordinal] !== null)
          throw new RuleError(
            `action ${name} is fair, and tests a bound while it computes the values of a parameter. The bound was reached, and dscheck cannot tell which values it excluded; test the bound in the action's body instead`,
            name,
          );
        for (const outcome of evaluation.outcomes) {
          const process = outcome.fault === null ? processOf(instance, outcome.argument) : NOT_FAIR;
          const to = transitions.replay.applyTo(outcome.steps, ids);
          if (to === null) {
            const by = process === NOT_FAIR ? 0 : transitions.replay.refusalOf(outcome.steps, ids);
            if (by !== 0) refuse(process, by);
          } else if (to.some((part, at) => part !== ids[at])) {
            if (isInside(to)) {
              changes.push({ instance, outcome, to, process });
              possible.add(process);
            } else refuse(process, CONSTRAINT_BIT);
          }
        }
        for (const argument of evaluation.bounded)
          refuse(processOf(instance, argument), evaluation.boundsHit);
      }
    }
    possible.delete(NOT_FAIR);
    for (const process of possible) refused.delete(process);
    return { changes, possible, refused };
  }

  function isInside(ids: Int32Array): boolean {
    return constraints.every((check) => (checks.evaluate(check, ids, ids, null) & FOUND.false) === 0);
  }

  /** Returns the process that a permutation maps `process` to. */
  function renamedProcess(process: number, permutation: Permutation): number {
    const { instance, given, isStrong } = processes[process];
    if (instance === null || permutation.rank === 0) return process;
    const renamed = renamedOf[instance.action.ordinal].of(instance, permutation);
    if (renamed === null) throw rangesNotClosed(`action ${instance.action.name}`, instance.action.name);
    const bytes = parts.encodeRenamed(given, permutation);
    return numberOf(`instance ${renamed.ordinal} ${bytes.join()}`, () => ({
      isStrong,
      instance: renamed,
      given: parts.codec.decode(bytes),
    }));
  }

  function processOf(instance: Instance, argument: unknown): number {
    const { action } = instance;
    const fairness = fairnessOf[action.ordinal];
    if (fairness === null) return NOT_FAIR;
    const isStrong = fairness.strength === "strong";
    if (fairness.per !== "instance") {
      const { per, actions } = fairness;
      // The prefix keeps the keys apart, since an action may have any name.
      const key = per === "action" ? `action ${action.ordinal}` : `group ${JSON.stringify(actions)}`;
      return numberOf(key, () => ({ isStrong, instance: null, given: null }));
    }
    const given =
      action.receive !== null
        ? argument
        : boundValue(action.computed.map(({ name }) => (argument as Record<string, unknown>)[name]));
    const bytes = parts.codec.encode(given);
    const key = `instance ${instance.ordinal} ${bytes.join()}`;
    return numberOf(key, () => ({ isStrong, instance, given }));
  }

  function numberOf(key: string, make: () => Process): number {
    return numbers.getOrInsertComputed(key, () => processes.push(make()) - 1);
  }
}
