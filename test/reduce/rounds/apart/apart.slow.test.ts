/** The tests of numberings give the same results in the search, in a tester, and in a second worker. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { judged } from "../../../../src/report/conclusion.ts";
import { REDUCE } from "../../../../src/search/methods/reduce-control.ts";
import type { TestOptions } from "../../../support/engine.ts";
import { bundledText } from "../../../support/engine.ts";

const LEASE = readFileSync(new URL("../../../fixtures/last-won.ts", import.meta.url), "utf8");

/** Holds the first worker back until the second is ready, so that the second gets all cases of OnGrant. */
const TOP = `import { assert } from "dscheck";
import { workerData } from "node:worker_threads";
const { worker, options, control } = workerData.job;
function awaitTester() {
  const words = new Int32Array(control);
  while (options.workers > 1 && Atomics.wait(words, ${REDUCE.testerThread}, 0, 10) !== "not-equal");
}`;

/** `onGrant` is a statement at the start of that handler. */
async function searchWith(onGrant: string, options: TestOptions) {
  const text = LEASE.replace('"node", 4', '"node", 3').replace(
    "return me.term === term &&",
    `awaitTester(); ${onGrant}; $&`,
  );
  const spec = await bundledText(`${TOP}\n${text}`);
  const reduced = { method: "reduce", deadlock: false, ownTestsMax: 0 } as const;
  return spec.searchOnce({ ...reduced, ...options }, { terms: "any" }).finally(spec.dispose);
}

test.each([
  ["holds", ""],
  ["violated", 'assert(me.term !== term || me.role !== "candidate" || me.won === 0, "won twice")'],
])(
  "the verdict %s comes with the same sets and trace with two workers",
  { tags: "costly" },
  async (verdict, onGrant) => {
    const results = [];
    for (const workers of [1, 2]) {
      const found = await searchWith(onGrant, { workers });
      if ("objection" in found) throw new Error(JSON.stringify(found.objection));
      expect([judged(found).verdict, found.workers]).toEqual([verdict, workers]);
      results.push([
        found.reduce,
        found.violations.map(({ trace }) => trace.map((step) => ({ ...step, location: null }))),
      ]);
    }
    expect(results[1]).toEqual(results[0]);
  },
);

test.each([
  ["another result", "if (term === 5) return s"],
  ["a further read", "if (term === 5 && me.won > me.term) return s"],
  ["a read of the order of ids", "if (term === 5) for (const i of nodes) if (i === to) break"],
])("%s in one round makes the search run its own tests", async (_, onGrant) => {
  for (const workers of [1, 2])
    expect(await searchWith(onGrant, { workers })).toMatchObject({
      objection: { reason: "tester-disagrees" },
    });
});

test("there is no pass while a test is open", { tags: "costly" }, async () => {
  const found = await searchWith("while (worker > 0);", { workers: 2, secondsMax: 3 });
  if ("objection" in found) throw new Error(JSON.stringify(found.objection));
  expect(judged(found).verdict).toBe("stopped");
});
