/** Renders the SVG beside the rows: lanes, role bands, message lines, marks, values and labels. */

import { useMemo } from "preact/hooks";
import type { UiState } from "../ui-state.ts";
import { rowOf } from "./diagram.ts";
import { valueChange } from "./lanes.ts";
import type { LineBranch, MessageLine } from "./lines.ts";
import { courseOf, FOOT, type Places } from "./places.ts";
import { across, FATE_STYLES, LaneMark, RoleBand } from "./shapes.tsx";
import { BASELINES, type LaneText, type Measure, textsOf, valueText, valueWidth } from "./texts.ts";
import { isDrawn, type RowWindow } from "./window.ts";

interface PictureProps {
  readonly ui: UiState;
  readonly places: Places;
  readonly rows: RowWindow;
  /** The x offset of the lanes, in pixels. */
  readonly left: number;
}

export function Picture({ ui, places, rows, left }: PictureProps) {
  const steps = ui.steps.value;
  const shown = ui.shown.value;
  const lanes = ui.lanes.value;
  const lines = ui.lines.value;
  const diagram = ui.diagram.value;
  const height = Math.max(0, rows.end - rows.first) * places.rowHeight + FOOT;
  const values = useMemo(() => valuesIn(ui, rows), [steps, shown, lanes, rows.first, rows.end]);
  const texts = useMemo(
    () => textsOf({ diagram, lines, lanes, shown, values, places, measure }, rows),
    [diagram, lines, lanes, shown, values, places, rows.first, rows.end],
  );
  const position = ui.position.value;
  const selected = steps[position]?.step ?? -1;
  const drawn = lines
    .filter(({ start, end }) => isDrawn(start, end, rows))
    .flatMap((line) => line.branches.map((branch) => ({ line, branch })))
    .filter(({ line, branch }) => isDrawn(line.start, branch.row, rows));
  const isSelected = ({ copy }: LineBranch): boolean =>
    [copy.sentAt, copy.receivedAt, copy.lostAt].includes(selected);
  const inFront = drawn.filter(({ branch }) => isSelected(branch));
  return (
    <svg
      class="lanes"
      aria-hidden="true"
      style={{ left: `${left}px`, top: `${rows.first * places.rowHeight}px` }}
      width={places.width}
      height={height}
      viewBox={`0 ${rows.first * places.rowHeight} ${places.width} ${height}`}
    >
      <Lanes ui={ui} places={places} />
      {[...drawn.filter(({ branch }) => !isSelected(branch)), ...inFront].map(({ line, branch }) =>
        messageLine(line, branch, places, isSelected(branch)),
      )}
      {lines
        .filter(({ waiting, start }) => waiting.length > 0 && isDrawn(start, start, rows))
        .map((line) => stub(line, places))}
      {shown.slice(rows.first, rows.end).map((at, n) => (
        <Marks key={at} ui={ui} at={at} row={rows.first + n} places={places} values={values} />
      ))}
      {texts.map(({ kind, row, x, width, anchor, level, text, note }) => {
        const y = places.yOf(row) + BASELINES[level];
        const role = kind === "role" ? ` r${diagram.roles?.bands.get(text)}` : "";
        return (
          <g
            key={`${row} ${level} ${x}`}
            class={`text ${kind}${role}${shown[row] === position ? " selected" : ""}`}
          >
            <rect x={anchor === "start" ? x - 1 : x - width - 1} y={y - 9} width={width + 2} height="11" />
            <text x={x} y={y} text-anchor={anchor}>
              {text}
              {note !== "" && <tspan class="text-note"> {note}</tspan>}
            </text>
          </g>
        );
      })}
    </svg>
  );
}

const widths = new Map<string, number>();
let context: CanvasRenderingContext2D | null = null;

/** Returns the width of a text in the page's font. `style` is the weight and the size. The result is cached. */
export function measured(text: string, style: string): number {
  return widths.getOrInsertComputed(style + text, () => {
    context ??= document.createElement("canvas").getContext("2d");
    if (context === null) return 0;
    context.font = `${style} ${getComputedStyle(document.body).fontFamily}`;
    return context.measureText(text).width;
  });
}

const measure: Measure = (text, isBold) => measured(text, `${isBold ? 700 : 400} 11.5px`);

function valuesIn(ui: UiState, rows: RowWindow): LaneText[] {
  const steps = ui.steps.value;
  const lanes = [...ui.lanes.value.entries()].filter(([, { kind }]) => kind === "variable");
  return ui.shown.value.slice(rows.first, rows.end).flatMap((at, n) =>
    lanes.flatMap(([lane, { name }]): LaneText[] => {
      const text = valueChange(name, steps[at - 1] ?? null, steps[at]);
      return text === null ? [] : [{ row: rows.first + n, lane, text }];
    }),
  );
}

