/** Renders the space-time diagram, with one row per step and the lanes beside the rows. Draws only the visible rows. */

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { plural } from "../../../base/text/layout.ts";
import type { TraceStep } from "../../../engine/step/trace.ts";
import { deliveryText } from "../../../report/library.ts";
import type { UiState } from "../ui-state.ts";
import { announcementOf, marksText, summaryOf } from "../words.ts";
import type { Diagram } from "./diagram.ts";
import { EndingRow, endingText } from "./ending.tsx";
import { roleAt } from "./lanes.ts";
import { Legend } from "./legend.tsx";
import { measured, Picture } from "./picture.tsx";
import { FOOT, NARROW_ROW, placesOf, ROW } from "./places.ts";
import { Icon } from "./shapes.tsx";
import { scrollFor, windowOf } from "./window.ts";

/** Width limits of the text column. It grows to fit the longest action, if the lanes leave enough room. */
const TEXT_MIN = 230;
const TEXT_MAX = 420;
/**
 * Limits of the distance between lanes, in pixels. LANE_MIN fits most message names. Spare width goes to the text
 * column first.
 */
const LANE_MIN = 92;
const LANE_MAX = 230;
/**
 * The narrow layout is used below this width, or if the lanes do not fit. It puts each row's text above the lanes, and
 * lets the distance between lanes shrink to NARROW_LANE_MIN.
 */
const NARROW = 600;
const NARROW_LANE_MIN = 62;
/** The width before an action's name: a step number of up to three digits, and the icons. */
const TEXT_START = 92;
const DIGIT = 10;
/** The height of the lane headers, without and with the line that shows each node's role. */
const HEAD = 32;
const ROLE_HEAD = 46;
/** A click selects a lane up to this many pixels from its line. */
const LANE_REACH = 14;

