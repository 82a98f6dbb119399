/** The edits of bench/paths/variants.js still fit the Rafts of examples/paper. */
import { afterAll, expect, test } from "vitest";
import { RAFT_RS, VARIANTS, writeVariant } from "../../bench/paths/variants.js";
import { Scratch } from "../cli/binary.ts";
import { checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test.for([...VARIANTS, RAFT_RS])("the edits of $name give a spec that runs", async (variant) => {
  const file = writeVariant(variant, scratch.directory);
  const report = await checked(file, { maxStates: 100, audit: false });
  expect(report).toMatchObject({ verdict: "stopped", error: null });
});
