/** Translates the engine's reads into columns. */
import { type Read, SHAPE } from "../../../engine/evaluation/observe.ts";
import type { SourceLocation } from "../../../spec/call-site.ts";
import { Unfit } from "../obstacles.ts";
import { WITHOUT_OUTAGES } from "../outages.ts";
import type { Column, RowLayout } from "./layout.ts";

/** Returns the columns that decide the results of these reads. `reader` is the action or property that has made them. */
export function columnsOfReads(
  layout: RowLayout,
  reads: readonly Read[],
  reader: SourceLocation | null = null,
): Column[] {
  const columns: Column[] = [];
  for (const read of reads) {
    expectReadable(layout, read, reader);
    addColumnsOfRead(layout, read, columns);
  }
  return columns;
}

/** Lemma 1 forbids a read of a network, and lemma 16 that of an outage. */
function expectReadable(
  { engine: { model, parts } }: RowLayout,
  { slot }: Read,
  reader: SourceLocation | null,
): void {
  const variable = model.variables[parts.kindAt[slot]];
  if (variable.network !== null)
    throw new Unfit(
      `the spec reads the network ${variable.name}`,
      "Read messages only with m.receive",
      reader,
    );
  if (model.outages?.hides(variable))
    throw new Unfit(`the spec reads ${variable.name}`, WITHOUT_OUTAGES, reader);
}

function addColumnsOfRead(layout: RowLayout, { side, slot, field }: Read, columns: Column[]): void {
  const add = (column: Column): void => void columns.push(side === 0 ? column : layout.afterStep(column));
  const budget = layout.budgetAt(slot);
  if (budget !== undefined) return add(budget);
  for (const stored of layout.storedAt(slot)!) {
    const { name } = stored.field;
    // A variable that has fields always holds records of one type, and a keyed one always holds a Map.
    const isRead =
      field === SHAPE ? name === null && !stored.isKeyed : field === null || name === null || name === field;
    if (isRead) stored.columns.forEach(add);
  }
}
