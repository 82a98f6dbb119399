/** Follows the temporal properties along a path: which of their instances are waiting for their goal, and since when. */
import { equalWords, hashWords } from "../../engine/parts/words.ts";
import type { Check, CheckInstance } from "../../engine/properties/check.ts";
import { FOUND } from "../../engine/properties/checks.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { WalkStep } from "../system.ts";

/** One instance of a temporal property. It is open in a state if its predicate is false there, and has yet to become true. */
export interface Goal {
  /** The index in `Goals.all`. */
  readonly ordinal: number;
  readonly check: Check;
  readonly instance: CheckInstance;
  /** The left side of a `leadsTo`; null for other properties. */
  readonly trigger: Check | null;
}

/** A state of a path. Paths that begin alike share their first points. */
export interface TracePoint {
  readonly ids: Ids;
  readonly hash: number;
  /** The number of steps since the initial state. */
  readonly index: number;
  /** Both are null in the initial state. */
  readonly before: TracePoint | null;
  readonly step: WalkStep<Ids> | null;
  /** By goal: the index since which it is open, or the complement (~) of the index since which it is not. */
  readonly since: Int32Array;
  /** The name of a property that throws in this state, or null. */
  readonly thrower: string | null;
}

/** Whether walks test this kind of property. A TLA+ formula needs a tableau, which they lack. */
export function isTestable(kind: string): boolean {
  return isTemporal(kind) && kind !== "temporal";
}

export class Goals {
  readonly all: readonly Goal[];
  readonly #system: ModelSystem;

  constructor(system: ModelSystem, isWanted: (property: string) => boolean) {
    const { all } = system.engine.checks;
    this.#system = system;
    this.all = all
      .filter(({ kind, name }) => isTestable(kind) && isWanted(name))
      .flatMap((check) => {
        const trigger = all.find(({ kind, name }) => kind === "premise" && name === check.name) ?? null;
        return check.instances.map((instance) => ({ check, instance, trigger }));
      })
      .map((goal, ordinal) => ({ ...goal, ordinal }));
  }

  first(ids: Ids): TracePoint {
    return this.#pointAt(ids, null, null);
  }

  after(before: TracePoint, step: WalkStep<Ids>): TracePoint {
    return this.#pointAt(step.to, before, step);
  }

  /** Returns the goals that are open in all states from `index` to `end`. */
  openSince(index: number, { since }: TracePoint): Goal[] {
    return this.all.filter(({ ordinal }) => since[ordinal] >= 0 && since[ordinal] <= index);
  }

  /** Returns a goal that a behaviour violates if it forever repeats the steps from `index` to `end`. */
  violatedByLoop(index: number, end: TracePoint): Goal | undefined {
    return this.all.find(({ ordinal, check }) => {
      const since = end.since[ordinal];
      return check.kind === "eventuallyAlways" ? since >= 0 || ~since > index : since >= 0 && since <= index;
    });
  }

  #pointAt(ids: Ids, before: TracePoint | null, step: WalkStep<Ids> | null): TracePoint {
    const { checks } = this.#system.engine;
    const index = before === null ? 0 : before.index + 1;
    let since = before?.since ?? new Int32Array(this.all.length).fill(~0);
    let thrower: string | null = null;
    const isTrue = (check: Check, { ordinal }: CheckInstance): boolean => {
      const found = checks.evaluateInstance(check, check.instances[ordinal], ids, ids);
      if (found === FOUND.error) thrower ??= check.name;
      return found === 0;
    };
    this.#system.makeRoom();
    for (const { ordinal, check, instance, trigger } of this.all) {
      const wasOpen = since[ordinal] >= 0;
      const isDue =
        wasOpen ||
        (trigger === null ? check.kind !== "eventually" || index === 0 : isTrue(trigger, instance));
      const isOpen = isDue && !isTrue(check, instance);
      if (isOpen === wasOpen) continue;
      if (since === before?.since) since = since.slice();
      since[ordinal] = isOpen ? index : ~index;
    }
    return { ids, hash: hashWords(ids, ids.length), index, before, step, since, thrower };
  }
}

export function isSameState(one: Ids, other: Ids): boolean {
  return equalWords(one, 0, other, other.length);
}

/** Returns the points after the one with this index, up to `end`. */
export function pointsAfter(index: number, end: TracePoint): TracePoint[] {
  const points: TracePoint[] = [];
  for (let point: TracePoint | null = end; point !== null && point.index > index; point = point.before)
    points.push(point);
  return points.reverse();
}
