/** One worker applies a view and decides liveness, whichever workers found the states. */
import { createRequire } from "node:module";
import { afterAll, expect, test } from "vitest";
import { resultOfAttempt } from "../../src/search/attempt/outcome.ts";
import { Scratch } from "../cli/binary.ts";
import { DEFAULTS } from "../support/engine.ts";
import { filesOf } from "./temporal/cases.ts";

// Threads import the built package.
const require = createRequire(import.meta.url);
const { searchInThreads: search } =
  require("../../dist/search/search.js") as typeof import("../../src/search/search.ts");
const { bundleTla } =
  require("../../dist/check/load/tla-bundle.js") as typeof import("../../src/check/load/tla-bundle.ts");

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("counts and traces are the same with one worker and with three", async () => {
  const files = filesOf({
    text: `CONSTANT N
VARIABLES n, last
Up(p) == n' = [n EXCEPT ![p] = (@ + 1) % 4] /\\ last' = p
Spec == n = [p \\in 1..N |-> 0] /\\ last \\in 1..2 /\\ [][\\E p \\in 1..N : Up(p)]_<<n, last>>
V == n
I == \\E p \\in 1..N : n[p] < 2
P == n[1] + n[2] = 5 ~> n[3] = 1`,
    config: "SPECIFICATION Spec VIEW V INVARIANT I PROPERTY P",
  });
  const [, path] = Object.entries(files).map(([name, text]) => scratch.write(name, text));
  using bundled = bundleTla(path!, {});
  const { url } = bundled;
  const resultWith = async (workers: number) => {
    const outcome = await search(
      { moduleUrl: url, parameters: { N: 6 } },
      { ...DEFAULTS, workers, keepGoing: true },
      {},
    );
    const { states, violations } = resultOfAttempt(outcome);
    return { states, violations };
  };
  const [alone, together] = [await resultWith(1), await resultWith(3)];
  expect(alone).toMatchObject({
    states: { distinct: 4 ** 6, generated: 2 + 6 * 4 ** 6 },
    violations: [{ property: "I" }, { property: "P" }],
  });
  expect(together).toEqual(alone);
});
