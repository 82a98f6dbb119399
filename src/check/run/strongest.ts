/** After a pass of a packaged protocol, finds the command for the strongest check of that protocol. */
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { orElse } from "../errors.ts";
import type { CheckedOptions } from "../options/options.ts";
import { inSpecs } from "../packaged.ts";
import { displayPath, isSamePath, realPath } from "../paths.ts";
import { shellCommand } from "../system/shell.ts";

interface StrongestCheck {
  /** The specs of the protocol. All paths are relative to specs/. */
  readonly after: readonly string[];
  readonly spec: string;
  readonly options: string;
  readonly covers: string;
}

/** The report of a smaller check, which is often a first try, stays short. */
const NODES_MIN = 5;

/** README.md has the same commands. */
export const STRONGEST_CHECKS: readonly StrongestCheck[] = [
  {
    after: ["raft.ts", "plain/raft.ts"],
    spec: "plain/raft.ts",
    options: "--reduce --nodes 5 --set requests=2 --set maxElections=any --faults restart=any",
    covers: "the safety of the one-file Raft, for five servers and any number of elections and restarts",
  },
  {
    after: ["zab.ts", "plain/zab.ts"],
    spec: "plain/zab-star.ts",
    options: "--reduce --nodes 5 --set requests=2 --set maxEpoch=4 --set election=free",
    covers:
      "the safety of a separate model of Zab, for five servers, four epochs and any number of restarts and disconnects",
  },
];

/** Returns no field for an edited spec, a copy or a variant, because the command would not check the user's changes. */
export function strongestCheck(
  path: string,
  { shortcuts, unlimitedRounds, parameters }: RunInfo,
  { verdict }: SearchResult,
  options: CheckedOptions,
): Pick<RunInfo, "strongest"> {
  if (options.printsText !== true || verdict !== "holds-within" || unlimitedRounds !== undefined) return {};
  if (shortcuts?.isRecorded !== true || !setsOnlyBounds(options)) return {};
  if (Number(parameters.nodes) < NODES_MIN) return {};
  // The user may have removed a file.
  const isChecked = (spec: string): boolean =>
    orElse(() => isSamePath(realPath(inSpecs(spec)), realPath(path)), false);
  const check = STRONGEST_CHECKS.find(({ after }) => after.some(isChecked));
  if (check === undefined) return {};
  const command = shellCommand([displayPath(inSpecs(check.spec)), ...check.options.split(" ")]);
  return { strongest: { covers: check.covers, command } };
}

/** A flag or a choice selects a variant of the protocol, or other properties. */
function setsOnlyBounds({ parameters, files }: CheckedOptions): boolean {
  return files.refines === undefined && parameters.every(({ value }) => /^(\d+|any)$/.test(String(value)));
}
