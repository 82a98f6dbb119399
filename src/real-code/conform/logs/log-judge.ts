/** Reads one log, searches for behaviours of the spec that explain it, and gives the verdict. */

import { writeSync } from "node:fs";
import { EXIT, oneLine } from "../../../base/errors.ts";
import { statOf } from "../../../base/os/stat.ts";
import { plural } from "../../../base/text/layout.ts";
import { logLine } from "../../../base/text/printable.ts";
import { codeOfKind, exitCodeOfError } from "../../../check/errors/exit-code.ts";
import { instancesOf } from "../../../engine/evaluation/instances.ts";
import { EvaluationError, SpecError } from "../../../spec/errors.ts";
import { type Behaviour, type LinkedTrace, linksOf } from "../behaviours.ts";
import { explainerOf } from "../explain.ts";
import { MapError } from "../pattern.ts";
import { type LogSearchEnd, Stop } from "../problem.ts";
import { failureFinder } from "../properties.ts";
import type { BrokenProperty, LogPlace, LogResult } from "../result.ts";
import { search } from "../search.ts";
import { StepMatcher } from "../steps.ts";
import { chunksOf, jsonLines, LogError, STANDARD_INPUT } from "./json-lines.ts";
import { type FileLog, mergedLog, orderedLog } from "./logs.ts";
import { placeOfError, type SpecWithLogMap } from "./subject.ts";

export interface LogJudgement {
  readonly result: LogResult;
  readonly path: LinkedTrace | null;
}

export class LogJudge {
  readonly #subject: SpecWithLogMap;
  readonly #files: readonly string[];
  readonly #steps: StepMatcher;
  readonly #deadline: number;
  /** Whether the log is a stream that may still be growing. */
  readonly #isLive: boolean;
  readonly #notes: string[] = [];
  /** The log line that the search reached last. */
  #reached: LogPlace;
  /** Null until every behaviour that explains the log has violated a property. Then a snapshot of the search. */
  #violated: LogSearchEnd | null = null;

  constructor(subject: SpecWithLogMap, files: readonly string[]) {
    this.#subject = subject;
    this.#files = files;
    this.#steps = new StepMatcher(subject.stepper.model);
    this.#deadline = performance.now() + 1000 * (subject.setup.options.search.secondsMax ?? Infinity);
    this.#isLive = files[0] === STANDARD_INPUT || statOf(files[0])?.isFile() !== true;
    this.#reached = { file: files[0], line: 1 };
  }

