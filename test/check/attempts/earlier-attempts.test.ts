import { expect, test } from "vitest";
import { withEarlierAttempts } from "../../../src/check/attempts/earlier-attempts.ts";
import type { SearchHooks } from "../../../src/search/options.ts";
import type { Progress } from "../../../src/search/result.ts";

const START: Progress = {
  depth: 0,
  levels: [],
  generated: 0,
  distinct: 0,
  queued: 0,
  seconds: 0,
  memoryBytes: 0,
  growing: "",
};

test("the progress keeps the last count of each attempt that has reported one", async () => {
  const seen: Progress[] = [];
  const bundle = { rewrite: (text: string) => text.replace("bundle.js", "spec.ts") };
  const hooks = withEarlierAttempts<SearchHooks>(
    { onProgress: (one) => seen.push(one) },
    Promise.resolve(bundle),
  );
  await hooks.onNextAttempt!("before any progress");
  hooks.onProgress!({ ...START, countsSets: true, distinct: 5000, queued: 4000, seconds: 3 });
  await hooks.onNextAttempt!("bundle.js:7 reads two nodes");
  hooks.onProgress!({ ...START, countsSets: true, countsCases: true, distinct: 50, queued: 20, seconds: 9 });
  await hooks.onNextAttempt!("its turn is over");
  hooks.onProgress!(START);
  expect(seen[0].earlier).toBeUndefined();
  expect(seen[2].earlier).toEqual([
    { count: 5000, unit: "set", seconds: 3, because: "spec.ts:7 reads two nodes" },
    { count: 30, unit: "case", seconds: 9, because: "its turn is over" },
  ]);
});
