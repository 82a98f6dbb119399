/** Weighted draws without replacement. */
import { expect, test } from "vitest";
import { Random, Urn } from "../../src/walks/random.ts";

test.each([1, 32, 33, 64, 500])("an urn of %i weights draws what repeated scans draw", (length) => {
  const source = new Random(length, 0);
  const weights = Array.from({ length }, () => source.pick([0, 1e-9, 0.02, 1, 1000]));
  const [ofUrn, ofScans] = [new Random(1, 1), new Random(1, 1)];
  const urn = new Urn(ofUrn, [...weights]);
  for (let at = 0; at >= 0;) {
    at = ofScans.index(weights);
    expect(urn.draw()).toBe(at);
    if (at >= 0) weights[at] = 0;
  }
  expect(ofUrn.fraction()).toBe(ofScans.fraction());
});
