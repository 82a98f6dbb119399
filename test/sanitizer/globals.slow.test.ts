/** The built-ins of Node.js in real searches: the refused ones, and those that could hide a mistake. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type BundledSpec, bundledText } from "../support/engine.ts";
import { CLASSIFIED, namesIn } from "./fixtures/globals.ts";

/** Returns a search of a spec whose action marks a node `i` if one of these guards holds. All guards share one bundle. */
function withGuards(guards: readonly string[], before = "") {
  let spec: BundledSpec;
  beforeAll(async () => {
    spec = await bundledText(`import nodeCrypto from "node:crypto";
import { defineSpec, integer } from "dscheck";
import { List, Set as ImmutableSet } from "immutable";
${before}
export default defineSpec({ name: "test", parameters: { guard: integer({ default: 0, min: 0, meaning: "guard" }) }, model(m, p) {
  const nodes = m.scalarset("node", 3);
  const marked = m.perNode("marked", nodes, false);
  m.action("Mark", { i: nodes }, (s, { i }) => {
    ${guards.map((guard, at) => `if (p.guard === ${at} && !(${guard})) return;`).join("\n")}
    return s.set(marked, i, true);
  });
} });`);
  });
  afterAll(() => spec.dispose());
  return (guard: string) => spec.search({ deadlock: false }, { guard: guards.indexOf(guard) });
}

describe("a clock or a random source", () => {
  const refused = Object.entries(CLASSIFIED).flatMap(([object, kinds]) =>
    namesIn(kinds.refused).map((name) => `${object}.${name}()`),
  );
  const printed = [
    "(console.assert(true, Temporal.Now.plainTimeISO('UTC').toString(), process.memoryUsage.rss()), true)",
    "(console.assert(true, Temporal.Now.instant().since(start).total('seconds'), process.threadCpuUsage().user), true)",
  ];
  const search = withGuards([...refused, ...printed], "const start = Temporal.Now.instant();");

  test.each(refused)("%s is refused in an action", async (call) => {
    expect((await search(call)).failure?.message).toContain(`calls ${call.replace("nodeC", "c")}`);
  });

  test.each(printed)("may be printed: %s", async (guard) => {
    expect(await search(guard)).toMatchObject({ failure: null, violations: [], states: { distinct: 4 } });
  });
});

describe("the order of ids", () => {
  const firsts = [
    ...["nodes", "nodes.toSet()"].flatMap((ids) => [
      `Iterator.from(${ids}).take(1).toArray()[0]`,
      `Iterator.concat(${ids}).find(() => true)`,
      `[0].values().flatMap(() => ${ids}).next().value`,
      `Map.groupBy(${ids}, () => 0).get(0)[0]`,
      `Object.groupBy(${ids}, () => 0)[0][0]`,
      `[...new Set().union(${ids})][0]`,
      `[...new Set().symmetricDifference(${ids})][0]`,
    ]),
    "[...new Set(nodes).intersection(nodes)][0]",
    "[...new Set(nodes).difference(new Set())][0]",
    "nodes.values().drop(1).reduce((first) => first)",
  ].map((first) => `${first} === i`);
  const search = withGuards(firsts);

  test.each(firsts)("is refused in %s", async (guard) => {
    expect((await search(guard)).failure?.message).toContain("Mark is not symmetric");
  });
});

describe("a native Set", () => {
  const truths = [
    "new Set(nodes).isSupersetOf(nodes.others(i)) && new Set([i]).union(nodes).size === 3",
    "[...new Set([1, 2, 3]).intersection(new Set([3, 1]))].join() === '3,1'",
    "new Set([1]).union({ size: 0, has: () => false, keys: () => ({ next: () => ({ done: true }) }) }).size === 1",
    "new Set([1]).isDisjointFrom(new Set([2])) === true",
  ];
  const mistakes = [
    ["new Set([5]).isSupersetOf([5])", "size"],
    ["new Set([5]).isSubsetOf(List([5]))", "call toSet() on the List"],
  ];
  const search = withGuards(
    [...truths, ...mistakes.map(([guard]) => guard)],
    "Set.prototype.isDisjointFrom = () => 'polyfill'; Map.groupBy = () => 'polyfill';",
  );

  test.each(truths)("gives true for %s", async (guard) => {
    expect(await search(guard)).toMatchObject({ failure: null, violations: [], states: { distinct: 4 } });
  });

  test.each(mistakes)("throws in %s", async (guard, message) => {
    expect(JSON.stringify((await search(guard)).violations)).toContain(message);
  });
});

describe("data outside the state", () => {
  const changes = [
    ["table.getOrInsert(1, true)", "table"],
    ["weak.getOrInsertComputed(nodes, () => true)", "weak"],
    ["bytes.setFromHex('01')", "bytes"],
    ["Atomics.sub(bytes, 0, 1) >= 0", "bytes"],
    ["(view.setFloat16(0, 1), true)", "view"],
    ["(sessionStorage.setItem('seen', 'yes'), true)", "sessionStorage"],
    ["(stack.defer(() => {}), true)", "stack"],
    ["evens.every((n) => n < 9)", "evens"],
    ["small.every((n) => n < 9)", "small"],
    ["[...cursor].length >= 0", "cursor"],
    ["[...{ members }.members].length >= 0", "members"],
  ];
  const harmless = "names.length + own.values().length + ring.next(1) > 0 && new Map().getOrInsert(i, true)";
  const search = withGuards(
    [...changes.map(([guard]) => guard), harmless],
    `const table = new Map(), weak = new WeakMap(), bytes = new Uint8Array(2), view = new DataView(bytes.buffer);
    const stack = new DisposableStack(), evens = [1, 2].values().map((n) => 2 * n), members = ImmutableSet([1]).values();
    const own = { values: () => [1] }, names = own.values(), small = evens.filter((n) => n < 3);
    const inner = [1].values(), next = inner.next.bind(inner);
    const cursor = { values: () => ({ next, [Symbol.iterator]() { return this; } }) }.values();
    const ring = { next: (n) => (n + 1) % 3, [Symbol.iterator]: () => [0, 1, 2].values() };`,
  );

  test.each(changes)("is reported for %s", async (guard, name) => {
    expect((await search(guard)).specWarnings).toMatchObject([{ kind: "outside", name }]);
  });

  test("is not reported for an array from a method named values, a pure method named next, or a local Map", async () => {
    expect(await search(harmless)).toMatchObject({
      failure: null,
      specWarnings: [],
      states: { distinct: 4 },
    });
  });
});
