/** The thread program of `dscheck conform`. It opens the spec and the map once, then judges one log after another. */

import { writeSync } from "node:fs";
import { EXIT, oneLine } from "../../check/errors.ts";
import { codeOfKind, exitCodeOfError } from "../../check/exit-code.ts";
import { statOf } from "../../check/load/stat.ts";
import { type Behaviour, linksOf, type Path } from "../../conform/behaviours.ts";
import { explainerOf } from "../../conform/explain.ts";
import { MapError } from "../../conform/pattern.ts";
import { failureFinder } from "../../conform/properties.ts";
import type { BrokenProperty, LogPlace, LogResult } from "../../conform/result.ts";
import { type Ending, Stop, search } from "../../conform/search.ts";
import { Steps } from "../../conform/steps.ts";
import { instancesOf } from "../../engine/evaluation/instances.ts";
import { plural } from "../../report/layout.ts";
import { logLine } from "../../report/printable.ts";
import { EvaluationError, SpecError } from "../../spec/errors.ts";
import { cached } from "../../util/maps.ts";
import { chunksOf, jsonLines, LogError, STANDARD_INPUT } from "./json-lines.ts";
import { type FileLog, mergedLog, orderedLog } from "./logs.ts";
import { prefixTrace } from "./prefix-trace.ts";
import { openSubject, placeOfError, type Setup, type Subject, type SubjectInfo } from "./subject.ts";

export type Judged = ReturnType<typeof judge>;

let subject: Subject;

export async function open(setup: Setup): Promise<SubjectInfo> {
  subject = await openSubject(setup);
  return subject.info;
}

/** Checks one log, which has several files under `--merge`. A conforming log gets a trace only if `isFirst`. */
export function judge(files: readonly string[], isFirst: boolean) {
  const { stepper, source, setup } = subject;
  const { result, path } = judgeLog(files);
  const isShown = setup.wantsTraces && path !== null && (isFirst || result.verdict !== "conforms");
  // The trace is for the viewer. It has the last steps of the behaviour that explains the log.
  return { result, trace: isShown ? prefixTrace(stepper, source, path) : [] };
}

interface Answer {
  readonly result: LogResult;
  readonly path: Path | null;
}

