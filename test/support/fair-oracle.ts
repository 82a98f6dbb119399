/**
 * What a search must decide of temporal properties, by the textbook: every state under every name, a step that changes nothing
 * in each of them, and for each strongly connected part whether a run that goes through all of it is fair.
 */

import { ask } from "../../src/engine/evaluation/evaluate-spec.ts";
import { boundValue, productOf } from "../../src/engine/evaluation/instances.ts";
import { type Parts, type Refused, Stepper } from "../../src/engine/step/stepper.ts";
import type { PropertyDefinition } from "../../src/spec/model/definitions.ts";
import type { Model } from "../../src/spec/model/model.ts";

interface Node {
  readonly parts: Parts;
  readonly depth: number;
  readonly next: { readonly to: number; readonly by: string | null }[];
  /** Fair processes that are possible, and those that only a bound refuses. */
  readonly possible: Set<string>;
  readonly refused: Set<string>;
}

export class FairOracle {
  readonly #model: Model;
  readonly #stepper: Stepper;
  readonly nodes: Node[] = [];
  #initial: number[] = [];

  constructor(model: Model, statesMax: number) {
    this.#model = model;
    this.#stepper = new Stepper(model);
    const numbers = new Map<string, number>();
    const enter = (parts: Parts, depth: number): number => {
      const key = this.#stepper.keyOf(parts);
      let number = numbers.get(key);
      if (number === undefined) {
        if (numbers.size >= statesMax) throw new Error("too many states");
        number = this.nodes.push({ parts, depth, next: [], possible: new Set(), refused: new Set() }) - 1;
        numbers.set(key, number);
      }
      return number;
    };
    this.#initial = this.#stepper
      .initialStates()
      .filter((parts) => this.#stepper.isInside(parts))
      .map((parts) => enter(parts, 0));
    for (const node of this.nodes) {
      const here = this.#stepper.keyOf(node.parts);
      const { successors, refused } = this.#stepper.expand(node.parts);
      for (const successor of successors) {
        if (this.#stepper.keyOf(successor.parts) === here) continue;
        const by = successor.fault === null ? this.#processOf(successor) : null;
        if (!this.#stepper.isInside(successor.parts)) {
          if (by !== null) node.refused.add(by);
          continue;
        }
        node.next.push({ to: enter(successor.parts, node.depth + 1), by });
        if (by !== null) node.possible.add(by);
      }
      for (const one of refused) {
        const by = this.#processOf(one);
        if (by !== null) node.refused.add(by);
      }
    }
  }

  #processOf({ instance, argument }: Refused): string | null {
    const { name, receive } = instance.action;
    const fairness = this.#model.fairness.find(({ actions }) => actions.includes(name));
    if (fairness === undefined) return null;
    const strength = fairness.strength === "strong" ? "S" : "W";
    if (fairness.per === "action") return strength + name;
    if (fairness.per === "group") return strength + fairness.actions.join();
    const given = receive !== null ? argument : boundValue(Object.values(argument as object));
    return `${strength}${name} ${this.#stepper.codec.encode(given).join()}`;
  }

  verdictOf(property: PropertyDefinition): string {
    const rows = productOf(property.bindings);
    if (rows.some((bound) => this.#isBroken(property, bound, true))) return "violated";
    if (this.nodes.length === 0) return "vacuous";
    if (
      property.premise !== null &&
      !this.nodes.some(({ parts }) => rows.some((bound) => this.#is("premise", property, bound, parts)))
    )
      return "vacuous";
    return rows.some((bound) => this.#isBroken(property, bound, false)) ? "undecided" : "holds";
  }

  /** Whether a fair behaviour violates the property and visits only states of the first `levelCount` levels. */
  isViolatedWithin(property: PropertyDefinition, levelCount: number): boolean {
    return productOf(property.bindings).some((bound) => this.#isBroken(property, bound, true, levelCount));
  }

  #is(
    what: "goal" | "premise",
    of: PropertyDefinition,
    bound: Record<string, unknown>,
    parts: Parts,
  ): boolean {
    const kind = what === "premise" ? what : of.kind;
    return ask({ kind, of } as never, bound, (at) => parts[at]) === true;
  }

  #isBroken(
    property: PropertyDefinition,
    bound: Record<string, unknown>,
    refusedCounts: boolean,
    levelCount = Number.POSITIVE_INFINITY,
  ): boolean {
    const { kind } = property;
    const has = this.nodes.map(({ parts }) => this.#is("goal", property, bound, parts));
    const isAlways = kind === "eventuallyAlways";
    const isSeed = (x: number): boolean => {
      if (kind === "eventually") return this.#initial.includes(x);
      return kind !== "leadsTo" || this.#is("premise", property, bound, this.nodes[x]!.parts);
    };
    const active = new Set<number>();
    const mayStay = (x: number): boolean => (isAlways || !has[x]) && this.nodes[x]!.depth < levelCount;
    for (let x = 0; x < this.nodes.length; x++) if (mayStay(x) && isSeed(x)) active.add(x);
    for (const x of active) for (const { to } of this.nodes[x]!.next) if (mayStay(to)) active.add(to);
    const isFair = (component: ReadonlySet<number>): boolean => {
      if (isAlways && [...component].every((x) => has[x])) return false;
      const left = new Set(component);
      const processes = new Set<string>();
      const isPossible = (x: number, by: string): boolean =>
        this.nodes[x]!.possible.has(by) || (refusedCounts && this.nodes[x]!.refused.has(by));
      for (const x of component)
        for (const by of [...this.nodes[x]!.possible, ...this.nodes[x]!.refused]) processes.add(by);
      for (const by of processes) {
        const isTaken = [...component].some((x) =>
          this.nodes[x]!.next.some((step) => step.by === by && component.has(step.to)),
        );
        if (isTaken) continue;
        if (by.startsWith("W")) {
          if ([...component].every((x) => isPossible(x, by))) return false;
        } else for (const x of component) if (isPossible(x, by)) left.delete(x);
      }
      return left.size === component.size || this.#components(left).some(isFair);
    };
    return this.#components(active).some(isFair);
  }

  /** Strongly connected parts of a set of states, each of which has a step to itself that changes nothing; Kosaraju's. */
  #components(within: ReadonlySet<number>): Set<number>[] {
    const order: number[] = [];
    const seen = new Set<number>();
    const back = new Map<number, number[]>([...within].map((x) => [x, []]));
    for (const x of within)
      for (const { to } of this.nodes[x]!.next) if (within.has(to)) back.get(to)!.push(x);
    for (const root of within) {
      const path: [number, number][] = seen.has(root) ? [] : [[root, 0]];
      seen.add(root);
      while (path.length > 0) {
        const top = path.at(-1)!;
        const step = this.nodes[top[0]]!.next[top[1]++];
        if (step === undefined) {
          order.push(top[0]);
          path.pop();
        } else if (within.has(step.to) && !seen.has(step.to)) {
          seen.add(step.to);
          path.push([step.to, 0]);
        }
      }
    }
    const taken = new Set<number>();
    return order.reverse().flatMap((root) => {
      if (taken.has(root)) return [];
      const component = new Set([root]);
      for (const x of component) {
        taken.add(x);
        for (const from of back.get(x)!) if (!taken.has(from)) component.add(from);
      }
      return [component];
    });
  }
}
