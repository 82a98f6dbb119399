/** Each row of the manifest says where its numbers come from. */
import { expect, test } from "vitest";
import manifest from "../../specs/manifest.ts";
import { isCompared } from "../support/reference-rows.ts";

test("every row has an origin", () => {
  expect(manifest.filter(({ origin }) => origin === undefined)).toEqual([]);
});

test("no row claims the reference search unless the nightly test compares it", () => {
  expect(manifest.filter((row) => row.origin === "reference" && !isCompared(row))).toEqual([]);
});
