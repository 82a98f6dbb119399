/** The workers of the search by paths end together. */
import { expect, test } from "vitest";
import { workOnCases } from "../../../src/reduce/paths/cases/team.ts";
import type { Worklist } from "../../../src/reduce/paths/cases/worklist.ts";
import { PathsStopped } from "../../../src/reduce/paths/obstacles.ts";
import { CaseBoard, caseBoard } from "../../../src/search/methods/case-board.ts";

test("a worker that misses the request to stop does not wait for the case of one that has stopped", () => {
  const board = new CaseBoard(caseBoard(2 ** 20));
  const worklist = { ending: null, solved: [], jobAt: (index: number) => (index === 0 ? { index } : null) };
  let lookCount = 0;
  const team = {
    worklist: worklist as unknown as Worklist,
    board,
    solve(): never {
      throw new PathsStopped();
    },
    mustStop: () => ++lookCount > 10,
    onProgress() {},
  };
  workOnCases(team);
  workOnCases(team);
  expect(lookCount).toBe(2);
});
