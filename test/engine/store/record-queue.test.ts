import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RecordQueue } from "../../../src/engine/store/record-queue.ts";

const CAPACITY = 4;
const LENGTH = 3;

/** A queue whose counters have already reached `count`. */
function queueAfter(count: number): RecordQueue {
  const words = new Int32Array(RecordQueue.words(CAPACITY, LENGTH));
  return new RecordQueue(words.fill(count), LENGTH);
}

const put = fc.int32Array({ minLength: LENGTH, maxLength: LENGTH });

test.each([0, 2 ** 31 - 3, -2])(
  "behaves like a bounded list, with counters that start at %d",
  async (count) => {
    await fc.assert(
      fc.property(fc.array(fc.option(put, { freq: 3 }), { maxLength: 60, size: "max" }), (calls) => {
        const queue = queueAfter(count);
        const list: Int32Array[] = [];
        for (const record of calls) {
          if (record === null) {
            const taken = new Int32Array(LENGTH);
            expect(queue.take(taken) ? taken : undefined).toEqual(list.shift());
          } else {
            const fits = list.length < CAPACITY;
            expect(queue.put(record)).toBe(fits);
            if (fits) list.push(record);
          }
          expect([queue.size, queue.isFull]).toEqual([list.length, list.length === CAPACITY]);
        }
      }),
      { seed: 1, numRuns: 50 },
    );
  },
);
