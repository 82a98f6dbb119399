/** Goes back through boxes whose local states hold the messages. Each step of the path is a step of the search. */
import type { Check } from "../../engine/properties/check.ts";
import type { BoxSpace } from "./box-space.ts";
import { CENTRE } from "./components.ts";
import type { BoxExpansion } from "./expansion.ts";
import { type Box, NONE } from "./local-sets.ts";
import { narrowed, type RebuiltTrace, type Retracer } from "./witnesses.ts";

export class StepRetracer implements Retracer {
  readonly #space: BoxSpace;
  readonly #expansion: BoxExpansion;

  constructor(space: BoxSpace, expansion: BoxExpansion) {
    this.#space = space;
    this.#expansion = expansion;
  }

  stateWith(finding: string | Check, whole: Box): Box {
    const expansion = this.#expansion;
    return narrowed(this.#space.sets, whole, (box) => {
      expansion.findings.clear();
      expansion.expand(box, whole);
      return expansion.findings.has(finding);
    });
  }

  fromStart(starts: readonly Box[], target: Box): Box[] | null {
    return this.#route(starts, target);
  }

  back(parent: Box, target: Box): RebuiltTrace | null {
    const routeFrom = (box: Box): Box[] | null => this.#route(this.#expansion.expand(box, parent), target);
    const source = narrowed(this.#space.sets, parent, (box) => routeFrom(box) !== null);
    const route = routeFrom(source);
    return route && { source, route };
  }

  /** Returns single states that local steps lead through, from a state of a seed to `target`; null if there are none. */
  #route(seeds: readonly Box[], target: Box): Box[] | null {
    const { sets } = this.#space;
    for (const seed of seeds) {
      if (seed[CENTRE] !== target[CENTRE]) continue;
      const routes = seed.map((_, component) => this.#localRoute(seed, component, target));
      if (routes.some(({ length }) => length === 0)) continue;
      const boxes = [routes.map(([first]) => sets.singleton(first))];
      for (const [component, route] of routes.entries())
        for (const local of route.slice(1)) boxes.push(boxes.at(-1)!.with(component, sets.singleton(local)));
      return boxes;
    }
    return null;
  }

  /** Returns the local states on a shortest way from a set of a seed to that of `target`; none if there is no way. */
  #localRoute(seed: Box, component: number, target: Box): number[] {
    const { sets, outboxes } = this.#space;
    // Local states that differ only in ignored messages form the same state.
    const wanted = outboxes.withoutIgnored(target[component], target);
    const cameFrom = new Map(sets.sets.list(seed[component]).map((local) => [local, NONE]));
    for (const local of cameFrom.keys()) {
      if (outboxes.withoutIgnored(sets.singleton(local), target) === wanted) {
        const route: number[] = [];
        for (let at = local; at !== NONE; at = cameFrom.get(at)!) route.unshift(at);
        return route;
      }
      for (const next of this.#expansion.closure.stepsOf(local, seed).targets)
        if (!cameFrom.has(next)) cameFrom.set(next, local);
    }
    return [];
  }
}
