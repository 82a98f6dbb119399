/** A spec learns the order of ids through a mutable collection, and uses it only late, when the audit samples. It must not pass. */
import { expect, test } from "vitest";
import { bundledText } from "../../support/engine.ts";

const POSITIONS = {
  "a helper that fills a native Map":
    "const table = new Map(); nodes.every((j) => number(table, j) >= 0); return table.get(i);",
  getOrInsert:
    "const table = new Map(); nodes.every((j) => table.getOrInsert(j, table.size) >= 0); return table.get(i);",
  "an iterator": "const free = [0, 1, 2].values(); return nodes.toMap(() => free.find(() => true)).get(i);",
  withMutations: "return List().withMutations((all) => nodes.every((j) => all.push(j).size > 0)).indexOf(i);",
};

/** The short audit reverses the ids, which leaves the middle one in its place. */
const specWith = (position: string): string => `import { defineSpec } from "dscheck";
import { List } from "immutable";
const number = (table, id) => (table.has(id) ? table : table.set(id, table.size)).get(id);
export default defineSpec({
  name: "late",
  model(m) {
    const nodes = m.scalarset("node", 3);
    const count = m.perNode("count", nodes, 0);
    const [started, broken] = [m.cell("started", false), m.cell("broken", false)];
    const positionOf = (i) => { ${position} };
    m.action("Start", { i: nodes }, (s, { i }) => !s.get(started) && s.set(started, true).set(count, i, 1));
    m.action("Work", { i: nodes }, (s, { i }) => {
      const n = s.get(count, i);
      return n > 0 && n < 1000 && s.set(count, i, n + 1).set(broken, n === 900 && positionOf(i) === 1);
    });
    m.invariant("NotBroken", (s) => !s.get(broken));
  },
});`;

test.each(Object.entries(POSITIONS))("an order from %s is refused", async (_, position) => {
  const spec = await bundledText(specWith(position));
  try {
    expect((await spec.search({ deadlock: false })).failure?.message).toContain("Work is not symmetric");
  } finally {
    spec.dispose();
  }
});
