/** The edits of bench/paper-gate.js still fit the paper's Raft. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { applyPaperEdit, PAPER_EDITS } from "../../bench/gate/paper-edits.js";
import { ROOT, Scratch } from "../cli/binary.ts";

const RAFT = readFileSync(join(ROOT, "examples/paper/raft.ts"), "utf8");

test("each edit applies, and changes the spec", () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const specs = PAPER_EDITS.map((edit) => {
    const file = scratch.write("specs/raft.ts", RAFT);
    applyPaperEdit(edit, scratch.directory);
    return readFileSync(file, "utf8");
  });
  expect(PAPER_EDITS.filter((_, at) => specs[at] === RAFT)).toEqual(["plain"]);
});