export function DiagramPanel({ ui }: { readonly ui: UiState }) {
  const scroller = useRef<HTMLDivElement>(null);
  const last = useRef<number | null>(null);
  const [size, setSize] = useState({ width: 900, height: 600 });
  const [top, setTop] = useState(0);
  const shown = ui.shown.value;
  const lanes = ui.lanes.value;
  const lines = ui.lines.value;
  const position = ui.position.value;
  const { roles } = ui.diagram.value;
  const head = lanes.length === 0 ? 0 : roles === null ? HEAD : ROLE_HEAD;
  const isNarrow = size.width < Math.max(NARROW, TEXT_MIN + lanes.length * LANE_MIN);
  const look = isNarrow && lanes.length > 0 ? NARROW_ROW : ROW;
  const isEndless = ui.trace.value.failure?.ending !== undefined;
  const rowCount = shown.length + (isEndless ? 1 : 0);

  useLayoutEffect(() => {
    const element = scroller.current!;
    const measure = (): void => setSize({ width: element.clientWidth, height: element.clientHeight });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  useEffect(() => {
    const element = scroller.current!;
    const row = shown.indexOf(position);
    if (row < 0) return;
    const room = element.clientHeight - head - FOOT;
    const wanted = scrollFor(row, element.scrollTop, room, look.height, rowCount);
    if (wanted !== element.scrollTop) element.scrollTop = wanted;
    // When the selection changes, scroll the whole page to the selected row too. Skip this on the first render, so that
    // the page opens at its top.
    if (last.current !== null && last.current !== position)
      scrollIntoWindow(element.getBoundingClientRect().top + head + row * look.height - wanted, look.height);
    last.current = position;
  }, [position, shown, rowCount, head, look, size.height]);

  const longest = useMemo(() => widthOf(ui.steps.value.map(({ action }) => action ?? "")), [ui.steps.value]);
  const text = isNarrow || lanes.length === 0 ? size.width : textWidth(ui, size.width, longest);
  const left = isNarrow ? 0 : text;
  const room = size.width - left - (isNarrow ? 0 : 16);
  const least = isNarrow ? NARROW_LANE_MIN : LANE_MIN;
  const gap = lanes.length === 0 ? 0 : Math.max(least, Math.min(LANE_MAX, room / lanes.length));
  const places = useMemo(() => placesOf(lines, lanes.length, gap, look), [lines, lanes, gap, look]);
  const width = Math.max(size.width, Math.ceil(left + places.width));
  const rows = ui.printing.value
    ? { first: 0, end: shown.length }
    : windowOf(top, size.height, look.height, shown.length);

  /** Selects the lane under a click. The buttons of the toolbar do the same for the keyboard. */
  const selectLaneAt = ({ clientX, target }: MouseEvent): void => {
    const element = scroller.current!;
    const x = clientX - element.getBoundingClientRect().left + element.scrollLeft - left;
    const isOnHead = (target as Element).closest(".lane-heads") !== null;
    const lane = lanes.find((_, at) => Math.abs(places.xOf(at) - x) <= (isOnHead ? gap / 2 : LANE_REACH));
    if (lane === undefined) return;
    if (isOnHead) ui.toggleLane(lane.name);
    else ui.selectLane(lane.name);
  };

  return (
    <section class={isNarrow ? "diagram narrow" : "diagram"} aria-label="Diagram">
      <Given ui={ui} />
      <Hidden ui={ui} />
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the buttons of the toolbar select lanes by keyboard */}
      <div
        ref={scroller}
        onClick={selectLaneAt}
        class="diagram-scroll"
        role="listbox"
        tabIndex={0}
        aria-label="Steps of the trace, in order"
        aria-activedescendant={`step-${position}`}
        onScroll={(event) => setTop(coarse(event.currentTarget.scrollTop, look.height))}
      >
        {lanes.length > 0 && (
          <div class="lane-heads" style={{ width: `${width}px`, height: `${head}px` }} aria-hidden="true">
            {lanes.map(({ name, kind }, at) => (
              <span
                key={name}
                class={`lane-head ${kind}${name === ui.selectedLane.value ? " selected" : ""}`}
                style={{ left: `${left + places.xOf(at)}px`, maxWidth: `${gap - 4}px` }}
              >
                {name}
                {roles !== null && kind === "node" && (
                  <span class={`lane-role r${roles.bands.get(roleAt(roles, name, position) ?? "")}`}>
                    {roleAt(roles, name, position)}
                  </span>
                )}
              </span>
            ))}
          </div>
        )}
        <div
          class={ui.loopStart.value === null ? "rows" : "rows repeating"}
          style={{ height: `${rowCount * look.height + FOOT}px`, width: `${width}px` }}
          role="presentation"
        >
          {shown.slice(rows.first, rows.end).map((at, n) => (
            <Row key={at} ui={ui} at={at} row={rows.first + n} textWidth={text} height={look.height} />
          ))}
          {lanes.length > 0 && <Picture ui={ui} places={places} rows={rows} left={left} />}
          <EndingRow ui={ui} rowHeight={look.height} middle={isNarrow ? 11 : look.middle} />
        </div>
      </div>
      <Legend ui={ui} />
    </section>
  );
}

/** Scrolls the page just enough to show a whole row below the sticky toolbar. */
function scrollIntoWindow(top: number, height: number): void {
  const upper = document.querySelector<HTMLElement>(".toolbar")?.offsetHeight ?? 0;
  if (top < upper) scrollBy(0, top - upper);
  else if (top + height > innerHeight) scrollBy(0, top + height - innerHeight);
}

function textWidth(ui: UiState, width: number, longest: number): number {
  const rest = width - ui.lanes.value.length * LANE_MIN - 16;
  const most = Math.min(TEXT_MAX, Math.max(TEXT_MIN, rest));
  const digits = String(ui.steps.value.length).length;
  const needed = Math.ceil(TEXT_START + DIGIT * Math.max(0, digits - 3) + longest);
  return Math.min(most, Math.max(TEXT_MIN, needed, Math.round(width * 0.34)));
}

/** Says that the trace starts after given steps, with a button that unfolds them. */
function Given({ ui }: { readonly ui: UiState }) {
  const count = ui.givenCount.value;
  if (count === 0) return null;
  const isUnfolded = ui.origin.value > 0;
  return (
    <p class="hidden-steps">
      <span>
        The trace starts after {plural(count, "given step")}.
        {isUnfolded && " The last given step has the number 0."}{" "}
      </span>
      <button type="button" aria-expanded={isUnfolded} onClick={() => ui.toggleGiven()}>
        {isUnfolded ? "Hide" : "Show"} the given steps
      </button>
    </p>
  );
}

/** Says how many steps are hidden, with a button that shows them. */
function Hidden({ ui }: { readonly ui: UiState }) {
  const steps = ui.steps.value;
  const hidden = steps.length - ui.shown.value.length;
  if (hidden === 0) return null;
  return (
    <p class="hidden-steps">
      <span>
        <b>
          {hidden} of {steps.length - 1} steps are hidden.
        </b>{" "}
        {ui.causeOnly.value && `${shownText(ui.diagram.value, ui.loopStart.value !== null)} `}
      </span>
      <button type="button" onClick={() => ui.showAll()}>
        Show all steps
      </button>
    </p>
  );
}

function shownText({ chain, mostRelevant }: Diagram, hasLoop: boolean): string {
  if (chain.size === 0) return `The diagram shows the steps marked ★${hasLoop ? ", and the loop" : ""}.`;
  return [...chain.keys()].every((step) => mostRelevant.has(step))
    ? "They did not lead to the values that were read."
    : "The diagram shows the main causes and their faults.";
}

/** Estimates the width of the widest text by measuring only the longest one. Measuring all would be slow. */
function widthOf(texts: readonly string[]): number {
  const longest = texts.reduce((one, other) => (other.length > one.length ? other : one), "");
  return measured(longest, "600 14px");
}

/** Rounds the scroll position down, so that a redraw happens only every few rows. `windowOf` draws spare rows. */
function coarse(scrollTop: number, rowHeight: number): number {
  return Math.floor(scrollTop / (COARSE_ROWS * rowHeight)) * COARSE_ROWS * rowHeight;
}

const COARSE_ROWS = 4;

interface RowProps {
  readonly ui: UiState;
  readonly at: number;
  readonly row: number;
  readonly textWidth: number;
  readonly height: number;
}

function Row({ ui, at, row, textWidth, height }: RowProps) {
  const steps = ui.steps.value;
  const step = steps[at];
  const mark = ui.diagram.value.marks[at];
  const selected = ui.position.value === at;
  const { subject } = ui.snapshot.value;
  const [head, tail] = nameParts(
    step.innerAction?.text.replace(/\(.*$/s, "") ?? step.actionName ?? step.action ?? "initial state",
  );
  // Memoized, because comparing states is the main cost here and every selection redraws all visible rows.
  const { announcement, summary } = useMemo(() => {
    const before = steps[at - 1] ?? null;
    return {
      announcement: announcementOf(steps[at], before, ui.last.value, subject.networks),
      summary: summaryOf(steps[at], before, subject),
    };
  }, [steps, at, subject]);
  const classes = ["row"];
  if (selected) classes.push("selected");
  if (step.relevant && at > 0) classes.push("relevant");
  if (step.fault) classes.push("fault");
  const lane = ui.selectedLane.value;
  if (lane !== null) classes.push(mark.lane === lane ? "of-lane" : "of-other-lane");
  const differs = at > 0 && step.step === ui.diagram.value.differsAt;
  if (differs) classes.push("differs");
  const skipped = row === 0 ? 0 : at - ui.shown.value[row - 1] - 1;
  if (skipped > 0) classes.push("after-hidden");
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keys of the list box select rows
    <div
      id={`step-${at}`}
      class={classes.join(" ")}
      role="option"
      // The list box keeps the focus, and its key handlers select the rows.
      tabIndex={-1}
      aria-selected={selected}
      aria-setsize={ui.shown.value.length}
      aria-posinset={row + 1}
      style={{ top: `${row * height}px`, height: `${height}px` }}
      onClick={() => ui.select(at)}
    >
      <span class="hidden">
        {announcement}
        {differs && " This is the first step that differs."}
        {endingText(ui, at)}
      </span>
      <span class="row-text" style={{ width: `${textWidth}px` }} aria-hidden="true">
        {skipped > 0 && <span class="row-skipped">{skipped} hidden</span>}
        <span class="row-number">{step.step}</span>
        <span class="row-mark" title={marksText(step, at, mark.look)}>
          {step.relevant && at > 0 ? <Icon name="star" /> : null}
          {step.fault ? <Icon name="bolt" /> : null}
        </span>
        <span class="row-lines">
          <span class="row-action">
            <span class="row-name">
              <span class="row-head">{head}</span>
              <span class="row-tail">{tail}</span>
            </span>
            <span class="row-arguments">{argumentsText(step) + deliveryText(step)}</span>
          </span>
          <span class="row-summary">
            {differs && <b class="row-differs">first difference </b>}
            {summary}
          </span>
        </span>
      </span>
    </div>
  );
}

/** Splits an action's name before its last word. That word is never truncated, as similar names often differ there. */
function nameParts(name: string): readonly [head: string, tail: string] {
  const at = name.search(/(?<=[a-z0-9])[A-Z][a-z0-9]*$/);
  return at < 0 ? [name, ""] : [name.slice(0, at), name.slice(at)];
}

/** Returns the text after the action's name, such as `(n1->n2)`. This text is never truncated. */
function argumentsText({ action, actionName }: TraceStep): string {
  return action !== null && actionName !== null && action.startsWith(actionName)
    ? action.slice(actionName.length)
    : "";
}
