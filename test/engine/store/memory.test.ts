import { existsSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { CONTROL, CONTROL_WORDS, STATS } from "../../../src/engine/store/memory.ts";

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
