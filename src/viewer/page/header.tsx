/** The page header, with the run, its verdict and the choice of trace, and the toolbar. */
import { useEffect, useRef } from "preact/hooks";
import type { Verdict } from "../../search/result.ts";
import { addressOf } from "../link.ts";
import type { ReportCommands } from "../source.ts";
import type { Theme, View } from "../ui-state.ts";
import { CopyButton } from "./copy-button.tsx";
import { Story } from "./story.tsx";

export function Header({ view }: { readonly view: View }) {
  const { subject, traces, live } = view.snapshot.value;
  const hit = subject.bounds.filter(({ hit }) => hit);
  return (
    <header class="head">
      <div class="head-line">
        <h1>
          {subject.spec} <span class="faint">{subject.file}</span>
        </h1>
        {subject.verdict !== null && (
          <span class={`verdict ${lookOf(subject.verdict)}`}>{subject.verdict}</span>
        )}
        {live !== null && <span class="verdict live">exploring</span>}
        <span class="grow" />
        {view.source.reports !== null && <OpenReport reports={view.source.reports} />}
        <ThemeSwitch view={view} />
        <button type="button" onClick={() => (view.helpOpen.value = true)} aria-keyshortcuts="?">
          Help <kbd>?</kbd>
        </button>
      </div>
      <OpenedLine view={view} />
      <Story view={view} />
      <div class="head-line">
        {traces.length > 1 && (
          <label class="trace-choice">
            Counterexample{" "}
            <select
              value={String(view.traceAt.value)}
              onChange={(event) => view.selectTrace(Number(event.currentTarget.value))}
            >
              {traces.map((trace, at) => (
                <option key={trace.title} value={String(at)}>
                  {at + 1} of {traces.length}: {trace.title}
                </option>
              ))}
            </select>
          </label>
        )}
        <details class="about" open={view.steps.value.length === 0 && live === null}>
          <summary>The run: command, parameters, bounds, counts</summary>
          <dl>
            {subject.command !== "" && (
              <>
                <dt>run it again</dt>
                <dd>
                  <code>{subject.command}</code>
                </dd>
              </>
            )}
            <dt>parameters</dt>
            <dd>{pairs(subject.parameters)}</dd>
            {hit.length > 0 && (
              <>
                <dt>bounds that were hit</dt>
                <dd>
                  {hit.map(({ name, limit }) => (limit === null ? name : `${name} ${limit}`)).join(", ")}
                </dd>
              </>
            )}
            {subject.facts.map(({ label, value }) => (
              <>
                <dt key={label}>{label}</dt>
                <dd>{value}</dd>
              </>
            ))}
            <dt>dscheck</dt>
            <dd>{subject.version}</dd>
          </dl>
        </details>
        {subject.command !== "" && (
          <CopyButton label="Copy the command" text={() => subject.command} view={view} />
        )}
        {view.source.reports !== null && view.steps.value.length > 0 && (
          <CopyButton
            label="Copy a link with the trace"
            text={() => linkWithTrace(view)}
            without="Too long for a link: send the JSON report"
            view={view}
          />
        )}
      </div>
    </header>
  );
}

