/** Forms of a spec that are refused, because they can give a wrong verdict. Each refusal names a remedy. */

import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type BundledSpec, bundledText } from "../support/engine.ts";

const AMBIGUOUS = "compares two equal values by object identity";

/** The form in fixtures/refused.ts, and a part of the refusal. */
const REFUSED = [
  ["update-default", "use set(key, change(get(key, defaultValue)))"],
  ["identity", AMBIGUOUS],
  ["empty-list", AMBIGUOUS],
  ["many-comparisons", "compares equal values by object identity (such as ===) so often"],
  ["was-altered", "use same(before, after)"],
  ["record-types", "add a field that distinguishes the two types"],
  ["clock", "calls Date.now()"],
  // The lint cannot tell whether format() has effects. A call that reads the state by chance would also break the cache.
  ["sampled-print", "To print only sometimes, build the text before the condition"],
  ["literal", "write the literal as value({ ... })"],
  ["spread", "write me.merge({ ... })"],
  ["keys", "call toObject() or toArray() first"],
  ["for-in", "uses for...in on a collection"],
  ["value-of-record", "remove value()"],
  ["changed-record", "use its merge({ ... }) method instead"],
  ["discarded", "discards the result"],
] as const;

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundledText(readFileSync(new URL("fixtures/refused.ts", import.meta.url), "utf8"));
});
afterAll(() => spec.dispose());

test.each(["none", "sampled-text"])("the spec holds with the form %s", async (form) => {
  const { failure, violations } = await spec.search({ deadlock: false }, { form });
  expect([failure, violations]).toEqual([null, []]);
});

test.each(REFUSED)("%s is refused", async (form, refusal) => {
  expect((await spec.search({}, { form })).failure?.message).toContain(refusal);
});
