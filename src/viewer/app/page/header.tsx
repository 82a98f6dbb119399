/** The page header, with the run, its verdict and the choice of trace, and the toolbar. */

import { type ComponentChildren, Fragment } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { PageHeader } from "../../../report/formats/page-data.ts";
import { outcomeWords, TONES } from "../../../report/outcome.ts";
import { addressOf } from "../link.ts";
import type { ReportSource } from "../report-source.ts";
import type { Theme } from "../theme.ts";
import type { UiState } from "../ui-state.ts";
import { CopyButton } from "./copy-button.tsx";
import { Story } from "./story.tsx";
import { Summary, SummaryList, showsSummary } from "./summary.tsx";

export function Header({ ui }: { readonly ui: UiState }) {
  const { subject, traces } = ui.snapshot.value;
  const { reports } = ui;
  // A report without a trace has room for all details.
  const isBare = reports !== null && ui.steps.value.length === 0;
  return (
    <header class="head">
      <div class="head-line">
        <h1>
          {subject.spec} <span class="faint">{subject.file}</span>
        </h1>
        {subject.verdict !== null && (
          <span class={`verdict ${LOOKS[TONES[subject.verdict]]}`}>{outcomeWords(subject.verdict)}</span>
        )}
        {reports === null && <span class="verdict live">exploring</span>}
        <span class="grow" />
        {!isBare && (
          <details class="about">
            <summary title="The command, parameters, bounds and counts">Run details</summary>
            <Facts subject={subject} />
            {!showsSummary(ui) && <SummaryList lines={subject.summary ?? []} sizes={subject.sizeRows} />}
          </details>
        )}
        {subject.command !== "" && (
          <CopyButton label="Copy the command" text={() => subject.command} ui={ui} />
        )}
        {reports !== null && ui.steps.value.length > 0 && (
          <CopyButton
            label="Copy a link with the trace"
            text={() => linkWithTrace(ui)}
            without="The trace is too long for a link; send the JSON report instead"
            ui={ui}
          />
        )}
        {reports !== null && <OpenReport reports={reports} />}
        <ThemeSwitch ui={ui} />
        <button type="button" onClick={() => (ui.helpOpen.value = true)} aria-keyshortcuts="?">
          Help <kbd>?</kbd>
        </button>
      </div>
      <OpenedLine ui={ui} />
      <Story ui={ui} />
      <Summary ui={ui} />
      {isBare && <Facts subject={subject} />}
      {traces.length > 1 && (
        <label class="trace-choice">
          Counterexample{" "}
          <select
            value={String(ui.traceAt.value)}
            onChange={(event) => ui.selectTrace(Number(event.currentTarget.value))}
          >
            {traces.map((trace, at) => (
              <option key={trace.title} value={String(at)}>
                {at + 1} of {traces.length}: {trace.title}
              </option>
            ))}
          </select>
        </label>
      )}
    </header>
  );
}

