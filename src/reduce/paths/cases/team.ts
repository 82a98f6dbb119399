/** The loop of one worker: it claims a case, solves it, and publishes the result. All workers run the same loop. */
import type { CaseBoard } from "../../../search/methods/case-board.ts";
import { PathsStopped, Unfit } from "../obstacles.ts";
import type { CaseJob, CaseResult } from "./case.ts";
import type { Worklist } from "./worklist.ts";

export interface WorkerLoop {
  readonly worklist: Worklist;
  readonly board: CaseBoard;
  readonly solve: (job: CaseJob) => CaseResult;
  /** Whether a limit or an interrupt has asked the workers to stop. */
  readonly mustStop: () => boolean;
  readonly onProgress: () => void;
}

/** Returns when the worklist has an ending, or the search must stop. The worklist may have the results of earlier attempts. */
export function workOnCases({ worklist, board, solve, mustStop, onProgress }: WorkerLoop): void {
  const first = worklist.solved.length;
  const readResults = (): void => {
    while (worklist.ending === null) {
      const text = board.read(worklist.solved.length - first);
      if (text === null) break;
      worklist.add(JSON.parse(text) as CaseResult);
    }
    onProgress();
  };
  const nextJob = (claim: number): CaseJob | null => {
    for (readResults(); worklist.ending === null && !mustStop() && !board.isClosed; readResults()) {
      const job = worklist.jobAt(first + claim);
      if (job !== null) return job;
      board.waitFor(worklist.solved.length - first);
    }
    return null;
  };
  try {
    for (let job = nextJob(board.claim()); job !== null; job = nextJob(board.claim()))
      if (!board.publish(job.index - first, JSON.stringify(solve(job))))
        throw new Unfit("there are too many cases");
  } catch (error) {
    if (!(error instanceof PathsStopped)) throw error;
  }
  readResults();
  // The others may be solving cases that are no longer needed, or waiting for one that this worker has given up.
  board.close();
}