/** Judges the log. A violation is still reported if an error or a limit stops the search later. */
function judgeLog(files: readonly string[]): Answer {
  const { stepper, source, starts, properties, reader, info, setup, bundles } = subject;
  const steps = new Steps(stepper.model);
  const deadline = performance.now() + 1000 * (setup.options.search.secondsMax ?? Infinity);
  /** Whether the log is a stream that may still be growing. */
  const isLive = files[0] === STANDARD_INPUT || statOf(files[0])?.isFile() !== true;
  const notes: string[] = [];
  /** The log line that the search reached last. */
  let reached: LogPlace = { file: files[0], line: 1 };
  /** Null until every behaviour that explains the log has violated a property. Then a snapshot of the search. */
  let violated: Ending | null = null;

  const answer = readAndSearch();
  const failure = answer.result.error;
  if (failure === null || violated === null) return answer;
  notes.push(`part of the log was not checked: ${failure.file}:${failure.line}: ${failure.message}`);
  return judged(violated, null);

  function readAndSearch(): Answer {
    const onCut = ({ file, line }: LogPlace) =>
      notes.push(`the last line, ${file}:${line}, is incomplete and was skipped`);
    const sources = files.map((file) => jsonLines(file, chunksOf(file, checkTime), onCut));
    try {
      const log = setup.isMerged
        ? mergedLog(sources, reader, setup.skew)
        : orderedLog(sources[0], reader, isLive);
      if (log.heads(Array(log.machineCount).fill(0)).length === 0)
        throw new LogError(
          reached,
          "the log is empty, or the --map file ignores every line of the log; there is nothing to check",
        );
      for (const at of log.emptySources) notes.push(`${files[at]} has no line to check`);
      return judged(searchLog(log), log);
    } catch (error) {
      return { result: failed(error), path: null };
    } finally {
      for (const lines of sources) lines.return(null);
    }
  }

  function checkTime(): void {
    if (deadline < Infinity && performance.now() > deadline) throw new Stop("seconds");
  }

  function searchLog(log: FileLog): Ending {
    return search({
      log,
      starts,
      steps,
      failureAt: failureFinder(properties, steps, stepper.codec),
      codec: stepper.codec,
      unseen: instancesOf(reader.unseen),
      unseenMax: info.unseen.max,
      statesMax: setup.options.search.statesMax,
      onLine: (line) => {
        reached = line;
        checkTime();
      },
      onBroken: (soFar) => {
        if (isLive && violated === null) reportViolation(soFar.frontier[0]);
        violated = soFar;
      },
    });
  }

  /** Prints a violation immediately, because the final report of a live log may be hours away. */
  function reportViolation({ broken }: Behaviour): void {
    const { property, instance, last } = broken!;
    writeSync(
      2,
      `${logLine(`dscheck: line ${last?.line.line ?? 1} violates ${property.name}${instance}; continuing to read the log`)}\n`,
    );
  }

  function judged(ending: Ending, log: FileLog | null): Answer {
    const { frontier, stuck, stoppedBy, widest } = ending;
    const explainer = explainerOf(stepper, steps, source);
    const best = frontier[0];
    const found = log === null || stuck.length === 0 ? [] : explainer.mismatches(stuck, log);
    const violation = best.broken && explainer.violation(best.broken);
    const [first] = found;
    const result: LogResult = {
      files,
      verdict: first ? "mismatch" : violation ? "violated" : "conforms",
      exitCode: first ? EXIT.mismatch : violation ? codeOfKind(violation.kind) : EXIT.ok,
      lines: ending.lineCount,
      frontier: frontier.length,
      widest: {
        states: widest.states,
        at: widest.line && { file: widest.line.file, line: widest.line.line },
      },
      mismatches: found.map(({ mismatch }) => mismatch),
      violation,
      taken: takenBy(best),
      notes: [
        ...(first && log ? log.doubts(first.run.positions) : []),
        ...(first || violation ? limits(ending) : []),
        ...(ending.suspected ? [suspicionOf(explainer.violation(ending.suspected))] : []),
        ...notes,
      ],
      error: null,
      ...(stoppedBy === null ? {} : stopped(stoppedBy)),
    };
    return { result, path: first?.run ?? best.broken ?? best };
  }

  /** Returns a note for each limit that the search hit. A higher limit might explain the log without a violation. */
  function limits({ isCut, frontier, stoppedBy }: Ending): string[] {
    const spent = [...steps.budgetsRead].filter(
      ({ firstSlot, limit }) => limit > 0 && (frontier[0].parts[firstSlot] as number) <= 0,
    );
    const unseen = `behaviours with more than ${plural(info.unseen.max, "unlogged step")} between two log lines were not explored; raise --unseen to allow more`;
    return [
      ...(isCut && stoppedBy === null ? [unseen] : []),
      ...spent.map(
        ({ name }) =>
          `the budget ${name} is used up. The spec reads this budget with s.left(), so a larger budget may change the verdict; raise the parameter that sets the budget`,
      ),
    ];
  }

  function stopped(by: Stop["by"]): Pick<LogResult, "verdict" | "exitCode" | "error"> {
    const remedies = [
      "raise that limit",
      ...(reader.unseen.length > 0 ? ["lower --unseen"] : []),
      ...(setup.isMerged ? ["limit the clock difference between machines with --skew"] : []),
      ...(by === "states" ? ["extract more values from each log line in the --map file"] : []),
    ];
    const { file, line } = reached;
    const message = `the search stopped at --max-${by}; ${remedies.join(", or ")}`;
    return { verdict: "stopped", exitCode: EXIT.stopped, error: { file, line, message } };
  }

  function failed(error: unknown): LogResult {
    const nothing = {
      files,
      lines: 0,
      frontier: 0,
      widest: { states: 0, at: null },
      mismatches: [],
      violation: null,
      taken: {},
      notes,
    };
    if (error instanceof Stop) return { ...nothing, ...stopped(error.by) };
    if (!(error instanceof LogError || error instanceof MapError || error instanceof SpecError)) throw error;
    const { file, line } = error instanceof LogError ? error.at : reached;
    const thrown = error instanceof EvaluationError ? error.thrown : (error.cause ?? error);
    return {
      ...nothing,
      verdict: "failed",
      exitCode: error instanceof SpecError ? exitCodeOfError(error) : EXIT.option,
      error: { file, line, message: oneLine(error.message) + placeOfError(thrown, bundles) },
    };
  }
}

function suspicionOf({ property, instance, step }: BrokenProperty): string {
  const where = step === null ? "the initial state" : `${step.file}:${step.line}`;
  return `${where} violates ${property}${instance} in the orderings of the log lines that dscheck tried; an ordering that was not tried may avoid the violation`;
}

function takenBy(path: Path): LogResult["taken"] {
  const taken = new Map<string, { logged: number; unseen: number }>();
  for (const { step, isUnseen } of linksOf(path)) {
    const counts = cached(taken, step.instance.action.name, () => ({ logged: 0, unseen: 0 }));
    counts[isUnseen ? "unseen" : "logged"]++;
  }
  return Object.fromEntries(taken);
}
