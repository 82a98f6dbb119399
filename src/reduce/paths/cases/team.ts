/** The loop of one worker: it claims a case, solves it, and publishes the result. All workers run the same loop. */
import type { CaseBoard } from "../../../search/methods/case-board.ts";
import { Stopped, Unfit } from "../obstacles.ts";
import type { Agenda } from "./agenda.ts";
import type { CaseResult, Job } from "./case.ts";

export interface Teamwork {
  readonly agenda: Agenda;
  readonly board: CaseBoard;
  readonly solve: (job: Job) => CaseResult;
  /** Whether a limit or an interrupt has asked the workers to stop. */
  readonly mustStop: () => boolean;
  readonly onProgress: () => void;
}

/** Returns when the agenda has an ending, or the search must stop. The agenda may have the results of earlier attempts. */
export function workOnCases({ agenda, board, solve, mustStop, onProgress }: Teamwork): void {
  const first = agenda.solved.length;
  const readResults = (): void => {
    while (agenda.ending === null) {
      const text = board.read(agenda.solved.length - first);
      if (text === null) break;
      agenda.add(JSON.parse(text) as CaseResult);
    }
    onProgress();
  };
  const nextJob = (claim: number): Job | null => {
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
    if (!(error instanceof Stopped)) throw error;
  }
  readResults();
  // The first worker soon clears the request to stop, to finish its traces. A slower worker would then wait forever.
  board.close();
}
