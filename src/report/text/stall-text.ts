/** Says why a behaviour makes no progress. */

import { columns, hang } from "../../base/text/layout.ts";
import type { LassoLoop, Violation } from "../../engine/step/trace.ts";
import { fairRows, NO_FAIR_ACTION, repeats } from "../lasso.ts";
import type { Paint } from "./style.ts";

interface Style {
  readonly paint: Paint;
  readonly width: number;
}

export function stallLines({ ending, trace }: Violation, lastState: () => string[], style: Style): string[] {
  const whyFair = whyFairLines(ending!, style);
  const last = trace.length - 1;
  // The trace itself shows the initial state in full.
  if (last === 0 || repeats(ending!, last)) return whyFair;
  return [style.paint.strong("The system may stop in this state:"), ...lastState(), "", ...whyFair];
}

/** Lists the fair actions, and why the lasso is fair to each. */
function whyFairLines(ending: LassoLoop, { paint, width }: Style): string[] {
  const rows = fairRows(ending).map(({ who, why }) => [who, why]);
  if (rows.length > 0) return [paint.strong("Why this behaviour is fair:"), ...columns(rows, "  ", width)];
  return hang("", `Why this behaviour is fair: ${NO_FAIR_ACTION}.`, width);
}
