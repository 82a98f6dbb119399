/** Forms that a release accepted and that are refused now, because they can give a wrong verdict. Each refusal names a remedy. */

import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type BundledSpec, bundledText } from "../support/engine.ts";

const AMBIGUOUS = "compares two equal values by object identity";

/** The form in fixtures/refused.ts, the last release in which it holds, and a part of the refusal. */
const REFUSED = [
  ["update-default", "0.1.0", "use set(key, change(get(key, defaultValue)))"],
  ["identity", "0.2.0", AMBIGUOUS],
  ["empty-list", "0.2.0", AMBIGUOUS],
  ["many-comparisons", "0.2.0", "compares equal values by object identity (such as ===) so often"],
  ["was-altered", "0.2.0", "use same(before, after)"],
  ["record-types", "0.2.0", "add a field that distinguishes the two types"],
  ["clock", "0.2.0", "calls Date.now()"],
  // The lint cannot tell whether format() has effects. A call that reads the state by chance would also break the cache.
  ["sampled-print", "0.2.0", "To print only sometimes, build the text before the condition"],
  ["literal", "0.2.0", "write the literal as value({ ... })"],
  ["spread", "0.2.0", "write me.merge({ ... })"],
  ["keys", "0.2.0", "call toObject() or toArray() first"],
  ["for-in", "0.2.0", "uses for...in on a collection"],
  ["value-of-record", "0.2.0", "remove value()"],
  ["changed-record", "0.2.0", "use its merge({ ... }) method instead"],
  ["discarded", "0.2.0", "discards the result"],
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
