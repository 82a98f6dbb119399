/** Goes back through boxes whose messages last. The states have no messages, and serve only as waypoints. */
import type { Check } from "../../../../engine/properties/check.ts";
import type { BoxSpace } from "../../../sets/box-space.ts";
import { CENTRE, FIRST_NODE } from "../../../sets/components.ts";
import type { Box } from "../../../sets/local-sets.ts";
import { narrowed, type RebuiltTrace, type Retracer } from "../../../sets/witnesses.ts";
import type { Rounds } from "../../rounds.ts";
import type { LastingExpansion } from "./lasting-expansion.ts";
import type { Mail } from "./node-closures.ts";
import type { Unpacked } from "./post.ts";

export class LastingRetracer implements Retracer {
  readonly #space: BoxSpace;
  readonly #rounds: Rounds;
  readonly #expansion: LastingExpansion;

  constructor(space: BoxSpace, rounds: Rounds, expansion: LastingExpansion) {
    this.#space = space;
    this.#rounds = rounds;
    this.#expansion = expansion;
  }

  stateWith(finding: string | Check): Box {
    const { sets } = this.#space;
    return this.#expansion.places.get(finding)!.map((set) => sets.singleton(sets.firstOf(set)));
  }

  fromStart(_starts: readonly Box[], target: Box): Box[] {
    return [target];
  }

  back(parent: Box, target: Box, child: Box): RebuiltTrace | null {
    const box = this.#expansion.post.unpacked(parent);
    const source = this.#rounds.isClosed(target)
      ? this.#beforeClosing(box.records, target)
      : this.#beforeOffer(box, target, child);
    return source && { source, route: [target] };
  }

  #beforeClosing(records: Box, target: Box): Box {
    const { sets } = this.#space;
    const hasTarget = (box: Box): boolean =>
      box.every((set, at) => sets.sets.has(set, sets.firstOf(target[at])));
    return narrowed(sets, records, (part) => this.#rounds.closed(part, records).some(hasTarget));
  }

  #beforeOffer(parent: Unpacked, target: Box, child: Box): Box | null {
    const expansion = this.#expansion;
    const { sets } = this.#space;
    for (let actor = FIRST_NODE; actor < target.length; actor++)
      for (const offer of expansion.closureOf(parent, actor).offers) {
        const after = expansion.after(offer, parent);
        if (after === null || !this.#closesTo(after, child)) continue;
        return parent.records.map((set, component) => {
          if (component === CENTRE) return set;
          const { mail } = expansion.closureOf(expansion.post.unpacked(child), component);
          const wanted = sets.firstOf(target[component]);
          const moves = component === actor ? offer.moves : [];
          const moved = this.#originOf(
            wanted,
            moves.map((move) => move.target),
            mail,
          );
          const source = moves.find((move) => move.target === moved)?.source;
          return sets.singleton(
            source ?? this.#originOf(wanted, sets.sets.list(set), mail) ?? sets.firstOf(set),
          );
        });
      }
    return null;
  }

  #closesTo(seed: Unpacked, child: Box): boolean {
    const box = this.#expansion.post.packed(seed);
    this.#expansion.close(box);
    return box.every((set, component) => set === child[component]);
  }

  /** Returns the one of `starts` from which the fewest local moves lead to a local state; null if none does. */
  #originOf(wanted: number, starts: readonly number[], mail: Mail): number | null {
    const origins = new Map(starts.map((local) => [local, local]));
    for (const [local, origin] of origins) {
      if (local === wanted) return origin;
      for (const { target } of this.#expansion.closures.localMovesOf(local, mail))
        if (!origins.has(target)) origins.set(target, origin);
    }
    return null;
  }
}
