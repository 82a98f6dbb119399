/** Builds the command that leaves out the properties which prevent a reduction (search/restart/obstacles.ts). */
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { filterOf, isNameList } from "../../spec/selection.ts";
import { wordsFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { shellCommand } from "../system/shell.ts";

/** Returns no field after a violation or a simulation, where the size of the model is of no concern. */
export function withoutObstacles(
  file: string,
  { obstacles, violations }: SearchResult,
  options: CheckedOptions,
): Pick<RunInfo, "obstacles"> {
  if (obstacles === undefined || violations.length > 0 || options.seed !== null) return {};
  const selection = options.search.properties;
  const fewer = isNameList(selection)
    ? { properties: selection.filter((name) => !obstacles.properties.includes(name)) }
    : { skipProperties: [...(filterOf(selection)?.skipped ?? []), ...obstacles.properties] };
  if (fewer.properties?.length === 0) return {};
  const words = wordsFor({ ...options, given: { ...options.given, ...fewer } }, false);
  return { obstacles: { ...obstacles, command: shellCommand([file, ...words]) } };
}
