/**
 * The UI state: the selected trace and step, the filters, and the data derived from them. All of it is in signals, so a
 * component is redrawn only when a value that it read has changed.
 */

import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { TraceStep } from "../../engine/step/trace.ts";
import type { ShownTrace, Snapshot } from "../../report/formats/page-data.ts";
import { repeats } from "../../report/lasso.ts";
import { useNotation } from "../../report/notation.ts";
import { type Diagram, diagramOf, downRows, rowOf, shownSteps } from "./diagram/diagram.ts";
import { linesOf } from "./diagram/lines.ts";
import { addressIn, type LinkTarget } from "./link.ts";
import type { ReportSource } from "./report-source.ts";
import type { Theme } from "./theme.ts";

/** A trace with more steps than this opens with only its key steps shown. */
const LONG = 20;

export class UiState {
  /** Null on a live page. */
  readonly reports: ReportSource | null;
  readonly snapshot: Signal<Snapshot>;
  readonly traceAt = signal(0);
  /** The step that the user asked for. It may lie beyond the end of the trace. */
  readonly #wanted = signal(Number.POSITIVE_INFINITY);
  readonly search = signal("");
  readonly changedOnly = signal(false);
  readonly whyOpen = signal(true);
  readonly theme = signal<Theme>("system");
  readonly helpOpen = signal(false);
  /** While this is true, all rows are drawn instead of only the visible rows. */
  readonly printing = signal(false);
  readonly hiddenLanes = signal<ReadonlySet<string>>(new Set());
  /** The name of the lane that the user has selected, or null. */
  readonly selectedLane = signal<string | null>(null);
  /** The user's choice for `causeOnly`. Null until the user chooses, so that the trace's default applies. */
  readonly #causeChoice = signal<boolean | null>(null);
  /** A status message for screen readers. */
  readonly notice = signal("");

