/** The gate of `dscheck init` passes correct changes, and catches mistakes. bench/gate.js has the whole table. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withEdits } from "../../bench/gate/edits.js";
import { ROWS } from "../../bench/gate/rows.js";
import { ROOT, runModule } from "../cli/binary.ts";
import { skipPacking } from "../support/no-packing.ts";

skipPacking();

test("every change still fits its spec", () => {
  for (const row of ROWS.filter(({ edits }) => edits.length > 0)) {
    const text = readFileSync(join(ROOT, `specs/plain/${row.protocol}.ts`), "utf8");
    expect(withEdits(text, row), row.name).not.toBe(text);
  }
});

test.each([
  ["raft-reject", "1", "correct | pass"],
  ["raft-commit-announced-once", "1,4", "mistake | check 4: violated"],
  ["raft-figure-8", "6", "mistake | check 6: violated"],
  ["raft-change-survives-truncation", "6", "mistake | check 6: violated"],
  ["raft-hint-of-last-term", "8", "mistake | check 8: violated"],
  ["raft-unchanged", "9", "correct | pass |"],
  ["zab-observer-keeps-dead-leader", "4", "mistake | check 4: violated"],
  ["zab-no-rejoin", "3", "mistake | check 3: violated"],
  ["zab-established-on-one-ack", "5", "mistake | check 5: violated"],
  ["zab-accepts-old-epoch", "6", "mistake | check 6: violated"],
])("%s with the checks %s: %s", { tags: "costly", timeout: 300_000 }, (name, checks, cells) => {
  const words = ["--only", `^${name}$`, "--checks", checks, "--workers", "1"];
  const { code, stdout } = runModule("bench/gate.js", words);
  expect(stdout).toContain(`| ${name} | ${cells}`);
  expect(code).toBe(0);
});
