/** Translates the engine's reads into places. */
import { type Read, SHAPE } from "../../../engine/evaluation/observe.ts";
import { Unfit } from "../obstacles.ts";
import type { Layout, Place } from "./layout.ts";

/** Returns the places that decide the results of these reads. */
export function placesOfReads(layout: Layout, reads: readonly Read[]): Place[] {
  const places: Place[] = [];
  for (const read of reads) addPlacesOfRead(layout, read, places);
  return places;
}

/** Throws for a read of a network, which lemma 1 forbids. */
export function addPlacesOfRead(layout: Layout, { side, slot, field }: Read, places: Place[]): void {
  const add = (place: Place): void => void places.push(side === 0 ? place : layout.afterStep(place));
  const budget = layout.budgetAt(slot);
  if (budget !== undefined) return add(budget);
  const all = layout.storedAt(slot);
  if (all === undefined) {
    const { model, parts } = layout.engine;
    throw new Unfit(`the spec reads the network ${model.variables[parts.kindAt[slot]].name}`);
  }
  for (const stored of all) {
    const { name } = stored.field;
    // A variable that has fields always holds records of one type, and a keyed one always holds a Map.
    const isRead =
      field === SHAPE ? name === null && !stored.isKeyed : field === null || name === null || name === field;
    if (isRead) stored.places.forEach(add);
  }
}
