/** The workers of the search by paths end together. */
import { expect, onTestFinished, test, vi } from "vitest";
import { STOP } from "../../../src/engine/stop.ts";
import { CONTROL } from "../../../src/engine/store/memory.ts";
import { workOnCases } from "../../../src/reduce/paths/cases/team.ts";
import type { Worklist } from "../../../src/reduce/paths/cases/worklist.ts";
import { PathsStopped } from "../../../src/reduce/paths/obstacles.ts";
import { CaseBoard, caseBoard } from "../../../src/search/methods/case-board.ts";
import { modelOf } from "../../support/engine.ts";
import { byPaths } from "./by-paths.ts";
import { SITUATIONS } from "./situations/all.ts";

const passingModel = () => modelOf(SITUATIONS["a lock in a cell is taken in one step"].declare);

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

test("if a limit stops the first worker in its set-up, it closes the board before it clears the request", () => {
  const boards: CaseBoard[] = [];
  const result = byPaths(passingModel(), {}, undefined, ({ memory, board }) => {
    memory.control[CONTROL.interrupt] = STOP.seconds;
    boards.push(new CaseBoard(board));
  });
  expect(result).toMatchObject({ stop: STOP.seconds });
  expect(boards.map(({ isClosed }) => isClosed)).toEqual([true]);
});

test("a limit that comes with the last result prevents a pass, because another worker may have missed that result", () => {
  expect(byPaths(passingModel())).toMatchObject({ stop: STOP.none, violations: [] });
  const closing = vi.spyOn(CaseBoard.prototype, "close");
  onTestFinished(() => closing.mockRestore());
  const result = byPaths(passingModel(), {}, undefined, ({ memory }) => {
    closing.mockImplementationOnce(() => {
      memory.control[CONTROL.interrupt] = STOP.seconds;
    });
  });
  expect(result).toMatchObject({ stop: STOP.seconds, paths: { waiting: 0 } });
});
