/** How the run goes on after its last step, in a row of its own: back to an earlier one, along a line beside the rows, or not at all. */
import { afterLast, NOTHING_MUST_HAPPEN } from "../../report/lasso.ts";
import type { View } from "../view.ts";
import { rowOf } from "./diagram.ts";
import { WAY_STYLES } from "./shapes.tsx";

interface EndingProps {
  readonly view: View;
  readonly rowHeight: number;
  /** The middle of what is written in a row. */
  readonly middle: number;
}

/** Where the line goes up, and where it comes to the number of a step. */
const UP = 9;
const TIP = 21;
const CORNER = 7;

export function EndingRow({ view, rowHeight, middle }: EndingProps) {
  const ending = view.trace.value.failure?.ending;
  if (ending === undefined) return null;
  const shown = view.shown.value;
  const first = view.loopStart.value;
  const top = shown.length * rowHeight;
  return (
    <div aria-hidden="true">
      {first !== null && (
        <Back from={top + middle} to={rowOf(shown, first) * rowHeight + middle} height={top + rowHeight} />
      )}
      <p class="ending" style={{ top: `${top}px`, height: `${2 * middle}px` }}>
        <b>{first === null ? "stays so for ever" : "again and again"}</b>{" "}
        <span class="faint">
          {first === null ? NOTHING_MUST_HAPPEN : afterLast(ending, view.steps.value.length - 1)}
        </span>
      </p>
    </div>
  );
}

function Back({ from, to, height }: { readonly from: number; readonly to: number; readonly height: number }) {
  const path = `M${TIP + 4} ${from}H${UP + CORNER}Q${UP} ${from} ${UP} ${from - CORNER}V${to + CORNER}Q${UP} ${to} ${UP + CORNER} ${to}H${TIP - 4}`;
  return (
    <svg class="ending-back" width={TIP + 8} height={height} aria-hidden="true">
      <g class="line">
        <path class="line-path" d={path} />
        <g transform={`translate(${TIP} ${to})`}>{WAY_STYLES.received.end}</g>
      </g>
    </svg>
  );
}
