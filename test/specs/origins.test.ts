/** Each row of the manifest says where its numbers come from. */
import { expect, test } from "vitest";
import manifest from "../../specs/manifest.ts";
import { isCompared } from "../support/reference-rows.ts";

test("every row has an origin", () => {
  expect(manifest.filter(({ origin }) => origin === undefined)).toEqual([]);
});

test("a row that the nightly test compares names more evidence than dscheck itself", () => {
  // The length of a lasso is not compared.
  const counted = manifest.filter(({ counts }) => counts?.traceLength === undefined);
  expect(counted.filter((row) => row.origin === "recorded" && isCompared(row))).toEqual([]);
});

test("no row claims the reference search unless the nightly test compares it", () => {
  expect(manifest.filter((row) => row.origin === "reference" && !isCompared(row))).toEqual([]);
});
