/** The files of docs/schemas, and the types from which they are generated. */
import { fileURLToPath } from "node:url";

export const SCHEMAS = {
  check: { type: "CheckReport", source: "src/report/formats/json.ts" },
  replay: { type: "ReplayReport", source: "src/report/formats/replay-json.ts" },
  diff: { type: "DiffReport", source: "src/changes/diff/behaviour-diff.ts" },
  "diff-repair": { type: "RepairReport", source: "src/changes/diff/repair/repair-report.ts" },
  "diff-reductions": { type: "ReductionsReport", source: "src/changes/diff/reductions/reductions-report.ts" },
  script: { type: "ScriptLine", source: "src/report/formats/script.ts" },
} as const;

export type SchemaName = keyof typeof SCHEMAS;

export function schemaFile(name: string): string {
  return fileURLToPath(new URL(`../../docs/schemas/${name}.json`, import.meta.url));
}
