// Resumes at any test.
import { expect, test } from "vitest";
import { explore } from "../support/engine.ts";
import { exploreSplit, found, PER_NODE, randomCollections, randomPerNode } from "../support/split.ts";

/** This model's `update` returns its default value for a missing key. The command then searches without splitting. */
const UNSPLIT_SEED = 66;

test.each(Array.from({ length: 150 }, (_, n) => 10 + n))(
  "split variables change no count and no trace of random model %i",
  (seed) => {
    const options = { keepGoing: true, deadlock: seed % 3 === 0, symmetry: seed % 4 !== 0 };
    const model = randomCollections(seed);
    if (seed === UNSPLIT_SEED) expect(() => exploreSplit(model, options)).toThrow("object identity");
    else expect(found(exploreSplit(model, options))).toEqual(found(explore(model, options)));
    const perNode = randomPerNode(seed);
    expect(found(exploreSplit(perNode, { ...options, splitFrom: 1e9 }, PER_NODE))).toEqual(
      found(explore(perNode, options)),
    );
  },
);
