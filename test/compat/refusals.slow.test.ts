/** Forms that a release accepted and that are refused now, because they can give a wrong verdict. Each refusal names a remedy. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { readFileSync } from "node:fs";
import { type BundledSpec, bundledText } from "../support/engine.ts";

const AMBIGUOUS = "compares two equal values by object identity";

/** The form in fixtures/refused.ts, the last release in which it holds, and a part of the refusal. */
const REFUSED = [
  ["update-default", "1ed564e", "use set(key, change(get(key, defaultValue)))"],
  ["identity", "dd74878", AMBIGUOUS],
  ["empty-list", "dd74878", AMBIGUOUS],
  ["many-comparisons", "dd74878", "compares equal values by object identity (such as ===) so often"],
  ["was-altered", "dd74878", "use same(before, after)"],
  ["record-types", "dd74878", "add a field that distinguishes the two types"],
  ["clock", "dd74878", "calls Date.now()"],
  // The lint cannot tell whether format() has effects. A call that reads the state by chance would also break the cache.
  ["sampled-print", "dd74878", "To print only sometimes, build the text before the condition"],
  ["literal", "dd74878", "write the literal as value({ ... })"],
  ["spread", "dd74878", "write me.merge({ ... })"],
  ["keys", "dd74878", "call toObject() or toArray() first"],
  ["for-in", "dd74878", "uses for...in on a collection"],
  ["value-of-record", "dd74878", "remove value()"],
  ["changed-record", "dd74878", "use its merge({ ... }) method instead"],
  ["discarded", "dd74878", "discards the result"],
] as const;

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundledText(readFileSync(new URL("fixtures/refused.ts", import.meta.url), "utf8"));
});
afterAll(() => spec.dispose());

test.each(["none", "sampled-text"])("the spec holds with the form %s", async (form) => {
  const { failure, violations } = await spec.search({}, { form });
  expect([failure, violations]).toEqual([null, []]);
});

test.each(REFUSED)("%s, which holds in %s, is refused", async (form, _, refusal) => {
  expect((await spec.search({}, { form })).failure?.message).toContain(refusal);
});
