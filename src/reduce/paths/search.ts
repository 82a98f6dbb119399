/** One worker's part of the search by paths: its solver, and its copy of the worklist. */
import type { PathCounts } from "../../engine/objections/paths.ts";
import type { WorkerContext } from "../../search/context.ts";
import type { CaseBoard } from "../../search/methods/case-board.ts";
import { STATE_SLOTS } from "../sets/box-space.ts";
import type { SolvedCase } from "./cases/case.ts";
import { CaseSolver } from "./cases/case-solver.ts";
import { workOnCases } from "./cases/team.ts";
import { Worklist } from "./cases/worklist.ts";

export class PathsSearch {
  readonly solver: CaseSolver;
  readonly worklist: Worklist;
  readonly #board: CaseBoard;
  readonly #mustStop: () => boolean;

  /** Runs the first walks, and takes over the results of the plan's earlier turns. */
  constructor(context: WorkerContext, board: CaseBoard, mustStop: () => boolean) {
    const { engine, options } = context;
    const { paths } = options.plan;
    engine.begin(STATE_SLOTS);
    engine.refresh();
    this.#board = board;
    this.#mustStop = mustStop;
    this.solver = new CaseSolver(context, board.passed, mustStop);
    const { subject, shown } = this.solver;
    this.worklist = new Worklist({
      startCount: subject.starts.length,
      precisions: subject.fields.map(({ precision }) => precision),
      shown,
      keepGoing: options.keepGoing,
      workMax: paths.workMax,
      verticesMax: options.statesMax ?? Number.POSITIVE_INFINITY,
    });
    for (const result of paths.solved as readonly SolvedCase[]) this.worklist.add(result);
  }

  run(onProgress: () => void = () => {}): void {
    const { worklist, solver } = this;
    workOnCases({
      worklist,
      board: this.#board,
      solve: (job) => solver.solve(job),
      mustStop: this.#mustStop,
      onProgress,
    });
  }

  get counts(): PathCounts {
    const { solved, caseCount, vertexCount, completeSpends } = this.worklist;
    return {
      done: solved.length,
      waiting: caseCount - solved.length,
      walked: solved.filter(({ isWalked }) => isWalked).length,
      localStates: vertexCount,
      completeSpends,
    };
  }
}
