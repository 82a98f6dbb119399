/** The JSON document of `dscheck conform`, with the results of all logs. */
import type { LogResult } from "../../conform/result.ts";
import { SCHEMA_VERSION } from "../../report/formats/json.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SubjectInfo } from "./subject.ts";

export interface ConformReport
  extends Pick<RunInfo, "spec" | "file" | "parameters">,
    Pick<SubjectInfo, "properties" | "unseen" | "lifted" | "merged" | "skew"> {
  readonly dscheck: string;
  readonly schemaVersion: number;
  readonly map: string;
  readonly verdict: LogResult["verdict"];
  readonly logs: readonly LogResult[];
  /** `never`: actions that no log took. `onlyUnseen`: actions taken only as unlogged steps between log lines. */
  readonly coverage: { readonly never: readonly string[]; readonly onlyUnseen: readonly string[] };
  readonly seconds: number;
  readonly exitCode: number;
}

/** The verdicts, worst first. The overall verdict is the worst verdict of any log. */
export const VERDICTS: readonly LogResult["verdict"][] = [
  "mismatch",
  "violated",
  "failed",
  "stopped",
  "conforms",
];

export function conformReport(
  info: SubjectInfo,
  map: string,
  logs: readonly LogResult[],
  seconds: number,
): ConformReport {
  const { run, actions, properties, unseen, lifted, merged, skew } = info;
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
    properties,
    unseen,
    lifted,
    merged,
    skew,
    logs,
    coverage: {
      never: unlogged.filter((action) => !isTaken(action, "unseen")),
      onlyUnseen: unlogged.filter((action) => isTaken(action, "unseen")),
    },
    seconds,
    exitCode: worst.exitCode,
  };
}