/** Draws the lanes. A node's roles are bands along its lane, each with a pattern and a colour. One role has none. */
function Lanes({ ui, places }: Pick<PictureProps, "ui" | "places">) {
  const shown = ui.shown.value;
  const { roles } = ui.diagram.value;
  const [top, bottom] = [places.yOf(0), places.yOf(shown.length - 1) + 20];
  const yAt = (position: number | undefined): number =>
    position === undefined ? bottom : places.yOf(rowOf(shown, position));
  return (
    <g>
      {ui.lanes.value.map(({ name, kind }, at) => {
        const x = places.xOf(at);
        return (
          <g key={name}>
            {name === ui.selectedLane.value && (
              <line class="lane-selected" x1={x} x2={x} y1={0} y2={bottom} />
            )}
            <line class={`lane ${kind}`} x1={x} x2={x} y1={top} y2={bottom} />
            {kind === "node" &&
              roles?.of.get(name)?.map(({ since, value }, n, own) => {
                const role = roles.bands.get(value)!;
                return (
                  role > 0 && (
                    <RoleBand key={since} role={role} x={x} from={yAt(since)} to={yAt(own[n + 1]?.since)} />
                  )
                );
              })}
            {ui.down.value.get(name)?.map(({ start, end }) => {
              const [from, to] = [places.yOf(start), Math.min(bottom, places.yOf(end))];
              return <line key={start} class="lane-down" x1={x} x2={x} y1={from} y2={to} />;
            })}
          </g>
        );
      })}
    </g>
  );
}

const CORNER = 7;

function messageLine(line: MessageLine, branch: LineBranch, places: Places, selected: boolean) {
  const { from, side, start } = line;
  const { fate, copy } = branch;
  const { x, y, end, last, inwards } = courseOf(line, branch, places);
  const style = FATE_STYLES[fate];
  const isCopy = fate === "copy" || (copy.duplicateOf !== null && copy.receivedAt === null);
  const isSent = Number.isInteger(start);
  const path = [
    isSent ? `M${places.xOf(from) + side * 4} ${y}Q${x} ${y} ${x} ${y + CORNER}` : `M${x} ${y}`,
    `V${end - CORNER}Q${x} ${end} ${x + inwards * CORNER} ${end}`,
    `H${last}`,
  ].join("");
  return (
    <g key={copy.id} class={`line ${fate}${selected ? " selected" : ""}`}>
      <path class="line-path" d={path} stroke-dasharray={style.dash} />
      {style.double && <path class="line-inner" d={path} />}
      {isCopy && <path class="line-fork" d={`M${x} ${y}l6 6l-6 6l-6 -6z`} />}
      <g transform={`translate(${last} ${end}) scale(${inwards} 1)`}>{style.end}</g>
    </g>
  );
}

/** Draws a message that is still in flight at the end of the trace, as a short line that ends in a ring. */
function stub({ from, side, start, track }: MessageLine, places: Places) {
  const [x, y] = [places.xOf(from), places.yOf(start)];
  return (
    <g key={`${start} ${side} ${track}`} class="line waiting">
      <path class="line-path" d={`M${x + side * 5} ${y + 5}l${side * 5} 6`} />
      <circle class="line-ring" cx={x + side * 13} cy={y + 13} r="3" />
    </g>
  );
}

interface MarksProps extends Pick<PictureProps, "ui" | "places"> {
  readonly at: number;
  readonly row: number;
  readonly values: readonly LaneText[];
}

/** Draws a step's mark on its lane, and the values that the step wrote to variable lanes. */
function Marks({ ui, at, row, places, values }: MarksProps) {
  const step = ui.steps.value[at];
  const { look, lane } = ui.diagram.value.marks[at];
  const lanes = ui.lanes.value;
  const y = places.yOf(row);
  const here = lanes.findIndex(({ name }) => name === lane);
  const isRelevant = step.relevant && at > 0;
  const isSelected = ui.position.value === at;
  const made = values.filter((value) => value.row === row);
  const own = `own${step.fault ? " fault" : ""}${isSelected ? " selected" : ""}`;
  const marks = made.map(({ lane: on, text }) => {
    const [x, width] = [places.xOf(on), valueWidth(text, places.gap)];
    return (
      <g key={on} class={`value-box ${on === here ? own : ""}`}>
        <rect x={x - width / 2} y={y - 10} width={width} height="20" rx="4" />
        <text x={x} y={y + 4} text-anchor="middle">
          {valueText(text, places.gap)}
        </text>
      </g>
    );
  });
  if (look === "initial")
    return (
      <g>
        {lanes.map(({ name, kind }, n) =>
          kind === "variable" ? null : (
            <line key={name} class="lane-start" x1={places.xOf(n) - 7} x2={places.xOf(n) + 7} y1={y} y2={y} />
          ),
        )}
        {marks}
      </g>
    );
  return (
    <g>
      {(look === "partition" || look === "heal") &&
        lanes[here]?.kind !== "node" &&
        across(look, y, places.width)}
      {here >= 0 && !made.some(({ lane: on }) => on === here) && (
        <LaneMark look={look} x={places.xOf(here)} y={y} selected={isSelected} relevant={isRelevant} />
      )}
      {marks}
    </g>
  );
}