async function linkWithTrace(view: View): Promise<string | null> {
  const carried = await view.source.reports!.link(view.traceAt.value);
  if (carried === null) return null;
  return location.href.replace(/#.*$/s, "") + addressOf({ trace: 0, step: view.position.value }, carried);
}

/** Opens the JSON report of another run, from a file dialog or from a file dropped anywhere on the page. */
function OpenReport({ reports }: { readonly reports: ReportCommands }) {
  const input = useRef<HTMLInputElement>(null);
  const open = (files: FileList | null | undefined): void => {
    const [file] = files ?? [];
    if (file !== undefined) void reports.open(file);
  };
  useEffect(() => {
    const over = (event: DragEvent): void => event.preventDefault();
    const drop = (event: DragEvent): void => {
      event.preventDefault();
      open(event.dataTransfer?.files);
    };
    addEventListener("dragover", over);
    addEventListener("drop", drop);
    return () => {
      removeEventListener("dragover", over);
      removeEventListener("drop", drop);
    };
  }, [reports]);
  return (
    <>
      <button
        type="button"
        title="Shows the JSON report of another run here (dscheck SPEC --format json); drop its file anywhere"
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

function OpenedLine({ view }: { readonly view: View }) {
  const { opened } = view.snapshot.value;
  const { reports } = view.source;
  if (opened === undefined || reports === null) return null;
  return (
    <p class="opened" role="status">
      {opened.error !== null && <span class="message">{opened.error}</span>}
      {opened.from !== null && <span>This is the run of {opened.from}. It does not leave this machine.</span>}
      <button type="button" onClick={reports.close}>
        {opened.from === null ? "Understood" : "Back to the run of this page"}
      </button>
    </p>
  );
}

function lookOf(verdict: Verdict): "good" | "bad" | "unsure" {
  if (verdict === "holds" || verdict === "holds-within") return "good";
  return verdict === "stopped" ? "unsure" : "bad";
}

function pairs(parameters: Readonly<Record<string, unknown>>): string {
  const all = Object.entries(parameters).map(([name, value]) => `${name}=${String(value)}`);
  return all.length === 0 ? "none" : all.join("  ");
}

const THEMES: readonly Theme[] = ["system", "light", "dark"];

function ThemeSwitch({ view }: { readonly view: View }) {
  return (
    <label class="theme" title="Colours: as the system, light or dark">
      <span class="hidden">Colours</span>
      <select
        value={view.theme.value}
        onChange={(event) => {
          view.theme.value = THEMES.find((theme) => theme === event.currentTarget.value) ?? "system";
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
export function Toolbar({ view }: { readonly view: View }) {
  const shown = view.shown.value;
  const steps = view.steps.value;
  if (steps.length === 0) return null;
  const row = Math.max(0, shown.indexOf(view.position.value));
  const step = view.step.value;
  const { lanes } = view.diagram.value;
  const canFilter = view.diagram.value.chain.size > 0 || steps.some(({ relevant }, at) => relevant && at > 0);
  return (
    <nav class="toolbar" aria-label="Steps">
      <button
        type="button"
        disabled={row === 0}
        aria-label="First step"
        onClick={() => view.select(shown[0])}
      >
        ⇤
      </button>
      <button type="button" disabled={row === 0} aria-label="Step before" onClick={() => view.move(-1)}>
        ↑
      </button>
      <input
        class="slider"
        type="range"
        min={0}
        max={shown.length - 1}
        value={row}
        aria-label="Step"
        aria-valuetext={`Step ${step?.step} of ${steps.length - 1}: ${step?.action ?? "initial state"}`}
        onInput={(event) => view.select(shown[Number(event.currentTarget.value)])}
      />
      <button
        type="button"
        disabled={row === shown.length - 1 && view.loopStart.value === null}
        aria-label="Next step"
        onClick={() => view.move(1)}
      >
        ↓
      </button>
      <button
        type="button"
        disabled={row === shown.length - 1}
        aria-label="Last step"
        onClick={() => view.select(shown[shown.length - 1])}
      >
        ⇥
      </button>
      <output class="count">
        step {step?.step} of {steps.length - 1}
      </output>
      {canFilter && (
        <label class="check">
          <input
            type="checkbox"
            checked={view.causeOnly.value}
            onChange={(event) => view.showCauseOnly(event.currentTarget.checked)}
          />
          only the cause
        </label>
      )}
      {lanes.length > 1 && (
        <fieldset class="nodes">
          <legend class="hidden">Lanes</legend>
          {lanes.map(({ name }) => (
            <button
              key={name}
              type="button"
              class="node"
              aria-pressed={!view.hiddenLanes.value.has(name)}
              title={`show or hide ${name}`}
              onClick={() => view.toggleLane(name)}
            >
              {name}
            </button>
          ))}
        </fieldset>
      )}
    </nav>
  );
}
