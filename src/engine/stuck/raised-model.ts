/**
 * The states and steps of a model whose bounds, budgets and constraints are raised.
 * A step names the limits that it exceeds. A budget that is used up stays at 0, so a test of `left` keeps its answer.
 *
 * It shares nothing with the engine: it numbers the parts itself, and has its own caches. Its methods throw if the spec does.
 */
import { areTraitorsSilent } from "../../spec/byzantine.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { Operation } from "../../spec/state/made.ts";
import { Disabled, type StateVariable } from "../../spec/state/state-variable.ts";
import { type ActionResult, ask, evaluateAction } from "../evaluation/evaluate-spec.ts";
import { type Instance, messagesFor } from "../evaluation/instances.ts";
import type { PartAt } from "../evaluation/observe.ts";
import { evaluateRaised } from "../evaluation/raised.ts";
import { ReadCache, type StateReader } from "../evaluation/read-cache.ts";
import { droppedFrom, type IgnoringLink } from "../ignore/ignored.ts";
import type { Parts, Stepper } from "../step/stepper.ts";

export interface RaisedState {
  readonly ids: readonly number[];
  /** Equal for two states exactly if they are equal. */
  readonly key: string;
}

export interface RaisedStep {
  readonly instance: Instance;
  readonly argument: unknown;
  readonly fault: FaultKind | null;
  readonly to: RaisedState;
  /** The names of the bounds and budgets that the step exceeds. */
  readonly exceeds: readonly string[];
  /** How far the step is above a bound; 0 within the bounds. */
  readonly height: number;
  /** The number of budgets of which it lacks something. */
  readonly overdrafts: number;
  /** Whether `to` breaks a constraint. */
  readonly isOutside: boolean;
}

type Cache<T> = ReadCache<readonly number[], T>;

interface Write {
  readonly operation: Operation;
  /** By the part before the write: the part after it. */
  readonly results: Map<number, number | Disabled>;
}

interface Effect extends Omit<RaisedStep, "to" | "overdrafts" | "isOutside"> {
  readonly writes: readonly Write[];
}

