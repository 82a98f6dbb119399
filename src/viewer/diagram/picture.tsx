/** Renders the SVG beside the rows: lanes, role bands, message lines, marks, values and labels. */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import type { UiState } from "../ui-state.ts";
import { type Diagram, rowOf } from "./diagram.ts";
import { valueChange } from "./lanes.ts";
import type { Branch, Line } from "./lines.ts";
import { courseOf, type Places } from "./places.ts";
import { Across, FATE_STYLES, LaneMark, RoleBand } from "./shapes.tsx";
import { BASELINES, type PlacedText, textsOf, type Value, valueText, valueWidth } from "./texts.ts";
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
  const height = Math.max(0, rows.end - rows.first) * places.rowHeight;
  const values = useMemo(() => valuesIn(ui, rows), [steps, shown, lanes, rows.first, rows.end]);
  const texts = useMemo(
    () => textsOf({ diagram, lines, lanes, shown, values, places, measure: measured }, rows),
    [diagram, lines, lanes, shown, values, places, rows.first, rows.end],
  );
  const position = ui.position.value;
  const selected = steps[position]?.step ?? -1;
  const drawn = lines
    .filter(({ start, end }) => isDrawn(start, end, rows))
    .flatMap((line) => line.branches.map((branch) => ({ line, branch })))
    .filter(({ line, branch }) => isDrawn(line.start, branch.row, rows));
  const isSelected = ({ copy }: Branch): boolean =>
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
      {[...drawn.filter(({ branch }) => !isSelected(branch)), ...inFront].map(({ line, branch }) => (
        <MessageLine
          key={branch.copy.id}
          line={line}
          branch={branch}
          places={places}
          selected={isSelected(branch)}
        />
      ))}
      {lines
        .filter(({ waiting, start }) => waiting.length > 0 && isDrawn(start, start, rows))
        .map((line) => (
          <Stub key={`${line.start} ${line.side} ${line.track}`} line={line} places={places} />
        ))}
      {shown.slice(rows.first, rows.end).map((at, n) => (
        <Marks key={at} ui={ui} at={at} row={rows.first + n} places={places} values={values} />
      ))}
      {texts.map((text) => (
        <Text
          key={`${text.row} ${text.level} ${text.x}`}
          text={text}
          places={places}
          selected={text.row === shown.indexOf(position)}
          roles={diagram.roles?.values ?? []}
        />
      ))}
    </svg>
  );
}

const widths = new Map<string, number>();
let context: CanvasRenderingContext2D | null = null;

/** Returns the width of a text in the font of labels. The result is cached. */
function measured(text: string, isBold: boolean): number {
  const font = `${isBold ? 700 : 400} 11.5px`;
  const known = widths.get(font + text);
  if (known !== undefined) return known;
  context ??= document.createElement("canvas").getContext("2d")!;
  context.font = `${font} ${getComputedStyle(document.body).fontFamily}`;
  const { width } = context.measureText(text);
  widths.set(font + text, width);
  return width;
}

function valuesIn(ui: UiState, rows: RowWindow): Value[] {
  const steps = ui.steps.value;
  const lanes = [...ui.lanes.value.entries()].filter(([, { kind }]) => kind === "variable");
  return ui.shown.value.slice(rows.first, rows.end).flatMap((at, n) =>
    lanes.flatMap(([lane, { name }]): Value[] => {
      const text = valueChange(name, steps[at - 1] ?? null, steps[at]);
      return text === null ? [] : [{ row: rows.first + n, lane, text }];
    }),
  );
}

function Lanes({ ui, places }: { readonly ui: UiState; readonly places: Places }) {
  const shown = ui.shown.value;
  const { roles } = ui.diagram.value;
  const [top, bottom] = [places.yOf(0), places.yOf(0) + (shown.length - 1) * places.rowHeight + 20];
  return (
    <g>
      {ui.lanes.value.map(({ name, kind }, at) => {
        const x = places.xOf(at);
        return (
          <g key={name}>
            <line class={`lane ${kind}`} x1={x} x2={x} y1={top} y2={bottom} />
            {roles !== null && kind === "node" && (
              <RoleBands {...{ roles, shown, places, x, bottom }} node={name} />
            )}
            {(ui.down.value.get(name) ?? []).map(({ start, end }) => (
              <line
                key={start}
                class="lane-down"
                x1={x}
                x2={x}
                y1={places.yOf(start)}
                y2={Math.min(bottom, places.yOf(end))}
              />
            ))}
          </g>
        );
      })}
    </g>
  );
}

