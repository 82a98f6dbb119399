/** Without side effects, the audit tries only the orders that an evaluation can see. The rotations miss most of these specs. */
import { expect, test } from "vitest";
import { bundledText } from "../support/engine.ts";

const ASYMMETRIC = /is not symmetric: it treats \w+ and \w+ differently/;

/** Five nodes take the tickets 1 to 4. `body` is an invariant of the last state, in which `of(i)` is the ticket of i. */
async function search(body: string, declared = "") {
  const spec = await bundledText(`import { defineSpec } from "dscheck";
import { List } from "immutable";
export default defineSpec({ name: "test", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 5);
  const ticket = m.cell("ticket", nodes.toMap(() => 0));
  m.action("Take", { i: nodes }, (s, { i }) => {
    const next = s.get(ticket).count((number) => number > 0) + 1;
    return next <= 4 && s.get(ticket).get(i) === 0 && s.set(ticket, s.get(ticket).set(i, next));
  });
  ${declared}
  m.invariant("Other", (s) => {
    const all = s.get(ticket);
    if (!all.includes(4)) return true;
    const of = (i) => all.get(i);
    const fold = (...numbers) => nodes.filter((i) => numbers.includes(of(i))).reduce((text, i) => text + of(i), "");
    ${body}
  });
} });`);
  return spec.search({ deadlock: false, crossCheck: false }).finally(() => spec.dispose());
}

test("a symmetric fold passes", async () => {
  const { failure, violations } = await search(
    "return fold(1, 2, 3).length === 3 && all.keySeq().toSet().size === 5;",
  );
  expect(failure).toBeNull();
  expect(violations).toEqual([]);
});

test.each([
  ["one fold", 'return fold(1, 2, 3, 4) !== "3142";'],
  ["several folds", 'return fold(1, 3) + fold(1, 4) + fold(2, 4) !== "311442";'],
  ["a fold behind one order", 'return fold(1, 3) !== "31" || fold(0, 1, 2, 3, 4) !== "31402";'],
  ["a fold behind the other order", 'return fold(1, 3) !== "13" || fold(0, 1, 2, 3, 4) !== "14032";'],
  ["a fold and another read", 'return fold(1, 2) !== "" && nodes.map(of).join("") !== "31402";'],
  ["a Set of keys", 'return all.keySeq().toSet().toList().map(of).join("") !== "31402";'],
  [
    "a second use of the keys",
    'const keys = all.keySeq(); return keys.toSet().size === 5 && keys.map(of).join("") !== "31402";',
  ],
])("an order that %s reveals is refused", async (_, body) => {
  expect((await search(body)).failure?.message).toMatch(ASYMMETRIC);
});

test.each([
  ["an assignment", "let seen = []; nodes.map((i) => (seen = [...seen, of(i)]));"],
  [
    "a default value",
    "let seen = []; const see = (i, _ = (seen = [...seen, of(i)])) => i; nodes.map((i) => see(i));",
  ],
  [
    "an array parameter",
    "const seen = []; const see = (list, i) => list.push(of(i)); nodes.map((i) => see(seen, i));",
  ],
  [
    "a Set parameter",
    "const seen = new Set(); const see = (set, i) => set.add(of(i)); nodes.map((i) => see(seen, i));",
  ],
  ["a borrowed method", "const seen = []; nodes.map((i) => seen.push.call(seen, of(i)));"],
  [
    "withMutations",
    "const seen = List().withMutations((list) => nodes.map((i) => list.set(list.size, of(i))));",
  ],
])("an order that %s reveals beside a fold is refused", async (_, leak) => {
  const body = `${leak} return fold(1, 2) !== "" && [...seen].join("") !== "31402";`;
  expect((await search(body)).failure?.message).toMatch(ASYMMETRIC);
});

test("an order that was recorded while the model was declared is refused", async () => {
  const declared = "const order = []; nodes.map((i) => order.push(i));";
  const body = 'return fold(1, 2) !== "" && order.map(of).join("") !== "31402";';
  expect((await search(body, declared)).failure?.message).toMatch(ASYMMETRIC);
});

test("an effect that changes one result, and only under a renaming, is refused", async () => {
  const declared = "let calls = 0; const isLater = () => calls++ > 0;";
  const body = 'return fold(1, 2, 3, 4) !== "3142" || isLater();';
  expect((await search(body, declared)).failure?.message).toMatch(/Other gave different/);
});

test("an effect that an early stop hides is refused", async () => {
  const body = `let isFirst = false;
    const mark = () => (isFirst = true);
    return nodes.some((i) => of(i) !== 2 || mark()) && !isFirst;`;
  expect((await search(body)).failure?.message).toMatch(ASYMMETRIC);
});
