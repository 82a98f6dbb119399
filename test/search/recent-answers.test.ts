import { expect, test } from "vitest";
import type { StateSpace } from "../../src/engine/state-space.ts";
import { RecentAnswers } from "../../src/search/bfs/recent-answers.ts";

test.each([0, 1, 2, 3])(
  "an answer is found for its own key alone, where word %d of the key differs",
  (at) => {
    const key = Int32Array.of(1, 1, 1, 1);
    const recent = new RecentAnswers({
      batch: { words: key.subarray(1) },
      table: { wordCount: 3 },
    } as StateSpace);
    const holds = (isConfirmed: boolean) =>
      recent.holds(Int32Array.of(key[0]!, 0, -1, 1, -1, 2, -1), 0, false, isConfirmed);
    holds(true);
    // There are many more keys than slots, so some have the slot of the confirmed one.
    const found = [];
    for (; key[at]! < 60_000; key[at]!++) if (holds(false)) found.push(key[at]);
    expect(found).toEqual([1]);
  },
);
