/** The thread program of `dscheck conform`. It opens the spec and the map once, then judges one log after another. */

import { specScope } from "../../../base/spec-scope.ts";
import type { TraceStep } from "../../../engine/step/trace.ts";
import type { LogResult } from "../result.ts";
import { LogJudge } from "./log-judge.ts";
import { prefixTrace } from "./prefix-trace.ts";
import { type ConformSetup, openSubject, type SpecWithLogMap, type SubjectInfo } from "./subject.ts";

export interface JudgedLog {
  readonly result: LogResult;
  readonly trace: readonly TraceStep[];
}

// real-code/conform/lift.ts patches the class State.
specScope.retireThread();

let subject: SpecWithLogMap;

export async function open(setup: ConformSetup): Promise<SubjectInfo> {
  subject = await openSubject(setup);
  return subject.info;
}

/** Checks one log, which has several files under `--merge`. A conforming log gets a trace only if `isFirst`. */
export function judge(files: readonly string[], isFirst: boolean): JudgedLog {
  const { stepper, source, setup } = subject;
  const { result, path } = new LogJudge(subject, files).judge();
  const isShown = setup.wantsTraces && path !== null && (isFirst || result.verdict !== "conforms");
  // The trace is for the viewer. It has the last steps of the behaviour that explains the log.
  return { result, trace: isShown ? prefixTrace(stepper, source, path) : [] };
}
