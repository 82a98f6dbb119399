/** The JSON document of `dscheck conform`, with the results of all logs. */

import type { SubjectInfo } from "../../real-code/conform/logs/subject.ts";
import type { LogResult } from "../../real-code/conform/result.ts";
import { SCHEMA_VERSION } from "../../report/formats/json.ts";

export type ConformReport = ReturnType<typeof conformReport>;

/** The verdicts, worst first. The overall verdict is the worst verdict of any log. */
export const VERDICTS: readonly LogResult["verdict"][] = [
  "mismatch",
  "violated",
  "failed",
  "stopped",
  "conforms",
];

export function conformReport(info: SubjectInfo, map: string, logs: readonly LogResult[], seconds: number) {
  const { run, actions, ...settings } = info;
  const [worst] = VERDICTS.flatMap((verdict) => logs.find((log) => log.verdict === verdict) ?? []);
  const isTaken = (action: string, how: "logged" | "unseen"): boolean =>
    logs.some(({ taken }) => (taken[action]?.[how] ?? 0) > 0);
  const unlogged = actions.filter((action) => !isTaken(action, "logged"));
  return {
    dscheck: run.version,
    schemaVersion: SCHEMA_VERSION,
    spec: run.spec,
    file: run.file,
    map,
    parameters: run.parameters,
    verdict: worst.verdict,
    ...settings,
    logs,
    /** `never`: actions that no log took. `onlyUnseen`: actions taken only as unlogged steps between log lines. */
    coverage: {
      never: unlogged.filter((action) => !isTaken(action, "unseen")),
      onlyUnseen: unlogged.filter((action) => isTaken(action, "unseen")),
    },
    seconds,
    exitCode: worst.exitCode,
  };
}
