/**
 * A sample of written specs, in which every feature occurs: their searches find what the oracles find, on disk, resumed and
 * with several threads too. `npm run test:nightly` goes on with others for an hour.
 */
import { expect, test } from "vitest";
import { explore } from "../support/engine.ts";
import { compareThreads } from "../support/written/comparison.ts";
import { FEATURES } from "../support/written/features.ts";
import { modelOfText } from "../support/written/load.ts";
import { sampled } from "../support/written/sample.ts";
import { shortened } from "../support/written/shorten.ts";
import { writtenSpec } from "../support/written/written-spec.ts";

const FIRST = 1;
const COUNT = 20;

test("searches of written specs find what the oracles find", {
  tags: "costly",
  timeout: 1_800_000,
}, async () => {
  const { searched, refused, verdicts, ignoreOffReasons, reducedCount } = await sampled(
    FIRST,
    (count) => count < COUNT,
  );
  expect(refused).toBeLessThan(COUNT / 8);
  for (const [feature, written] of Object.entries(FEATURES))
    expect(
      searched.some((text) => written.test(text)),
      feature,
    ).toBe(true);
  expect(ignoreOffReasons).toContainEqual(expect.stringMatching(/^invariant \w+ reads the network$/));
  expect(reducedCount).toBeGreaterThan(0);
  expect([...verdicts].sort()).toEqual(["holds", "reached", "undecided", "unreached", "vacuous", "violated"]);
});

test("a disagreement is reported with only the lines that it needs, and their dependencies", () => {
  const text = ["const a = 1;", "const b = 2;", "run({", "  a,", "  b,", "});", "run(a);"].join("\n");
  const shows = (some: string): boolean =>
    some.includes("run({") && some.includes("  b,") && some.includes("});");
  expect(shortened(text, shows)).toBe("const b = 2;\nrun({\n  b,\n});");
});

test("threads agree on a spec whose m.ignore test is found to be false only after the first violation", {
  tags: "costly",
}, async () => {
  const text = writtenSpec(416_340_720);
  const options = { keepGoing: true, depthMax: 4 };
  expect(() => explore(modelOfText(text), options)).toThrow(
    "so sendOnce() cannot send the same message again",
  );
  await compareThreads(text, options.depthMax);
});
