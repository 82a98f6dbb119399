/** A search that stops inside a level continues with another number of workers, and loses no queued state or property. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { StoredSearch } from "../../../src/search/checkpoint/checkpoint.ts";
import { bundledText } from "../../support/engine.ts";

const WIDTH = 4000;
const VIOLATED_AT = [0, 999, 2001, 3999];

/**
 * Three levels have WIDTH states each. Each state of the first level needs its own evaluation of an action, and each state
 * of the last level its own of the invariants. So a worker that is no evaluator queues first states, then properties.
 */
const SPEC = `
import { defineSpec } from "dscheck";

export default defineSpec({
  name: "columns",
  parameters: {},
  model(m) {
    const column = m.cell("column", 0);
    const row = m.cell("row", 0);
    m.initial((s) => Array.from({ length: ${WIDTH} }, (_, value) => s.set(column, value)));
    m.action("First", (s) => s.get(row) === 0 && s.get(column) >= 0 && s.set(row, 1));
    m.action("Second", (s) => s.get(row) === 1 && s.set(row, 2));
    for (const bad of [${VIOLATED_AT}])
      m.invariant("Not" + bad, (s) => s.get(row) < 2 || s.get(column) !== bad);
  },
});`;

function storedIn(directory: string): StoredSearch {
  return JSON.parse(readFileSync(join(directory, "checkpoint.json"), "utf8")).search;
}

test("a search that stops twice inside a level continues with other numbers of workers", async () => {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-workers-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const spec = await bundledText(SPEC);
  onTestFinished(() => spec.dispose());
  const search = (workers: number, statesMax: number | null, resume: boolean) => {
    const checkpoint = { directory, everySeconds: 1000, resume, isDisk: false };
    const checks = { deadlock: false, keepGoing: true, audit: false, crossCheck: false };
    return spec.search({ ...checks, workers, statesMax, checkpoint });
  };

  await search(2, 1.25 * WIDTH, false);
  expect(storedIn(directory).isAtStart).toBe(false);
  await search(3, 2.5 * WIDTH, true);
  expect(storedIn(directory).isAtStart).toBe(false);
  const { levels, states, violations } = await search(2, null, true);

  expect(levels).toEqual([WIDTH, WIDTH, WIDTH]);
  expect(states).toMatchObject({ distinct: 3 * WIDTH, generated: 3 * WIDTH, queued: 0 });
  const stepsByName = violations.map(({ property, trace }) => [property, trace.length - 1]);
  expect(Object.fromEntries(stepsByName)).toEqual(
    Object.fromEntries(VIOLATED_AT.map((bad) => [`Not${bad}`, 2])),
  );
});
