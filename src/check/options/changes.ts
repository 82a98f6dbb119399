/** Changes the options of a check: its parameters, or its mode. */
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { RunMode } from "./combinations/features.ts";
import { accepts } from "./combinations/refuse.ts";
import { FEATURE_ROWS, type GivenParameter } from "./option-table.ts";
import type { CheckedOptions } from "./options.ts";

/** Sets parameters. A parameter that was given keeps its place and its option; `by` is the option of any other. */
export function withValues(
  given: readonly GivenParameter[],
  values: ParameterAssignment,
  by: GivenParameter["by"] = "set",
): GivenParameter[] {
  const added = Object.keys(values).filter((name) => !given.some((one) => one.name === name));
  return [
    ...given.map((one) => ({ ...one, value: values[one.name] ?? one.value })),
    ...added.map((name) => ({ name, value: values[name], by: name === "nodes" ? ("nodes" as const) : by })),
  ];
}

/** Drops the options that a mode refuses. */
export function fitting(mode: RunMode, given: CheckedOptions["given"]): CheckedOptions["given"] {
  const refused: string[] = FEATURE_ROWS.flatMap(([name]) =>
    name === mode || accepts(mode, name) ? [] : name,
  );
  return Object.fromEntries(Object.entries(given).filter(([name]) => !refused.includes(name)));
}
