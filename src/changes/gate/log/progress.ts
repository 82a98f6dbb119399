/** The progress of one check. A pipe keeps every line, so it gets few of them. */
import { clock, hang, short } from "../../../base/text/layout.ts";
import { logLine } from "../../../base/text/printable.ts";
import { type ProgressLine, type ProgressStream, progressLine } from "../../../report/progress/progress.ts";
import type { Progress } from "../../../search/result.ts";
import type { CiCheck } from "../recorded-check.ts";
import { WIDTH } from "./table.ts";

const FIRST_SECONDS = 60;
/** Some CI systems end a job that prints nothing for ten minutes. */
const INTERVAL_SECONDS = 300;

interface Options {
  readonly checkCount: number;
  readonly isVerbose: boolean;
}

export function progressOf(
  stream: ProgressStream,
  check: Pick<CiCheck, "index" | "name" | "maxDepth">,
  { checkCount, isVerbose }: Options,
): ProgressLine {
  const name = logLine(`check ${check.index + 1} of ${checkCount}, ${check.name}`);
  // maxDepth ends the search at a known depth, so an estimate of the remaining levels would be wrong.
  const detailed = progressLine(stream, { name, estimate: check.maxDepth === undefined });
  if (stream.isTTY === true || isVerbose) return detailed;
  // The time in a progress update starts again when the check falls back to bounds.
  const startedAt = performance.now();
  let dueSeconds = FIRST_SECONDS;
  return {
    show(progress) {
      // The command that repeats a failure must reach the log, even if the job is killed while its trace shrinks.
      if (progress.found !== undefined) return detailed.show(progress);
      const seconds = (performance.now() - startedAt) / 1000;
      if (seconds < dueSeconds) return;
      dueSeconds = seconds + INTERVAL_SECONDS;
      const lines = hang("", `${name}: ${workInWords(progress)} after ${clock(seconds)}`, WIDTH);
      stream.write(`${lines.join("\n")}\n`);
    },
    clear() {},
  };
}

function workInWords({ walks, distinct, queued, countsSets, countsCases }: Progress): string {
  if (walks !== undefined) return `${short(walks.walks + (walks.finder?.walks ?? 0))} walks`;
  if (countsCases) return `${short(distinct - queued)} cases done, ${short(queued)} waiting`;
  return `${short(distinct)} ${countsSets ? "sets" : "states"}, ${short(queued)} queued`;
}
