/** The extra row at the end of a lasso. It draws a line back to the loop's start, or says that the state stutters. */
import { afterLast, NO_FAIR_ACTION } from "../../../report/lasso.ts";
import type { UiState } from "../ui-state.ts";
import { rowOf } from "./diagram.ts";
import { FATE_STYLES } from "./shapes.tsx";

interface EndingProps {
  readonly ui: UiState;
  readonly rowHeight: number;
  /** The vertical centre of a row's text, in pixels from the top of the row. */
  readonly middle: number;
}

/** The x coordinates of the loop arrow: UP for its vertical part, and TIP for its tip beside the step number. */
const UP = 9;
const TIP = 21;
const CORNER = 7;

export function EndingRow({ ui, rowHeight, middle }: EndingProps) {
  const ending = ui.trace.value.failure?.ending;
  if (ending === undefined) return null;
  const shown = ui.shown.value;
  const first = ui.loopStart.value;
  const top = shown.length * rowHeight;
  return (
    <div aria-hidden="true">
      {first !== null && (
        <Back from={top + middle} to={rowOf(shown, first) * rowHeight + middle} height={top + rowHeight} />
      )}
      <p class="ending" style={{ top: `${top}px`, height: `${2 * middle}px` }}>
        <b>{first === null ? "stutters forever" : "repeats forever"}</b>{" "}
        <span class="faint">{first === null ? NO_FAIR_ACTION : afterLast(ending, ui.last.value)}</span>
      </p>
    </div>
  );
}

/** Describes a lasso's loop for a screen reader. Returns "" unless `at` is the last step of a lasso. */
export function endingText(ui: UiState, at: number): string {
  const ending = ui.trace.value.failure?.ending;
  const last = ui.last.value;
  return ending === undefined || at !== ui.origin.value + last ? "" : ` Then ${afterLast(ending, last)}.`;
}

function Back({ from, to, height }: { readonly from: number; readonly to: number; readonly height: number }) {
  const path = `M${TIP + 4} ${from}H${UP + CORNER}Q${UP} ${from} ${UP} ${from - CORNER}V${to + CORNER}Q${UP} ${to} ${UP + CORNER} ${to}H${TIP - 4}`;
  return (
    <svg class="ending-back" width={TIP + 8} height={height} aria-hidden="true">
      <g class="line">
        <path class="line-path" d={path} />
        <g transform={`translate(${TIP} ${to})`}>{FATE_STYLES.received.end}</g>
      </g>
    </svg>
  );
}
