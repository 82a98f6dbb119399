/** Measures which branches of a TypeScript spec a check runs. */

import type { Place } from "../../engine/step/trace.ts";
import type { SpecBranch } from "../../report/formats/report-input.ts";
import { type BranchProbe, type Extent, probing } from "../../sanitizer/lint/branch-probes.ts";
import { afterEdits } from "../../sanitizer/lint/edits.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import { loggedBranches } from "../../sanitizer/runtime/branch-log.ts";
import type { Bundle } from "../load/bundle.ts";
import { sourcePlace } from "../load/source-map.ts";

export class BranchRecorder {
  readonly #probes: BranchProbe[] = [];
  /** The spec must be bundled with this rule. */
  readonly rule = probing(this.#probes);

  /** Call this after the search, and before the bundle is disposed. */
  branchesOf(bundle: Bundle): SpecBranch[] {
    const { file } = bundle;
    const { shifts } = readPrinted(file);
    const logged = loggedBranches(file);
    const inSource = (extent: Extent): Place[] =>
      extent.map((position) => sourcePlace({ file, ...afterEdits(shifts, position) }, bundle)!);
    return this.#probes.map(({ code, condition }, index) => {
      const [first, last] = inSource(code);
      const [from, to] = condition === null ? [first, first] : inSource(condition);
      return { first, last, conditionLines: [from.line, to.line], hasRun: logged.has(index) };
    });
  }
}
