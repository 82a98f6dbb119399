import { existsSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import {
  CONTROL,
  CONTROL_WORDS,
  type MemoryBuffers,
  memoryOf,
  STATS,
} from "../../../src/engine/store/memory.ts";

const SEARCH = new URL("../../../src/search/", import.meta.url);

test("each count of a worker means one thing", () => {
  const places = Object.values(STATS);
  expect(new Set(places).size).toBe(places.length);
});

test("no two control words overlap, over the engine and all folders of the search", async () => {
  const files = readdirSync(SEARCH)
    .map((folder) => new URL(`${folder}/control.ts`, SEARCH))
    .filter((file) => existsSync(file));
  expect(files.length).toBeGreaterThanOrEqual(6);
  const modules: Record<string, Record<string, number>>[] = await Promise.all(
    files.map(({ href }) => import(href)),
  );
  const places = [CONTROL, ...modules.flatMap((exported) => Object.values(exported))].flatMap((words) =>
    Object.values(words),
  );
  expect(new Set(places).size).toBe(places.length);
  expect(Math.max(...places)).toBeLessThan(CONTROL_WORDS);
});

test("optimized code compares the length of a region of 8 GiB correctly", () => {
  const arenaOf = (bytes: number) => memoryOf({ arena: new SharedArrayBuffer(bytes) } as MemoryBuffers);
  const isFull = new Function("memory", "top", "return top > memory.arena.length");
  const small = arenaOf(2 ** 20);
  for (let n = 0; n < 2000; n++) isFull(small, n);
  // The compiler runs in the background.
  Atomics.wait(small.arena, 0, 0, 50);
  expect([isFull(small, 1), isFull(small, 1), isFull(arenaOf(2 ** 33), 1)]).toEqual([false, false, false]);
});