  readonly trace = computed<ShownTrace>(
    () => this.snapshot.value.traces[this.traceAt.value] ?? this.snapshot.value.traces[0],
  );
  /** The number of steps of `m.startAfter` that precede the trace. */
  readonly givenCount = computed(() => (this.trace.value.steps[0]?.given?.length ?? 1) - 1);
  readonly #isUnfolded = signal(false);
  /** The position of step 0 in `steps`. It is above 0 while the given steps are unfolded. */
  readonly origin = computed(() => (this.#isUnfolded.value ? this.givenCount.value : 0));
  readonly steps = computed(() => {
    const { steps } = this.trace.value;
    return this.origin.value === 0 ? steps : [...steps[0].given!, ...steps.slice(1)];
  });
  /** The number of the last step. */
  readonly last = computed(() => this.trace.value.steps.length - 1);
  /** The position of the first step of a lasso's loop; null if no step repeats. */
  readonly loopStart = computed(() => {
    const ending = this.trace.value.failure?.ending;
    return ending !== undefined && repeats(ending, this.last.value)
      ? this.origin.value + ending.loopTo + 1
      : null;
  });
  /** The position of the selected step; -1 if the trace is empty. */
  readonly position = computed(() => Math.min(Math.max(0, this.#wanted.value), this.steps.value.length - 1));
  readonly diagram = computed<Diagram>(() =>
    diagramOf({ ...this.trace.value, steps: this.steps.value }, this.snapshot.value.subject),
  );
  readonly lanes = computed(() =>
    this.diagram.value.lanes.filter(({ name }) => !this.hiddenLanes.value.has(name)),
  );
  /** The key steps are the causes of the failure. If those are unknown, as in a replay, they are the steps marked ★. */
  readonly hasKeySteps = computed(
    () =>
      this.diagram.value.chain.size > 0 || this.steps.value.some(({ relevant }, at) => relevant && at > 0),
  );
  /** Whether only the key steps are shown. This is the default for a long counterexample in a report, except a lasso. */
  readonly causeOnly = computed(() => {
    const { failure } = this.trace.value;
    const isLong = this.reports !== null && this.last.value > LONG;
    const hasEnd = failure !== null && failure.ending === undefined;
    return this.hasKeySteps.value && (this.#causeChoice.value ?? (isLong && hasEnd));
  });
  readonly shown = computed(() =>
    shownSteps(this.steps.value, this.diagram.value, {
      hiddenLanes: this.hiddenLanes.value,
      causeOnly: this.causeOnly.value,
    }),
  );
  readonly #laneNames = computed(() => this.lanes.value.map(({ name }) => name));
  readonly step = computed<TraceStep | null>(() => this.steps.value[this.position.value] ?? null);
  readonly before = computed<TraceStep | null>(() => this.steps.value[this.position.value - 1] ?? null);
  readonly lines = computed(() =>
    linesOf(this.steps.value, this.diagram.value, this.shown.value, this.#laneNames.value),
  );
  /** For each lane: the row intervals in which its node is down. */
  readonly down = computed(
    () =>
      new Map(
        this.#laneNames.value.map((lane) => [lane, downRows(this.diagram.value, this.shown.value, lane)]),
      ),
  );

  constructor(source: ReadonlySignal<Snapshot>, reports: ReportSource | null) {
    this.reports = reports;
    this.snapshot = signal(source.value);
    // The listener is also called at once, so the notation is set before any value is formatted.
    source.subscribe((now) => this.#showSnapshot(now));
  }

  #showSnapshot(now: Snapshot): void {
    useNotation(now.subject.declared);
    const before = this.snapshot.peek();
    this.snapshot.value = now;
    if (this.reports !== null && now.traces !== before.traces) this.selectTrace(0);
    // When a live path changes, select its last step.
    if (now.pathLink !== before.pathLink) this.#wanted.value = Number.POSITIVE_INFINITY;
  }

  /** Selects a step. If the step is hidden, clears the filters. */
  select(at: number): void {
    const to = Math.min(Math.max(0, at), this.steps.value.length - 1);
    if (!this.shown.value.includes(to)) this.showAll();
    this.#wanted.value = to;
  }

  /** Moves the selection by `rows` visible rows. From the last step of a lasso, +1 goes to the start of the loop. */
  move(rows: number): void {
    if (this.shown.value.length === 0) return;
    const row = rowOf(this.shown.value, this.position.value);
    const from = Number.isInteger(row) ? row : rows > 0 ? Math.floor(row) : Math.ceil(row);
    const last = this.shown.value.length - 1;
    const again = this.loopStart.value;
    if (again !== null && rows === 1 && from === last) {
      this.#wanted.value = this.shown.value.find((at) => at >= again)!;
      return;
    }
    this.#wanted.value = this.shown.value[Math.min(Math.max(0, from + rows), last)];
  }

  /** Selects the next or the previous step that the failed property depends on. */
  moveToRelevant(direction: 1 | -1): void {
    for (let at = this.position.value + direction; at >= 0 && at < this.steps.value.length; at += direction)
      if (this.steps.value[at].relevant) {
        this.select(at);
        return;
      }
    this.notice.value = direction > 0 ? "No later step is marked ★" : "No earlier step is marked ★";
  }

  selectTrace(at: number): void {
    this.traceAt.value = at;
    this.selectedLane.value = null;
    this.hiddenLanes.value = new Set();
    this.#causeChoice.value = null;
    this.#isUnfolded.value = false;
    this.#wanted.value = Number.POSITIVE_INFINITY;
  }

  /** Unfolds or folds the steps of `m.startAfter`, and selects the first row. */
  toggleGiven(): void {
    this.#isUnfolded.value = !this.#isUnfolded.value;
    this.#wanted.value = 0;
  }

  /** Selects a lane, and shows it if it is hidden. */
  selectLane(name: string): void {
    this.selectedLane.value = name;
    if (this.hiddenLanes.value.has(name))
      this.hiddenLanes.value = new Set([...this.hiddenLanes.value].filter((one) => one !== name));
  }

  toggleLane(name: string): void {
    if (this.selectedLane.value === name) this.selectedLane.value = null;
    else this.selectLane(name);
  }

  hideLane(name: string): void {
    const next = new Set(this.hiddenLanes.value).add(name);
    // A diagram without lanes would be empty, so hiding the last lane shows all lanes again.
    this.hiddenLanes.value = next.size === this.diagram.value.lanes.length ? new Set() : next;
    this.selectedLane.value = null;
    this.#selectShown();
  }

  showCauseOnly(only: boolean): void {
    this.#causeChoice.value = only;
    this.#selectShown();
  }

  showAll(): void {
    this.hiddenLanes.value = new Set();
    this.#causeChoice.value = false;
  }

  /** If a filter has hidden the selected step, selects the closest shown step before it. */
  #selectShown(): void {
    if (this.shown.value.length === 0) return;
    this.#wanted.value = this.shown.value[Math.floor(rowOf(this.shown.value, this.position.value))];
  }

  /** Returns the URL fragment that selects the step at a position. */
  addressAt(position: number): string {
    const step = Math.max(0, position) - this.origin.value;
    return addressIn(this.snapshot.value, { trace: this.traceAt.value, step });
  }

  /** Shows the step that a URL names, even if the default filter would hide it. */
  open(target: LinkTarget): void {
    this.traceAt.value = Math.min(target.trace, this.snapshot.value.traces.length - 1);
    if (target.step < 0) this.#isUnfolded.value = true;
    this.select(this.origin.value + target.step);
  }
}
