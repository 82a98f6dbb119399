/** The address names a counterexample and a step; what makes no sense in it is the end of the first. */
import { expect, test } from "vitest";
import { addressIn, addressOf, targetOf } from "../../src/viewer/app/link.ts";
import { parseLink } from "../../src/viewer/explore/api.ts";
import { SUBJECT } from "./by-hand.ts";

test("counterexamples count from 1, steps from 0", () => {
  expect(addressOf({ trace: 0, step: 12 })).toBe("#v=1&s=12");
  expect(targetOf("#v=1&s=12")).toEqual({ trace: 0, step: 12 });
});

test("a generated address leads back to its position", () => {
  for (const target of [
    { trace: 0, step: 0 },
    { trace: 7, step: 1999 },
  ])
    expect(targetOf(addressOf(target))).toEqual(target);
});

test("a link without a position opens the failure of the first counterexample", () => {
  for (const address of ["", "#", "#v=&s=", "#v=x&s=-", "#v=0&s=1e3", "#s=99999999999999"])
    expect(targetOf(address)).toEqual({ trace: 0, step: Number.POSITIVE_INFINITY });
});

test("the address of a step of a live page has the path, and the step unless it is the last one", () => {
  const live = { subject: SUBJECT, traces: [], pathLink: "0.2.1-5f3a9c01" };
  expect([0, 2].map((step) => addressIn(live, { trace: 0, step }))).toEqual([
    "#0.2.1-5f3a9c01@0",
    "#0.2.1-5f3a9c01",
  ]);
  expect(parseLink("0.2.1-5f3a9c01@0")).toEqual({ path: [0, 2, 1], digest: "5f3a9c01", step: 0 });
});
