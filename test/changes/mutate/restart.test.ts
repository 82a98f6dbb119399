/** The searches of `mutate` restart where a check would. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../../cli/binary.ts";
import { DEFAULTS } from "../../support/engine.ts";

// The search runs in a thread, which imports the built package.
const require = createRequire(import.meta.url);
const { mutantSearch } =
  require("../../../dist/changes/mutate/mutant-search.js") as typeof import("../../../src/changes/mutate/mutant-search.ts");
const { bundle, bundleData } =
  require("../../../dist/check/load/bundle.js") as typeof import("../../../src/check/load/bundle.ts");

test("an error in a state that only a wrong drop from a queue reaches does not count", async () => {
  const file = join(ROOT, "test/fixtures/learned-ignore.ts");
  using bundled = await bundle(file);
  const parameters = { form: "fails after a wrong drop", learn: true };
  await using thread = mutantSearch({
    file,
    bundle: bundleData(bundled),
    parameters,
    options: DEFAULTS,
    mutantCount: 0,
  });
  // The initial state, the state after sending, and one after each of the three deliveries.
  const expected = { error: null, isComplete: true, states: { distinct: 5 } };
  expect(await thread.search(null, false, null)).toMatchObject(expected);
});