export class RaisedModel {
  readonly stepper: Stepper;
  /** The number of calls of the spec's functions so far. */
  callCount = 0;
  readonly #values: unknown[] = [];
  readonly #idOfBytes = new Map<string, number>();
  readonly #idOfValue = new Map<unknown, number>();
  readonly #reader: StateReader<readonly number[]> = {
    idAt: (ids, slot) => ids[slot],
    partAt: (ids, slot) => this.#values[ids[slot]],
  };
  /** By instance: the effects for each message that it can receive. */
  readonly #effects: readonly Cache<readonly Cache<readonly Effect[]>[]>[];
  readonly #links: readonly (readonly [IgnoringLink, Cache<number>])[];
  readonly #isFinal: Cache<boolean>;
  readonly #isOutside: Cache<boolean>;

  /** With `isSilent`, Byzantine nodes cast no vote. */
  constructor(stepper: Stepper, isSilent: boolean) {
    const { model, instances, ignoringLinks } = stepper;
    this.stepper = stepper;
    this.#effects = instances.map((instance) => this.#cacheOfInstance(instance, isSilent));
    this.#links = ignoringLinks.map((link) => [
      link,
      this.#cache((partAt) => this.#idOf(droppedFrom(link, partAt)?.left ?? partAt(link.slot))),
    ]);
    this.#isFinal = this.#cache((partAt) =>
      model.finals.some((of) => ask({ kind: "final", of }, {}, partAt) === true),
    );
    this.#isOutside = this.#cache((partAt) =>
      model.constraints.some((of) => ask({ kind: "constraint", of }, {}, partAt) !== true),
    );
  }

  stateOf(parts: Parts): RaisedState {
    return stateWith(parts.map((part) => this.#idOfValue.getOrInsertComputed(part, () => this.#idOf(part))));
  }

  partsOf({ ids }: RaisedState): Parts {
    return ids.map((id) => this.#values[id]);
  }

  /** A test that throws counts as false, because it may be written only for states without a step. */
  isFinal({ ids }: RaisedState): boolean {
    return this.#isFinal.resultIn(ids);
  }

  /** Yields the steps that change a state, also faults. Begins with the instance at the position `first`. */
  *stepsFrom(from: RaisedState, first = 0): Generator<RaisedStep> {
    const all = this.#effects;
    for (let n = 0; n < all.length; n++)
      for (const effects of all[(first + n) % all.length].resultIn(from.ids))
        for (const effect of effects.resultIn(from.ids)) {
          const step = this.#stepBy(effect, from);
          if (step !== null && step.to.key !== from.key) yield step;
        }
  }

  /** Returns the variables that a step changes. */
  changesOf(from: RaisedState, { to }: RaisedStep): StateVariable[] {
    return to.ids.flatMap((id, slot) => (id === from.ids[slot] ? [] : this.stepper.variableAt(slot)));
  }

  #stepBy(effect: Effect, from: RaisedState): RaisedStep | null {
    const { instance, argument, fault, writes, height } = effect;
    let { exceeds } = effect;
    const ids = [...from.ids];
    for (const write of writes) {
      const { slot } = write.operation;
      const result = write.results.get(ids[slot]) ?? this.#apply(write, ids[slot]);
      if (typeof result === "number") ids[slot] = result;
      // A fault with the budget 0 is off.
      else if (result.budget === null || (result.budget.fault && result.budget.limit === 0)) return null;
      else [exceeds, ids[slot]] = [[...exceeds, result.budget.name], this.#idOf(0)];
    }
    for (const [{ slot, receiver }, left] of this.#links)
      if (ids[slot] !== from.ids[slot] || ids[receiver] !== from.ids[receiver])
        ids[slot] = left.resultIn(ids);
    const overdrafts = exceeds.length - effect.exceeds.length;
    const isOutside = this.#isOutside.resultIn(ids);
    return { instance, argument, fault, exceeds, height, overdrafts, isOutside, to: stateWith(ids) };
  }

  #apply({ operation, results }: Write, part: number): number | Disabled {
    this.callCount++;
    const made = this.stepper.applied(this.#values[part], operation);
    return results.getOrInsert(part, made instanceof Disabled ? made : this.#idOf(made));
  }

  #cacheOfInstance(instance: Instance, isSilent: boolean): Cache<readonly Cache<readonly Effect[]>[]> {
    const byMessage = new Map<number, Cache<readonly Effect[]>>();
    const cacheOf = (message: unknown): Cache<readonly Effect[]> =>
      byMessage.getOrInsertComputed(this.#idOf(message), () =>
        this.#cache((partAt) =>
          areTraitorsSilent.during(isSilent, () => effectsOf(instance, message, partAt)),
        ),
      );
    return this.#cache((partAt) => messagesFor(instance, partAt).map(cacheOf));
  }

  #cache<T>(compute: (partAt: PartAt) => T): Cache<T> {
    return new ReadCache(this.#reader, (partAt) => {
      this.callCount++;
      return compute(partAt);
    });
  }

  #idOf(value: unknown): number {
    const { codec } = this.stepper;
    const bytes = codec.encode(value);
    const key = Buffer.from(bytes).toString("latin1");
    return this.#idOfBytes.getOrInsertComputed(key, () => this.#values.push(codec.decode(bytes)) - 1);
  }
}

function stateWith(ids: readonly number[]): RaisedState {
  return { ids, key: ids.join() };
}

/** Returns the outcomes within the bounds, and then those with higher bounds. */
function effectsOf(instance: Instance, message: unknown, partAt: PartAt): Effect[] {
  const effectsIn = ({ outcomes, boundsHit, error }: ActionResult, height: number): Effect[] => {
    if (error !== null) throw error;
    return outcomes.map(({ operations, fault, argument }) => ({
      ...{ instance, argument, fault, height },
      writes: operations.map((operation) => ({ operation, results: new Map() })),
      exceeds: height > 0 ? boundsHit.map(({ name }) => name) : [],
    }));
  };
  const usual = evaluateAction(instance, message, partAt);
  if (usual.boundsHit.length === 0) return effectsIn(usual, 0);
  const raised = evaluateRaised(instance, message, partAt);
  return [...effectsIn(usual, 0), ...effectsIn(raised, raised.height)];
}
