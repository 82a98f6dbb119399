/**
 * Symmetric learning: collects the images of good learned clauses under the symmetries of a formula, so that the solver
 * need not refute each symmetric copy of a conflict by itself.
 */
import { avalanche } from "../../../engine/parts/words.ts";
import { KEPT_GLUE_MAX } from "./clause-store.ts";
import type { Literal } from "./cnf.ts";
import type { LearnedClause } from "./conflict-analysis.ts";

/** By variable: the positive literal of its image, or NO_IMAGE. The image of each clause of the solver must be true too. */
export type VariableImages = Int32Array;

export const NO_IMAGE = -1;

/** Only clauses with at most this glue get images, because each image slows propagation. */
const GLUE_MAX = 8;

export class SymmetricClauses {
  /** The images that the solver has yet to add. */
  readonly pending: LearnedClause[] = [];
  readonly #symmetries: readonly VariableImages[];

  constructor(symmetries: readonly VariableImages[]) {
    this.#symmetries = symmetries;
  }

  addImagesOf({ literals, glue }: LearnedClause): void {
    if (glue > GLUE_MAX) return;
    // Several symmetries may give the same image. A collision of hashes only loses an image.
    const hashes = [hashOf(literals)];
    for (const images of this.#symmetries) {
      if (literals.some((literal) => images[literal >> 1] === NO_IMAGE)) continue;
      const image = literals.map((literal) => images[literal >> 1] | (literal & 1));
      const hash = hashOf(image);
      if (hashes.includes(hash)) continue;
      hashes.push(hash);
      // Many images are never used, so the solver must be free to delete them.
      this.pending.push({ literals: image, glue: Math.max(glue, KEPT_GLUE_MAX + 1) });
    }
  }
}

/** The hash does not depend on the order of the literals. */
function hashOf(literals: readonly Literal[]): number {
  return literals.reduce((sum, literal) => (sum + avalanche(literal)) | 0, 0);
}
