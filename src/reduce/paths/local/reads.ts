/** Translates the engine's reads into places. */
import { type Read, SHAPE } from "../../../engine/evaluation/observe.ts";
import { Unfit } from "../obstacles.ts";
import type { Layout, Place } from "./layout.ts";

/** Returns the places that decide the result of a read. Throws for a read of a network, which lemma 1 forbids. */
export function placesOfRead(layout: Layout, { slot, field }: Read): readonly Place[] {
  const budget = layout.budgetAt(slot);
  if (budget !== undefined) return [budget];
  const all = layout.storedAt(slot);
  if (all === undefined) {
    const { model, parts } = layout.engine;
    throw new Unfit(`the spec reads the network ${model.variables[parts.kindAt[slot]].name}`);
  }
  const isWhole = all[0]?.field.name === null;
  // A variable that has fields always holds records of one type, and a keyed one always holds a Map.
  if (field === SHAPE && (!isWhole || all[0].isKeyed)) return [];
  if (isWhole) return all[0].places;
  return all.flatMap((stored) => (field === null || stored.field.name === field ? stored.places : []));
}
