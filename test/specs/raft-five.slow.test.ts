/** The default check of five servers, whose counts the README and docs/about/PERFORMANCE.md give. */
import { expect, test } from "vitest";
import { inSpecs } from "../../src/base/os/packaged.ts";
import { checked } from "../support/check.ts";

test("Raft holds with five servers", { tags: "costly", timeout: 400_000 }, async () => {
  expect(await checked(inSpecs("raft.ts"), { nodes: 5 })).toMatchObject({
    verdict: "holds-within",
    states: { generated: 5_455_540, distinct: 883_455, depth: 41 },
  });
});
