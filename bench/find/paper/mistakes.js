// @ts-check
/** The mistakes of `bench/find.js --paper`. Each is a few edits of a spec that has no shortcuts. */
import { readFileSync } from "node:fs";
import { HELD_OUT } from "./held-out.js";
import { TUNED } from "./tuned.js";

/**
 * @typedef {object} Mistake
 * @property {string} name
 * @property {string} spec A spec of examples/paper.
 * @property {string} says
 * @property {string[][]} edits Pairs of a text that occurs once, and its replacement.
 * @property {string} [faults] The value of `--faults`. The bug finder gets no other hint.
 * @property {Record<string, number>} [size] The parameters of the scenario.
 * @property {string} [property] The property that the scenario violates.
 * @property {number} [steps] The length of the scenario.
 */

export const MISTAKES = [
  ...TUNED.map((mistake) => ({ ...mistake, isHeldOut: false })),
  ...HELD_OUT.map((mistake) => ({ ...mistake, isHeldOut: true })),
];

/** Returns the text of the spec with the mistake. @param {Pick<Mistake, "name" | "spec" | "edits">} mistake */
export function sourceOf({ name, spec, edits }) {
  const path = `../../../examples/paper/${spec}.ts`;
  return edits.reduce(
    (text, [old, replacement]) => {
      const pieces = text.split(old);
      if (pieces.length !== 2) throw new Error(`${name}: ${spec}.ts has "${old}" ${pieces.length - 1} times`);
      return pieces.join(replacement);
    },
    readFileSync(new URL(path, import.meta.url), "utf8"),
  );
}
