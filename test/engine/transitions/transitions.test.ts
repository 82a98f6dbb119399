/** Under what the effects of actions are remembered. */
import { Record } from "immutable";
import { expect, test, vi } from "vitest";
import { headerOf, type SharedMemory } from "../../../src/engine/store/memory.ts";
import { ActionGroups } from "../../../src/engine/transitions/action-groups.ts";
import { EntryTable } from "../../../src/engine/transitions/entry-table.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, memoryFor, modelOf } from "../../support/engine.ts";

const form = vi.spyOn(ActionGroups.prototype, "form");

/** Counts the cached transitions of the last search that belong to its final groups. */
function entriesInUse(memory: SharedMemory): number {
  const tags = (form.mock.contexts.at(-1) as ActionGroups).all.map(({ tag }) => tag);
  const index = memory.effectIndex.subarray(0, headerOf(memory, "effects")[1]);
  return index.filter((entry) => entry !== 0 && tags.includes(memory.effects[entry]!)).length;
}

test("effects are cached under the fields that are read, if several parts are often new together", () => {
  const last = 149;
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const server = m.perNode("server", nodes, Record({ isOn: false, count: 0 })());
    m.action("Count", { i: nodes }, (s, { i }) =>
      s.get(server, i).count < last ? s.update(server, i, (me) => me.update("count", (n) => n + 1)) : null,
    );
    m.action("Toggle", { i: nodes, j: nodes }, (s, { i, j }) => {
      if (i === j || s.get(server, i).isOn !== s.get(server, j).isOn) return;
      const isOn = !s.get(server, i).isOn;
      return s
        .update(server, i, (me) => me.set("isOn", isOn))
        .update(server, j, (me) => me.set("isOn", isOn));
    });
  });
  const memory = memoryFor(model);
  const states = 2 * (last + 1) ** 2;
  expect(explore(model, { deadlock: false, audit: false }, memory)).toMatchObject({
    distinct: states,
    // Either node counts, but for its last number, and either order of the two toggles.
    generated: 1 + 2 * 2 * last * (last + 1) + 2 * states,
    depth: 2 * last + 1,
  });
  // One for each node and number, and few for both nodes, which have 22,500 pairs of numbers.
  expect(entriesInUse(memory)).toBeLessThan(1000);
});

test("effects are cached under the reads of one process, if it mostly reads its own variables", () => {
  const last = 44;
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 3);
    const server = m.perNode("server", nodes, Record({ isOff: false, count: 0 })());
    m.action("Count", { i: nodes }, (s, { i }) => {
      if (nodes.some((j) => j !== i && s.get(server, j).isOff) || s.get(server, i).count === last) return;
      return s.update(server, i, (me) => me.update("count", (n) => n + 1));
    });
  });
  const memory = memoryFor(model);
  expect(explore(model, { deadlock: false, audit: false }, memory)).toMatchObject({
    distinct: (last + 1) ** 3,
    generated: 1 + 3 * last * (last + 1) ** 2,
    depth: 3 * last,
  });
  // One for each node and number; for all nodes together there would be one for each state.
  expect(entriesInUse(memory)).toBeLessThan(1000);
});

interface Ask {
  readonly type: "Ask";
  readonly to: ModelValue<"node">;
}

test("an action that its own write disables is evaluated again when the written part differs", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 1);
    const isFree = m.perNode("isFree", nodes, false);
    const net = m.network<Ask>("net", nodes, { kind: "set" });
    const answers = m.cell("answers", 0);
    m.action("Rest", { i: nodes }, (s, { i }) => s.set(isFree, i, false));
    m.action("Begin", { i: nodes }, (s, { i }) => s.set(isFree, i, true));
    // Looks at what is on the way in some states, so that it is remembered under that, and else at one variable alone.
    m.action("Ask", { i: nodes }, (s, { i }) => {
      if (!s.get(isFree, i)) return s.mailbox(net, i).isEmpty() ? null : s.set(isFree, i, true);
      return s.sendOnce(net, { type: "Ask", to: i });
    });
    m.receive("Answer", net, "Ask", (s) => (s.get(answers) < 3 ? s.update(answers, (n) => n + 1) : null));
  });
  expectAgreement(model, 100);
});

test("an index of cached transitions that cannot grow keeps its size", () => {
  const memory = { ...memoryFor(modelOf((m) => void m.cell("a", 0))), effectIndex: new Int32Array(2 ** 14) };
  const table = new EntryTable(memory, 0, 1);
  table.reset();
  for (let n = 0; n < 0.45 * 2 ** 14; n++) table.add([1, 0, 0, 0, n], n, 2 ** 14 - 1, true);
  table.makeRoom([]);
  expect(table.slots).toBe(2 ** 14);
});
