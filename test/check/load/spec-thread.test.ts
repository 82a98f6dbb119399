/** How a thread that runs spec code ends. */
import { createRequire } from "node:module";
import { expect, test } from "vitest";

const { SpecThread } = createRequire(import.meta.url)(
  "../../../dist/check/load/spec-thread.js",
) as typeof import("../../../src/check/load/spec-thread.ts");

test("callOnce answers, and then ends the thread", async () => {
  const thread = new SpecThread<typeof import("node:path")>(new URL("node:path"));
  expect(await thread.callOnce("basename", "a/b")).toBe("b");
  await expect(thread.call("basename", "a/b")).rejects.toThrow("the spec's thread has ended");
});
