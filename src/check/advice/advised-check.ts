/** The facts from which advice follows. */

import type { NextCommands, RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { DiffCommand } from "./diff-command.ts";

export interface AdvisedCheck {
  /** The row that gives the verdict, with its options. */
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly options: CheckedOptions;
  /** The user's own options, and those that repeat the result. */
  readonly asked: CheckedOptions;
  readonly repeating: CheckedOptions;
  /** The command that checks a repair of the failure, if there is one. */
  readonly diff: DiffCommand | null;
  readonly next: NextCommands | null;
}
