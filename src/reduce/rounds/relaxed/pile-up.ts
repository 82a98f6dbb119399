/** Notices that copies of a message pile up on a `bag`, as with free heartbeats. Only lasting messages make such a search end. */

import { ObjectionError } from "../../../engine/objections/objection-error.ts";
import type { Rounds } from "../rounds.ts";

/** Retries and equal replies put a few copies on a link of a finite model. */
const COPIES_MAX = 3;

/** An exact search that cannot pass can still find a violation. It looks for one until it has this many boxes. */
const EXACT_BOXES = 10_000;

/** With few nodes, the boxes grow faster than their number, so this many copies end that search too. */
const EXACT_COPIES = 16;

/** `copies`: the most copies of one message that a link has had. */
export function expectNoPileUp(
  { acts, relaxation, renumbering }: Rounds,
  copies: number,
  boxCount: number,
): void {
  if (renumbering === null) return;
  const sender = acts.freeSender;
  if (relaxation !== null && (sender !== null || copies > COPIES_MAX)) relaxation.needLasting();
  // With a second copy, `m.ignore` does not drop every such message at once.
  const isPiledUp = (copies > 1 && boxCount >= EXACT_BOXES) || copies >= EXACT_COPIES;
  if (relaxation === null && sender !== null && isPiledUp)
    throw new ObjectionError({
      reason: "pile-up",
      because: `action ${sender} sends ever more copies of a message`,
    });
}
