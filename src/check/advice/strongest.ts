/** After a pass of a packaged protocol, finds the command for the strongest check of that protocol. */
import { readFileSync } from "node:fs";
import { orElse } from "../../base/errors.ts";
import { inSpecs } from "../../base/os/packaged.ts";
import { displayPath, isSamePath, realPath } from "../../base/os/paths.ts";
import { shellCommand } from "../../base/os/shell.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { CheckedOptions } from "../options/options.ts";

interface StrongestCheck {
  /** The specs of the protocol. All paths are relative to specs/. */
  readonly after: readonly string[];
  /** The report of a smaller check, which is often a first try, stays short. */
  readonly nodesMin: number;
  readonly spec: string;
  readonly options: string;
  readonly covers: string;
}

/** README.md has the same commands. */
export function strongestChecks(): StrongestCheck[] {
  return JSON.parse(readFileSync(inSpecs("manifest/strongest.json"), "utf8"));
}

/** Returns nothing for an edited spec, a copy or a variant, because the command would not check the user's changes. */
export function strongestCheck(path: string, run: RunInfo, options: CheckedOptions): Advice[] {
  if (run.shortcuts?.isRecorded !== true || run.unlimitedRounds || !setsOnlyBounds(options)) return [];
  // The user may have removed a file.
  const isChecked = (spec: string): boolean =>
    orElse(() => isSamePath(realPath(inSpecs(spec)), realPath(path)), false);
  const check = orElse(strongestChecks, []).find(({ after }) => after.some(isChecked));
  if (check === undefined || Number(run.parameters.nodes) < check.nodesMin) return [];
  const command = shellCommand([displayPath(inSpecs(check.spec)), ...check.options.split(" ")]);
  return [{ reason: `To check ${check.covers}:`, commands: [command] }];
}

/** A flag or a choice selects a variant of the protocol, or other properties. */
function setsOnlyBounds({ parameters, files }: CheckedOptions): boolean {
  return files.refines === undefined && parameters.every(({ value }) => /^(\d+|any)$/.test(String(value)));
}
