/** The loop of one worker: it claims a case, solves it, and publishes the result. All workers run the same loop. */
import type { CaseBoard } from "../../../search/methods/case-board.ts";
import { PathsStopped, Unfit } from "../obstacles.ts";
import type { Worklist } from "./agenda.ts";
import type { CaseResult, CaseJob } from "./case.ts";

export interface WorkerLoop {
  readonly agenda: Worklist;
  readonly board: CaseBoard;
  readonly solve: (job: CaseJob) => CaseResult;
  /** Whether a limit or an interrupt has asked the workers to stop. */
  readonly mustStop: () => boolean;
  readonly onProgress: () => void;
}

/** Returns when the agenda has an ending, or the search must stop. The agenda may have the results of earlier attempts. */
export function workOnCases({ agenda, board, solve, mustStop, onProgress }: WorkerLoop): void {
  const first = agenda.solved.length;
  const readResults = (): void => {
    while (agenda.ending === null) {
      const text = board.read(agenda.solved.length - first);
      if (text === null) break;
      agenda.add(JSON.parse(text) as CaseResult);
    }
    onProgress();
  };
  const nextJob = (claim: number): CaseJob | null => {
    for (readResults(); agenda.ending === null && !mustStop() && !board.isClosed; readResults()) {
      const job = agenda.jobAt(first + claim);
      if (job !== null) return job;
      board.waitFor(agenda.solved.length - first);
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
  // The first worker soon clears the request to stop, to finish its traces. A slower worker would then wait forever.
  board.close();
}
