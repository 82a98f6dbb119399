/**
 * The UI state: the selected trace and step, the filters, and the data derived from them. All of it is in signals, so a
 * component is redrawn only when a value that it read has changed.
 */

import { computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import { repeats } from "../report/lasso.ts";
import { useNotation } from "../report/notation.ts";
import type { TraceStep } from "../walk/trace.ts";
import { type Diagram, diagramOf, downRows, rowOf, shownSteps } from "./diagram/diagram.ts";
import { linesOf } from "./diagram/lines.ts";
import { addressOf, carriedIn, type LinkTarget, targetOf } from "./link.ts";
import type { ReportSource } from "./report-source.ts";
import { LINK, type ShownTrace, type Snapshot } from "./source.ts";

export type Theme = "light" | "dark" | "system";

/** A trace with more steps than this opens with only the causes of the failure shown. */
const LONG = 20;

export type UiState = ReturnType<typeof createUiState>;

/** `reports` is null on a live page. */
export function createUiState(source: ReadonlySignal<Snapshot>, reports: ReportSource | null) {
  const isLive = reports === null;
  // A live page manages its URL itself (see live.ts), and always opens at the last step.
  const start = targetOf(isLive ? "" : location.hash);
  const snapshot = signal(source.value);
  const traceAt = signal(Math.min(start.trace, snapshot.value.traces.length - 1));
  const hiddenLanes = signal<ReadonlySet<string>>(new Set());
  /** The user's choice for `causeOnly`. Null until the user chooses, so that the trace's default applies. */
  const causeChoice = signal<boolean | null>(null);
  /** A status message for screen readers. */
  const notice = signal("");

  const trace = computed<ShownTrace>(() => snapshot.value.traces[traceAt.value] ?? snapshot.value.traces[0]);
  const steps = computed(() => trace.value.steps);
  /** The position of the first step of a lasso's loop; null if no step repeats. */
  const loopStart = computed(() => {
    const ending = trace.value.failure?.ending;
    return ending !== undefined && repeats(ending, steps.value.length - 1) ? ending.loopTo + 1 : null;
  });
  const wanted = signal(start.step);
  /** The position of the selected step; -1 if the trace is empty. */
  const position = computed(() => Math.min(Math.max(0, wanted.value), steps.value.length - 1));
  const diagram = computed<Diagram>(() => diagramOf(trace.value, snapshot.value.subject));
  const lanes = computed(() => diagram.value.lanes.filter(({ name }) => !hiddenLanes.value.has(name)));
  /** Whether only the causes of the failure are shown. This is the default for a long trace. */
  const causeOnly = computed(
    () => causeChoice.value ?? (steps.value.length - 1 > LONG && diagram.value.chain.size > 0),
  );
  const shown = computed(() =>
    shownSteps(steps.value, diagram.value, { hiddenLanes: hiddenLanes.value, causeOnly: causeOnly.value }),
  );
  const laneNames = computed(() => lanes.value.map(({ name }) => name));

  // The listener is also called at once, so the notation is set before any value is formatted.
  source.subscribe((now) => {
    useNotation(now.subject.declared.notation);
    const was = steps.peek().length;
    const shown = snapshot.peek().traces;
    snapshot.value = now;
    if (!isLive && snapshot.peek().traces !== shown) selectTrace(0);
    // When a live path grows or shrinks, select its last step.
    if (isLive && steps.peek().length !== was) wanted.value = steps.peek().length - 1;
  });

  /** Selects a step. If the step is hidden, clears the filters. */
  function select(at: number): void {
    const to = Math.min(Math.max(0, at), steps.value.length - 1);
    if (!shown.value.includes(to)) showAll();
    wanted.value = to;
  }

  /** Moves the selection by `rows` visible rows. From the last step of a lasso, +1 goes to the start of the loop. */
  function move(rows: number): void {
    if (shown.value.length === 0) return;
    const row = rowOf(shown.value, position.value);
    const from = Number.isInteger(row) ? row : rows > 0 ? Math.floor(row) : Math.ceil(row);
    const last = shown.value.length - 1;
    const again = loopStart.value;
    if (again !== null && rows === 1 && from === last) {
      wanted.value = shown.value.find((at) => at >= again)!;
      return;
    }
    wanted.value = shown.value[Math.min(Math.max(0, from + rows), last)];
  }

  /** Selects the next or the previous step that the failed property depends on. */
  function moveToRelevant(direction: 1 | -1): void {
    for (let at = position.value + direction; at >= 0 && at < steps.value.length; at += direction)
      if (steps.value[at].relevant) {
        select(at);
        return;
      }
    notice.value = direction > 0 ? "No later step is marked ★" : "No earlier step is marked ★";
  }

  function selectTrace(at: number): void {
    traceAt.value = at;
    hiddenLanes.value = new Set();
    causeChoice.value = null;
    wanted.value = Number.POSITIVE_INFINITY;
  }

  function toggleLane(name: string): void {
    const next = new Set(hiddenLanes.value);
    if (!next.delete(name)) next.add(name);
    // A diagram without lanes would be empty, so hiding the last lane shows all lanes again.
    hiddenLanes.value = next.size === diagram.value.lanes.length ? new Set() : next;
    selectShown();
  }

  function showCauseOnly(only: boolean): void {
    causeChoice.value = only;
    selectShown();
  }

  function showAll(): void {
    hiddenLanes.value = new Set();
    causeChoice.value = false;
  }

  /** If a filter has hidden the selected step, selects the closest shown step before it. */
  function selectShown(): void {
    if (shown.value.length === 0) return;
    wanted.value = shown.value[Math.floor(rowOf(shown.value, position.value))];
  }

  function open(target: LinkTarget): void {
    traceAt.value = Math.min(target.trace, snapshot.value.traces.length - 1);
    select(target.step);
  }

  // Show the step that the URL names, even if the default filter would hide it.
  if (Number.isFinite(start.step)) select(start.step);

  return {
    reports,
    snapshot,
    traceAt,
    trace,
    steps,
    loopStart,
    position,
    step: computed<TraceStep | null>(() => steps.value[position.value] ?? null),
    before: computed<TraceStep | null>(() => steps.value[position.value - 1] ?? null),
    diagram,
    lanes,
    shown,
    lines: computed(() => linesOf(steps.value, diagram.value, shown.value, laneNames.value)),
    /** For each lane: the row intervals in which its node is down. */
    down: computed(
      () => new Map(laneNames.value.map((lane) => [lane, downRows(diagram.value, shown.value, lane)])),
    ),
    hiddenLanes,
    causeOnly,
    search: signal(""),
    changedOnly: signal(false),
    whyOpen: signal(true),
    theme: signal<Theme>("system"),
    helpOpen: signal(false),
    /** While this is true, all rows are drawn instead of only the visible rows. */
    printing: signal(false),
    notice,
    select,
    move,
    moveToRelevant,
    selectTrace,
    toggleLane,
    showCauseOnly,
    showAll,
    open,
  };
}

/** Keeps the URL fragment and the selected step in sync, in both directions. */
export function followAddress(ui: UiState): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  effect(() => {
    const target = { trace: ui.traceAt.value, step: Math.max(0, ui.position.value) };
    // Debounce: browsers allow only a few hundred URL changes per minute, and a held key makes more.
    clearTimeout(timer);
    timer = setTimeout(() => {
      const carried = ui.snapshot.peek().opened?.from === LINK ? carriedIn(location.hash) : "";
      const address = addressOf(target, carried);
      if (location.hash !== address) history.replaceState(null, "", address);
    }, 200);
  });
  addEventListener("hashchange", () => ui.open(targetOf(location.hash)));
}
