/** Search results made by hand, for tests of what is made of them. */

import type { CiRow } from "../../src/changes/gate/gate-text.ts";
import type { ItfState, TraceStep, Violation } from "../../src/engine/step/trace.ts";
import { conclusionOf } from "../../src/report/conclusion.ts";
import { doubtFields } from "../../src/report/doubts.ts";
import { doubtsOf } from "../../src/report/doubts-of-check.ts";
import { checkReport } from "../../src/report/formats/json.ts";
import type { ReportInput } from "../../src/report/formats/report-input.ts";
import type { RunInfo } from "../../src/report/run-info.ts";
import { paintFor } from "../../src/report/text/style.ts";
import type { TextOptions } from "../../src/report/text/text.ts";
import type { SearchResult } from "../../src/search/result.ts";

/** A search that ended well, but for what is given. */
export function result(changes: Partial<SearchResult> = {}): SearchResult {
  return {
    verdict: "holds",
    symmetry: ["nodes"],
    workers: 2,
    states: { generated: 1234567, distinct: 89012, queued: 0, boundTerminal: 0, depth: 14 },
    levels: [1, 2],
    properties: [],
    bounds: [],
    violations: [],
    reached: [],
    coverage: { actions: { Timeout: { enabled: 3, generated: 9 } } },
    specWarnings: [],
    seconds: 12.3456,
    memory: { peakBytes: 1.5 * 2 ** 30, bytesPerState: 23.4 },
    stopped: null,
    failure: null,
    ...changes,
  };
}

export function violation(changes: Partial<Violation> = {}): Violation {
  return {
    kind: "invariant",
    property: "ElectionSafety",
    instance: "",
    message: "",
    trace: [step(0, null, {})],
    reads: [],
    location: { file: "specs/raft.ts", line: 123, column: 5 },
    ...changes,
  };
}

export function step(
  number: number,
  action: string | null,
  state: ItfState,
  changes: Partial<TraceStep> = {},
): TraceStep {
  return {
    step: number,
    action,
    actionName: action === null ? null : action.replace(/\(.*/, ""),
    location: null,
    arguments: {},
    fault: false,
    lost: [],
    doubled: [],
    state,
    sent: [],
    received: [],
    discarded: [],
    enabled: [],
    relevant: false,
    choice: null,
    ...changes,
  };
}

export function run(changes: Partial<RunInfo> = {}): RunInfo {
  return {
    version: "1.2.3",
    spec: "raft",
    file: "specs/raft.ts",
    parameters: { nodes: 3, maxElections: 2, bug: "none" },
    command: "npx dscheck specs/raft.ts --nodes 3",
    declared: {
      idSets: [{ name: "nodes", ordered: false, members: ["n1", "n2", "n3"] }],
      variables: [
        { name: "server", role: "perNode", owners: ["nodes"] },
        { name: "net", role: "mailbox", owners: ["nodes"] },
        { name: "elections", role: "budget", owners: [] },
      ],
      actions: [{ name: "Timeout", fault: false, location: { file: "specs/raft.ts", line: 60, column: 5 } }],
      properties: [
        {
          name: "ElectionSafety",
          kind: "invariant",
          meaning: "At most one leader in each term.",
          location: { file: "specs/raft.ts", line: 123, column: 5 },
        },
      ],
    },
    networks: ["net"],
    withoutIgnore: ["net"],
    budgets: ["elections"],
    meanings: { ElectionSafety: "At most one leader in each term." },
    limits: { states: null, depth: null, seconds: null, memoryBytes: 4 * 2 ** 30 },
    selected: null,
    deadlockChecked: true,
    audited: true,
    ...changes,
  };
}

/** What reports are made of. */
export function reportInput(found: SearchResult, info = run(), more: Partial<ReportInput> = {}): ReportInput {
  const { isPass, kind } = conclusionOf(info, found);
  const exitCode = isPass && kind !== "in-doubt" && more.expected?.met !== false ? 0 : 12;
  const ending = { exitCode, error: null, expected: more.expected ?? null };
  return {
    run: info,
    result: found,
    expected: null,
    fullStates: false,
    report: checkReport(info, found, ending, false),
    ...more,
  };
}

/** A check of a configuration: as expected if nothing is violated; not run without an input. */
export function ciRow(index: number, input: ReportInput | null, changes: Partial<CiRow> = {}): CiRow {
  return {
    index,
    name: `specs/raft.ts nodes=${index}`,
    signature: `specs/raft.ts nodes=${index}`,
    file: "specs/raft.ts",
    expect: "holds",
    place: `dscheck.config.ts:${index + 1}`,
    at: { file: "dscheck.config.ts", line: index + 1, column: 1 },
    input,
    good: input === null ? null : input.result.violations.length === 0,
    why: input === null ? "--fail-fast: a check before it failed" : null,
    differences: [],
    unusedAllowances: [],
    key: null,
    changed: null,
    cached: false,
    statesBefore: 0,
    statesKept: 0,
    ...changes,
  };
}

/** As for a file: no colour, 80 columns. */
export const PLAIN: TextOptions = { paint: paintFor(false), width: 80, fullStates: false, quiet: false };

/** Returns the run with the doubts of a result, as a concluded check has them. */
export function withDoubts(info: RunInfo, found: SearchResult, isStrict = true): RunInfo {
  return { ...info, doubts: doubtFields(doubtsOf(info, found), { isStrict, allowed: [] }) };
}
