/** The views of a library's nodes, as values in a spec. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { type BundledSpec, bundledText } from "../../support/engine.ts";

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundledText(`import { assert, defineSpec, integer, same } from "dscheck";
const driver = () => {
  let ticks = 0;
  const tick = () => { ticks = Math.min(ticks + 1, 2); };
  return { inputs: { tick }, deliver() {}, view: () => ({ isDue: ticks === 2, log: [1] }), digest: () => String(ticks) };
};
const agrees = (a, b) => (a === b) === same(a, b) && a.log === b.log;
export default defineSpec({ name: "views", parameters: { form: integer({ default: 0, meaning: "form" }) }, model(m, p) {
  const peers = m.orderedIds("peer", 2), network = m.network("wire", peers, { kind: "bag" });
  const observe = (s, { before, after }) => { assert(agrees(before, after), "observed"); return s; };
  const { input, view } = m.implementation("library", peers, { driver, network, observe });
  m.action("Tick", { i: peers }, (s, { i }) => input(s, i, "tick"));
  m.stepProperty("Form", { i: peers }, [
    (s, t, { i }) => agrees(view(s, i), view(t, i)),
    (s, t, { i }) => peers.count((j) => view(s, i) === view(s, j)) === 1,
    (s, t, { i }) => !(view(t, i).log.length > 0),
  ][p.form]);
} });`);
});
afterAll(() => spec.dispose());

test("an unchanged view or field is one object before and after a step, even if the digest changes", async () => {
  const { failure, violations, states } = await spec.search({ deadlock: false }, { form: 0 });
  expect([failure, violations, states.distinct]).toEqual([null, [], 3 * 3]);
});

test("=== on the equal views of two nodes is refused", async () => {
  const { failure } = await spec.search({ deadlock: false }, { form: 1 });
  expect(failure?.message).toContain("compares two equal values by object identity");
});

test("length of an array, which has become a List, is an error", async () => {
  const { violations } = await spec.search({ deadlock: false }, { form: 2 });
  expect(violations).toMatchObject([
    { kind: "property-error", message: expect.stringContaining("reads length of an Immutable.js List") },
  ]);
});
