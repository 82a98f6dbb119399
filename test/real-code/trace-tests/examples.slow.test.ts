/** Runs the tests that the examples offer to users. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { ROOT } from "../../cli/binary.ts";
import { BACKUP, built } from "./specs.ts";
import "../../../examples/backup/primary.test.ts";
import "../../../examples/paper/code/server.test.ts";

// Worker threads need the built package.
vi.mock("dscheck", async () => (await import("./specs.ts")).built);

test("the manual shows the whole test of the primary, and its message for a wrong primary", async () => {
  const read = (file: string) => readFileSync(join(ROOT, file), "utf8");
  const page = read("docs/real-code/TESTS.md");
  const example = read("examples/backup/primary.test.ts");
  expect(page).toContain(example);
  expect(example.trimEnd().split("\n").length).toBeLessThanOrEqual(20);
  const hasty = built.assertFollows(BACKUP, {
    start: () => ({ acked: 0, confirmed: 0 }),
    step(primary, { action, received: [message] }) {
      if (action === "HandleAck") primary.acked = Math.max(primary.acked, Number(message.number));
      if (action === "Confirm" && primary.acked > primary.confirmed) primary.confirmed++;
    },
    read: ({ confirmed }) => ({ confirmed: { p1: confirmed } }),
    tryDisabled: ["Confirm"],
  });
  await expect(hasty).rejects.toHaveProperty("message", /```text\n(.*?)\n```/s.exec(page)![1]);
});