interface RoleBandsProps {
  readonly roles: NonNullable<Diagram["roles"]>;
  readonly shown: readonly number[];
  readonly places: Places;
  readonly x: number;
  readonly bottom: number;
  readonly node: string;
}

/** Draws a node's roles as bands along its lane, each with a pattern and a colour. The first role has no band. */
function RoleBands({ roles, shown, places, x, bottom, node }: RoleBandsProps) {
  const own = roles.of.get(node) ?? [];
  return (
    <>
      {own.map(({ since, value }, at) => {
        const role = roles.values.indexOf(value);
        const until = own[at + 1]?.since;
        const end = until === undefined ? bottom : places.yOf(rowOf(shown, until));
        if (role === 0) return null;
        return <RoleBand key={since} role={role} x={x} from={places.yOf(rowOf(shown, since))} to={end} />;
      })}
    </>
  );
}

interface MessageLineProps {
  readonly line: Line;
  readonly branch: Branch;
  readonly places: Places;
  readonly selected: boolean;
}

const CORNER = 7;

function MessageLine({ line, branch, places, selected }: MessageLineProps) {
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
    <g class={`line ${fate}${selected ? " selected" : ""}`}>
      <path class="line-path" d={path} stroke-dasharray={style.dash} />
      {style.double && <path class="line-inner" d={path} />}
      {isCopy && <path class="line-fork" d={`M${x} ${y}l6 6l-6 6l-6 -6z`} />}
      <g transform={`translate(${last} ${end}) scale(${inwards} 1)`}>{style.end}</g>
    </g>
  );
}

/** Draws a message that is still in flight at the end of the trace, as a short line that ends in a ring. */
function Stub({ line: { from, side, start }, places }: { readonly line: Line; readonly places: Places }) {
  const [x, y] = [places.xOf(from), places.yOf(start)];
  return (
    <g class="line waiting">
      <path class="line-path" d={`M${x + side * 5} ${y + 5}l${side * 5} 6`} />
      <circle class="line-ring" cx={x + side * 13} cy={y + 13} r="3" />
    </g>
  );
}

interface MarksProps {
  readonly ui: UiState;
  readonly at: number;
  readonly row: number;
  readonly places: Places;
  readonly values: readonly Value[];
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
  const marks: ComponentChildren[] = made.map(({ lane: on, text }) => (
    <ValueBox
      key={on}
      x={places.xOf(on)}
      y={y}
      text={text}
      gap={places.gap}
      look={on === here ? `own${step.fault ? " fault" : ""}${isSelected ? " selected" : ""}` : ""}
    />
  ));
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
      {(look === "partition" || look === "heal") && lanes[here]?.kind !== "node" && (
        <Across look={look} y={y} width={places.width} />
      )}
      {here >= 0 && !made.some(({ lane: on }) => on === here) && (
        <LaneMark look={look} x={places.xOf(here)} y={y} selected={isSelected} relevant={isRelevant} />
      )}
      {marks}
    </g>
  );
}

interface ValueBoxProps {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly gap: number;
  readonly look: string;
}

function ValueBox({ x, y, text, gap, look }: ValueBoxProps) {
  const width = valueWidth(text, gap);
  return (
    <g class={`value-box ${look}`}>
      <rect x={x - width / 2} y={y - 10} width={width} height="20" rx="4" />
      <text x={x} y={y + 4} text-anchor="middle">
        {valueText(text, gap)}
      </text>
    </g>
  );
}

interface TextProps {
  readonly text: PlacedText;
  readonly places: Places;
  readonly selected: boolean;
  readonly roles: readonly string[];
}

function Text({ text, places, selected, roles }: TextProps) {
  const { kind, row, x, width, anchor, level } = text;
  const y = places.yOf(row) + BASELINES[level];
  const role = kind === "role" ? ` r${roles.indexOf(text.text)}` : "";
  return (
    <g class={`text ${kind}${role}${selected ? " selected" : ""}`}>
      <rect x={anchor === "start" ? x - 1 : x - width - 1} y={y - 9} width={width + 2} height="11" />
      <text x={x} y={y} text-anchor={anchor}>
        {text.text}
        {text.note !== "" && <tspan class="text-note"> {text.note}</tspan>}
      </text>
    </g>
  );
}