async function linkWithTrace(ui: UiState): Promise<string | null> {
  const carried = await ui.reports!.link(ui.traceAt.value);
  if (carried === null) return null;
  return (
    location.href.replace(/#.*$/s, "") +
    addressOf({ trace: 0, step: ui.position.value - ui.origin.value }, { carried })
  );
}

/** Opens the JSON report of another run, from a file dialog or from a file dropped anywhere on the page. */
function OpenReport({ reports }: { readonly reports: ReportSource }) {
  const input = useRef<HTMLInputElement>(null);
  const open = (files: FileList | null | undefined): void => {
    const [file] = files ?? [];
    if (file !== undefined) void reports.open(file);
  };
  useEffect(() => {
    const listening = new AbortController();
    const drop = (event: DragEvent): void => {
      event.preventDefault();
      open(event.dataTransfer?.files);
    };
    addEventListener("dragover", (event) => event.preventDefault(), { signal: listening.signal });
    addEventListener("drop", drop, { signal: listening.signal });
    return () => listening.abort();
  }, [reports]);
  return (
    <>
      <button
        type="button"
        title="Open a JSON report (from dscheck SPEC --format json). You can also drop the file onto this page."
        onClick={() => input.current?.click()}
      >
        Open a report
      </button>
      <input
        ref={input}
        type="file"
        hidden
        aria-label="JSON report"
        accept=".json,application/json"
        onChange={(event) => {
          open(event.currentTarget.files);
          event.currentTarget.value = "";
        }}
      />
    </>
  );
}

function OpenedLine({ ui }: { readonly ui: UiState }) {
  const { opened } = ui.snapshot.value;
  const { reports } = ui;
  if (opened === undefined || reports === null) return null;
  const from = opened.file ?? (opened.carried === undefined ? null : "the link");
  return (
    <p class="opened" role="status">
      {opened.error !== undefined && <span class="message">{opened.error}</span>}
      {from !== null && <span>Showing the report from {from}. Nothing is uploaded.</span>}
      <button type="button" onClick={reports.close}>
        {from === null ? "Dismiss" : "Back to the original report"}
      </button>
    </p>
  );
}

const LOOKS = { good: "good", unsure: "warn", bad: "bad" } as const;

function Facts({ subject }: { readonly subject: PageHeader }) {
  return (
    <dl class="facts">
      {factsOf(subject).map(({ label, value }) => (
        <Fragment key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </Fragment>
      ))}
    </dl>
  );
}

function factsOf(subject: PageHeader): { readonly label: string; readonly value: ComponentChildren }[] {
  const { command, parameters, facts, sizeRows = [], version } = subject;
  const row = sizeRows.length > 1 ? sizeRows.find(({ isReported }) => isReported) : undefined;
  const settings = Object.entries(parameters).map(([name, value]) => `${name}=${value}`);
  return [
    ...(command === "" ? [] : [{ label: "command", value: <code>{command}</code> }]),
    ...(row === undefined
      ? []
      : [{ label: "size", value: `the values below describe only the search with ${row.label}` }]),
    { label: "parameters", value: settings.length === 0 ? "none" : settings.join("  ") },
    ...facts,
    { label: "dscheck", value: version },
  ];
}

function ThemeSwitch({ ui }: { readonly ui: UiState }) {
  return (
    <label class="theme" title="Colour theme: automatic, light or dark">
      <span class="hidden">Colour theme</span>
      <select
        value={ui.theme.value}
        onChange={(event) => {
          ui.theme.value = event.currentTarget.value as Theme;
        }}
      >
        <option value="system">Auto</option>
        <option value="light">Light</option>
        <option value="dark">Dark</option>
      </select>
    </label>
  );
}

/** The controls that move through the steps and filter them. */
export function Toolbar({ ui }: { readonly ui: UiState }) {
  const shown = ui.shown.value;
  const steps = ui.steps.value;
  if (steps.length === 0) return null;
  const row = Math.max(0, shown.indexOf(ui.position.value));
  const step = ui.step.value;
  const isAtEnd = row === shown.length - 1;
  const button = (symbol: string, label: string, disabled: boolean, onClick: () => void) => (
    <button type="button" disabled={disabled} aria-label={label} onClick={onClick}>
      {symbol}
    </button>
  );
  return (
    <nav class="toolbar" aria-label="Steps">
      {button("⇤", "First step", row === 0, () => ui.select(shown[0]))}
      {button("↑", "Previous step", row === 0, () => ui.move(-1))}
      <input
        class="slider"
        type="range"
        min={0}
        max={shown.length - 1}
        value={row}
        aria-label="Step"
        aria-valuetext={`Step ${step?.step} of ${ui.last.value}: ${step?.action ?? "initial state"}`}
        onInput={(event) => ui.select(shown[Number(event.currentTarget.value)])}
      />
      {button("↓", "Next step", isAtEnd && ui.loopStart.value === null, () => ui.move(1))}
      {button("⇥", "Last step", isAtEnd, () => ui.select(shown[shown.length - 1]))}
      <output class="count">
        step {step?.step} of {ui.last.value}
      </output>
      {ui.hasKeySteps.value && (
        <label class="check">
          <input
            type="checkbox"
            checked={ui.causeOnly.value}
            onChange={(event) => ui.showCauseOnly(event.currentTarget.checked)}
          />
          key steps
        </label>
      )}
      <LaneButtons ui={ui} />
    </nav>
  );
}

function LaneButtons({ ui }: { readonly ui: UiState }) {
  const { lanes } = ui.diagram.value;
  const selected = ui.selectedLane.value;
  if (lanes.length < 2) return null;
  return (
    <fieldset class="nodes">
      <legend class="hidden">Lanes</legend>
      {lanes.map(({ name }) => {
        const isHidden = ui.hiddenLanes.value.has(name);
        return (
          <button
            key={name}
            type="button"
            class={isHidden ? "node is-hidden" : "node"}
            aria-pressed={name === selected}
            title={isHidden ? `Show ${name} again` : `Highlight the steps and the state of ${name}`}
            onClick={() => ui.toggleLane(name)}
          >
            {name}
          </button>
        );
      })}
      {selected !== null && (
        <button type="button" onClick={() => ui.hideLane(selected)}>
          Hide {selected}
        </button>
      )}
    </fieldset>
  );
}
