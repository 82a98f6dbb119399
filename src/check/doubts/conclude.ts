/**
 * Decides what passes, for the command, `check()`, `assertHolds`, `replay()` and `dscheck ci`. A command passes if its
 * outcome is the expected one, and no doubt fails it. The search knows nothing of these rules, so cached results and
 * checkpoints do not depend on `--strict`, `--allow-note` or `--types`.
 */

import { EXIT } from "../../base/errors.ts";
import { listed } from "../../base/text/layout.ts";
import { judgementOf } from "../../report/conclusion.ts";
import {
  acceptingInWords,
  type Doubt,
  type DoubtFields,
  type DoubtPolicy,
  distinctDoubts,
  doubtFields,
  failingDoubts,
} from "../../report/doubts.ts";
import { doubtsOf, warningsOf } from "../../report/doubts-of-check.ts";
import { type ExitStatus, type ReportedError, withEnding } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { TypeCheck } from "../../report/type-check.ts";
import type { SearchResult } from "../../search/result.ts";
import { errorOf, expectationOf, expectedExitCode, isMet } from "../errors/exit-code.ts";
import type { GivenDoubtPolicy } from "../options/options.ts";
import { isTla } from "../options/tla-files.ts";

/** Returns the policy for a spec. By default a TLA+ spec keeps TLC's exit codes, so its doubts are only warnings. */
export function policyFor(file: string, given: GivenDoubtPolicy | undefined): DoubtPolicy {
  return { isStrict: given?.isStrict ?? !isTla(file), allowed: given?.allowed ?? [] };
}

/** The kinds of doubts that say that a pass has not tested something. */
const UNTESTED = [
  "never-enabled",
  "vacuous",
  "no-property",
  "uncovered",
  "unwritten",
  "constraint",
  "unreturned",
  "left-open",
  "never-final",
];

/** If there are several doubts, the first of these codes decides. */
const CODES = [EXIT.stopped, EXIT.spec, EXIT.system, EXIT.unreached];

function codeOf({ kind, name }: Doubt): number {
  if (kind === "not-checked") return EXIT.stopped;
  if (kind === "types" && name === "compiler") return EXIT.system;
  return UNTESTED.includes(kind) ? EXIT.unreached : EXIT.spec;
}

/** Returns the error with which doubts fail a command that would pass; null if they do not. */
export function doubtError(doubts: DoubtFields | undefined): ReportedError | null {
  const failing = failingDoubts(doubts);
  const code = CODES.find((one) => failing.some((doubt) => codeOf(doubt) === one));
  if (code === undefined) return null;
  const ids = [...new Set(failing.map(({ id }) => id))];
  const message = `the check fails because of the ${ids.length === 1 ? "doubt" : "doubts"} ${listed(ids)}. ${acceptingInWords(doubts)}`;
  const { location } = failing.find((doubt) => codeOf(doubt) === code)!;
  return { code, message: message.replace(/\.$/, ""), action: null, location };
}

/** A failure keeps its own exit code. */
function doubted<Ended extends Pick<ExitStatus, "exitCode">>(
  ended: Ended,
  doubts: DoubtFields | undefined,
): Ended {
  const error = ended.exitCode === EXIT.ok ? doubtError(doubts) : null;
  return error === null ? ended : { ...ended, error, exitCode: error.code };
}

/** Concludes a command that takes a spec's steps without a search, such as `replay`. */
export function withDoubts<Report extends Pick<ExitStatus, "exitCode">>(
  report: Report,
  notes: readonly Doubt[],
  policy: DoubtPolicy,
): Report & DoubtFields {
  const doubts = doubtFields(distinctDoubts(notes), policy);
  return doubted({ ...report, ...doubts }, doubts);
}

type Checked = Pick<ReportInput, "run" | "result" | "expected" | "report">;

/** Concludes a check. It may be called again with another policy, or after the types were added to `run`. */
export function concluded<Run extends Checked>(checked: Run, policy: DoubtPolicy): Run {
  const { run, result } = checked;
  return withJudgedDoubts(checked, judgedDoubts(doubtsOf(run, result), run.types, policy));
}

/** The mode of the type check decides whether its doubts fail. */
export function judgedDoubts(
  doubts: readonly Doubt[],
  types: TypeCheck | undefined,
  policy: DoubtPolicy,
): DoubtFields {
  return doubtFields(doubts, { ...policy, kinds: { ...policy.kinds, types: types?.mode === "error" } });
}

export function withJudgedDoubts<Run extends Checked>(checked: Run, doubts: DoubtFields): Run {
  const { result, report } = checked;
  const run = { ...checked.run, doubts };
  const { exitCode, error, expected } = report;
  // The error of a check that never began may have a code that no failure of a search has.
  const hasError = result.failure !== null && error !== null;
  const ending = hasError ? { exitCode, error, expected } : endingOf(run, result, expected?.outcome ?? null);
  return { ...checked, run, expected: ending.expected, report: withEnding(report, { run, result }, ending) };
}

/** `outcome` is the value of `--expect`. */
function endingOf(run: RunInfo, result: SearchResult, outcome: string | null): ExitStatus {
  const judgement = judgementOf(result);
  const expectation = outcome === null ? null : expectationOf(outcome);
  const exitCode = expectedExitCode(expectation, judgement);
  const ending = doubted({ exitCode, error: errorOf(result) }, run.doubts);
  if (expectation === null) return { ...ending, expected: null };
  const isWarned = expectation.outcome === "holds-without-warnings" && warningsOf(run).length > 0;
  const isInDoubt = judgement.isPass && ending.exitCode !== exitCode;
  return {
    ...ending,
    ...(isWarned && ending.exitCode === EXIT.ok && { exitCode: EXIT.different }),
    expected: { outcome: expectation.text, met: isMet(expectation, judgement) && !isWarned && !isInDoubt },
  };
}
