/**
 * A worker's table of the projections that properties read: one row for each part id, one column for each projection.
 * A step needs most projections of the parts that it changes, and finds them together in the processor's cache.
 */
import { fixedWords } from "../../engine/loop/batch.ts";
import type { Projection } from "../../engine/parts/projection.ts";

/** For further columns and rows, the Projection itself answers. */
const COLUMNS = 32;
const ROWS = 2 ** 14;

/** The column that stands for the whole part. */
export const UNPROJECTED = -1;

export interface ProjectedParts {
  /** Returns the column of a projection. It is valid until `clear`. */
  readonly columnOf: (projection: Projection) => number;
  /** Like `Projection.of`. */
  readonly project: (column: number, part: number) => number;
  readonly clear: () => void;
}

export function createProjectedParts(): ProjectedParts {
  /** A cell holds the id of a projection + 1, or 0 if that is not known yet. */
  const cells = fixedWords(COLUMNS * ROWS);
  const projections: Projection[] = [];
  let rowsUsed = 0;

  function compute(column: number, part: number): number {
    const id = projections[column].of(part);
    if (column < COLUMNS && part < ROWS) {
      cells[part * COLUMNS + column] = id + 1;
      rowsUsed = Math.max(rowsUsed, part + 1);
    }
    return id;
  }

  return {
    columnOf(projection): number {
      if (projection.positions === null) return UNPROJECTED;
      const column = projections.indexOf(projection);
      return column >= 0 ? column : projections.push(projection) - 1;
    },
    project(column, part): number {
      if (column < 0) return part;
      const known = column < COLUMNS && part < ROWS ? cells[part * COLUMNS + column] : 0;
      return known !== 0 ? known - 1 : compute(column, part);
    },
    clear(): void {
      cells.fill(0, 0, rowsUsed * COLUMNS);
      rowsUsed = projections.length = 0;
    },
  };
}
