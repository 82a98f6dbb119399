/** The audit of `m.ignore` runs in every worker at once, including a worker that joined late and computed nothing. */
import { Worker } from "node:worker_threads";
import { expect, test } from "vitest";
import { Engine } from "../../../src/engine/engine.ts";
import { DEFAULTS, memoryFor, modelOf } from "../../support/engine.ts";

function engineOf(): Engine {
  const model = modelOf((m) => {
    const x = m.cell("x", 0);
    m.cell("y", 0);
    m.action("Set", (s) => s.set(x, 1));
  });
  const engine = new Engine(model, memoryFor(model), { ...DEFAULTS, symmetry: true }, 0);
  engine.begin(1024);
  engine.refresh();
  return engine;
}

test("a change comes with a whole state, even before the worker has computed a transition", () => {
  const { parts, transitions, model } = engineOf();
  const states: number[][] = [];
  transitions.onChange = (_slot, _before, _after, ids) => states.push([...ids]);
  transitions.operate(parts.operations.intern(0, "assign", 1), 0, parts.intern(0, 0));
  expect(states.map(({ length }) => length)).toEqual([model.slotCount]);
});

test("a loop over all ids waits for a part that another worker is still storing", async () => {
  const { parts, memory } = engineOf();
  const row = parts.rowOf(0, parts.intern(0, 7));
  const id = Atomics.add(memory.partCounts, 0, 1);
  const other = new Worker(
    `const { arena, at, row } = require("node:worker_threads").workerData;
    setTimeout(() => Atomics.store(arena, at, row), 100);`,
    { eval: true, workerData: { arena: memory.arena, at: memory.partChunks[0]! + id, row } },
  );
  await new Promise((resolve) => other.once("online", resolve));
  expect(parts.storedCount(0)).toBe(id + 1);
  expect(parts.rowOf(0, id)).toBe(row);
  await other.terminate();
});