  /** Judges the log; call it once. A violation is still reported if an error or a limit stops the search later. */
  judge(): LogJudgement {
    const answer = this.#readAndSearch();
    const failure = answer.result.error;
    if (failure === null || this.#violated === null) return answer;
    this.#notes.push(`part of the log was not checked: ${failure.file}:${failure.line}: ${failure.message}`);
    return this.#judged(this.#violated, null);
  }

  #readAndSearch(): LogJudgement {
    const { reader, setup } = this.#subject;
    const onCut = ({ file, line }: LogPlace) =>
      this.#notes.push(`the last line, ${file}:${line}, is incomplete and was skipped`);
    const sources = this.#files.map((file) =>
      jsonLines(
        file,
        chunksOf(file, () => this.#checkTime()),
        onCut,
      ),
    );
    try {
      const log = setup.isMerged
        ? mergedLog(sources, reader, setup.skew)
        : orderedLog(sources[0], reader, this.#isLive);
      if (log.heads(Array(log.machineCount).fill(0)).length === 0)
        throw new LogError(
          this.#reached,
          "the log is empty, or the --map file ignores every line of the log; there is nothing to check",
        );
      for (const at of log.emptySources) this.#notes.push(`${this.#files[at]} has no line to check`);
      return this.#judged(this.#searchLog(log), log);
    } catch (error) {
      return { result: this.#failed(error), path: null };
    } finally {
      for (const lines of sources) lines.return(null);
    }
  }

  #checkTime(): void {
    if (this.#deadline < Infinity && performance.now() > this.#deadline) throw new Stop("seconds");
  }

  #searchLog(log: FileLog): LogSearchEnd {
    const { stepper, starts, properties, reader, info, setup } = this.#subject;
    return search({
      log,
      starts,
      steps: this.#steps,
      failureAt: failureFinder(properties, this.#steps, stepper.codec),
      codec: stepper.codec,
      unseen: instancesOf(reader.unseen),
      unseenMax: info.unseen.max,
      statesMax: setup.options.search.statesMax,
      onLine: (line) => {
        this.#reached = line;
        this.#checkTime();
      },
      onBroken: (soFar) => {
        if (this.#isLive && this.#violated === null) reportViolation(soFar.frontier[0]);
        this.#violated = soFar;
      },
    });
  }

  #judged(ending: LogSearchEnd, log: FileLog | null): LogJudgement {
    const { stepper, source } = this.#subject;
    const { frontier, stuck, stoppedBy, widest } = ending;
    const explainer = explainerOf(stepper, this.#steps, source);
    const best = frontier[0];
    const found = log === null || stuck.length === 0 ? [] : explainer.mismatches(stuck, log);
    const violation = best.broken && explainer.violation(best.broken);
    const [first] = found;
    const result: LogResult = {
      files: this.#files,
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
        ...(first || violation ? this.#limits(ending) : []),
        ...(ending.suspected ? [suspicionOf(explainer.violation(ending.suspected))] : []),
        ...this.#notes,
      ],
      error: null,
      ...(stoppedBy === null ? {} : this.#stopped(stoppedBy)),
    };
    return { result, path: first?.run ?? best.broken ?? best };
  }

  /** Returns a note for each limit that the search hit. A higher limit might explain the log without a violation. */
  #limits({ isCut, frontier, stoppedBy }: LogSearchEnd): string[] {
    const { info } = this.#subject;
    const spent = [...this.#steps.budgetsRead].filter(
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

  #stopped(by: Stop["by"]): Pick<LogResult, "verdict" | "exitCode" | "error"> {
    const { reader, setup } = this.#subject;
    const remedies = [
      "raise that limit",
      ...(reader.unseen.length > 0 ? ["lower --unseen"] : []),
      ...(setup.isMerged ? ["limit the clock difference between machines with --skew"] : []),
      ...(by === "states" ? ["extract more values from each log line in the --map file"] : []),
    ];
    const { file, line } = this.#reached;
    const message = `the search stopped at --max-${by}; ${remedies.join(", or ")}`;
    return { verdict: "stopped", exitCode: EXIT.stopped, error: { file, line, message } };
  }

  #failed(error: unknown): LogResult {
    const nothing = {
      files: this.#files,
      lines: 0,
      frontier: 0,
      widest: { states: 0, at: null },
      mismatches: [],
      violation: null,
      taken: {},
      notes: this.#notes,
    };
    if (error instanceof Stop) return { ...nothing, ...this.#stopped(error.by) };
    if (!(error instanceof LogError || error instanceof MapError || error instanceof SpecError)) throw error;
    const { file, line } = error instanceof LogError ? error.at : this.#reached;
    const thrown = error instanceof EvaluationError ? error.thrown : (error.cause ?? error);
    return {
      ...nothing,
      verdict: "failed",
      exitCode: error instanceof SpecError ? exitCodeOfError(error) : EXIT.option,
      error: { file, line, message: oneLine(error.message) + placeOfError(thrown, this.#subject.bundles) },
    };
  }
}

/** Prints a violation immediately, because the final report of a live log may be hours away. */
function reportViolation({ broken }: Behaviour): void {
  const { property, instance, last } = broken!;
  writeSync(
    2,
    `${logLine(`dscheck: line ${last?.line.line ?? 1} violates ${property.name}${instance}; continuing to read the log`)}\n`,
  );
}

function suspicionOf({ property, instance, step }: BrokenProperty): string {
  const where = step === null ? "the initial state" : `${step.file}:${step.line}`;
  return `${where} violates ${property}${instance} in the orderings of the log lines that dscheck tried; an ordering that was not tried may avoid the violation`;
}

function takenBy(path: LinkedTrace): LogResult["taken"] {
  const taken = new Map<string, { logged: number; unseen: number }>();
  for (const { step, isUnseen } of linksOf(path)) {
    const counts = taken.getOrInsertComputed(step.instance.action.name, () => ({ logged: 0, unseen: 0 }));
    counts[isUnseen ? "unseen" : "logged"]++;
  }
  return Object.fromEntries(taken);
}
