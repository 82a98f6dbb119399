/** The audit of `m.ignore` runs in every worker at once, including a worker that joined late and computed nothing. */
import { Worker } from "node:worker_threads";
import { expect, test } from "vitest";
import { Engine } from "../../../src/engine/engine.ts";
import { IgnoredAudit } from "../../../src/sanitizer/audit/ignored-audit.ts";
import { initialStates } from "../../../src/search/bfs/initial-states.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { DEFAULTS, memoryFor, modelOf } from "../../support/engine.ts";

function twoCells(m: Model): void {
  const x = m.cell("x", 0);
  m.cell("y", 0);
  m.action("Set", (s) => s.set(x, 1));
}

function engineOf(declare = twoCells): Engine {
  const model = modelOf(declare);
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

test("a worker that has seen no change of a receiver still tests the actions that read the network", () => {
  const engine = engineOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = [...nodes];
    const round = m.perNode("round", nodes, 1);
    const seen = m.cell("seen", false);
    const net = m.network<{ type: "Offer"; from: typeof from; to: typeof to }>("net", nodes, { kind: "bag" });
    m.ignore(net, round, () => true);
    m.action("Send", (s) => s.send(net, { type: "Offer", from, to }));
    m.action("Peek", (s) => !s.mailbox(net, to, from).isEmpty() && s.set(seen, true));
  });
  const { transitions } = engine;
  const errors: string[] = [];
  const audit = new IgnoredAudit(
    engine,
    ({ message }) => errors.push(message),
    () => false,
    false,
  );
  const [ids] = initialStates(engine);
  for (const instance of transitions.instances)
    audit.noteEvaluation(instance, -1, ids, transitions.observe(instance, -1, ids));
  expect(audit.finish()).toBe(true);
  expect(errors).toEqual([expect.stringContaining("Peek")]);
});
