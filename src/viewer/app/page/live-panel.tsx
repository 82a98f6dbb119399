/** The panel of a live page, in which the user picks the next step, goes back, or jumps to a violation. */

import { useState } from "preact/hooks";
import type { ViolationKind } from "../../../engine/step/trace.ts";
import type { LiveSource } from "../live.ts";
import type { UiState } from "../ui-state.ts";
import { CopyButton } from "./copy-button.tsx";

interface LiveProps {
  readonly ui: UiState;
  readonly source: LiveSource;
}

export function LivePanel({ ui, source }: LiveProps) {
  const live = source.state.value;
  const atEnd = ui.position.value === ui.steps.value.length - 1;
  return (
    <section class="panel live" aria-labelledby="live-title" aria-busy={live.isBusy}>
      <div class="panel-head">
        <h2 id="live-title">
          {ui.steps.value.length === 0 ? "Pick an initial state" : "Pick the next step"}
        </h2>
        <Tools ui={ui} source={source} />
      </div>
      {live.lastError !== null && (
        <p class="message" role="alert">
          {live.lastError}
        </p>
      )}
      <Failures ui={ui} source={source} />
      {atEnd ? <Choices ui={ui} source={source} /> : <BackHere ui={ui} source={source} />}
    </section>
  );
}

/** Lists the failures after the selected step. In the last state, the page describes the first of them. */
function Failures({ ui, source }: LiveProps) {
  const { failures, earlier, path } = source.state.value;
  const atEnd = ui.position.value === ui.steps.value.length - 1;
  const here = atEnd ? failures : earlier.filter(({ step }) => step === ui.step.value?.step);
  return (
    <>
      {here.map(({ property, instance, kind }) => (
        <p key={property + instance} class="violated" role="alert">
          {failureText(kind, property + instance)}{" "}
          {atEnd && property !== failures[0].property && (
            <button type="button" aria-label={`Show ${property}`} onClick={() => source.goTo(path, property)}>
              Show
            </button>
          )}
        </p>
      ))}
    </>
  );
}

function failureText(kind: ViolationKind, name: string): string {
  if (kind === "deadlock") return "This is a deadlock.";
  if (kind === "temporal") return `${name} is violated if this behaviour continues forever.`;
  return `${name} ${kind === "invariant" || kind === "step" ? "is violated" : "fails"} here.`;
}

function BackHere({ ui, source }: LiveProps) {
  const step = ui.step.value?.step ?? 0;
  return (
    <p>
      You are viewing step {step}, which is not the last step.{" "}
      <button type="button" onClick={() => source.backTo(step)}>
        Continue from step {step}
      </button>
    </p>
  );
}

const END_TEXTS = {
  final: "No action is enabled; the spec declares this state final.",
  deadlock: "No action is enabled: this is a deadlock.",
  bound: "No action is enabled, because a bound or budget was reached.",
} as const;

/** A list of more steps than this gets a search box. */
const FILTER_FROM = 12;

function Choices({ source }: LiveProps) {
  const live = source.state.value;
  if (live.end !== null) return <p>{END_TEXTS[live.end]}</p>;
  return (
    <>
      {live.offers.length > FILTER_FROM && (
        <label class="search">
          <span class="hidden">Search the steps</span>
          <input
            type="search"
            placeholder={`Search ${live.offers.length} steps`}
            value={live.filter}
            onInput={(event) => source.setFilter(event.currentTarget.value)}
          />
        </label>
      )}
      {live.choices.length === 0 && live.offers.length > 0 && (
        <p class="faint">No step contains this text.</p>
      )}
      <ol class="choices">
        {live.choices.map((choice, at) => (
          <li key={choice.index}>
            <button
              type="button"
              class="choice"
              aria-disabled={live.isBusy}
              // The second click of a double click would take a step of the next list.
              onClick={({ detail }) => detail > 1 || source.pick(choice.index)}
            >
              <kbd>{at < 9 ? at + 1 : ""}</kbd>
              <span class="choice-action">{choice.action}</span>
              {choice.fault && <span class="badge bad">fault</span>}
              {choice.violates.map((property) => (
                <span key={property} class="badge bad">
                  violates {property}
                </span>
              ))}
              {choice.notes.map((note) => (
                <span key={note} class="badge note">
                  {note}
                </span>
              ))}
              {choice.detail !== "" && (
                <span class="choice-detail" title={choice.detail}>
                  {choice.detail}
                </span>
              )}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

function Tools({ ui, source }: LiveProps) {
  return (
    <div class="live-tools">
      <button type="button" disabled={!source.state.value.canGoBack} onClick={() => source.back()}>
        Back one step
      </button>
      <CopyButton
        label="Copy link"
        text={() => new URL(ui.addressAt(ui.position.value), location.href).href}
        ui={ui}
      />
      <button type="button" onClick={() => void download(source)}>
        Download scenario
      </button>
      <Jump source={source} />
    </div>
  );
}

/** Only the button starts a search, because an arrow key changes the value of a closed list. */
function Jump({ source }: Pick<LiveProps, "source">) {
  const { jumps } = source.state.value;
  const [chosen, choose] = useState("");
  const property = jumps.includes(chosen) ? chosen : jumps[0];
  return (
    <span class="jump">
      <button type="button" onClick={() => source.jump(property)}>
        Go to a violation of
      </button>
      <select aria-label="Property" value={property} onChange={(event) => choose(event.currentTarget.value)}>
        {jumps.map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
    </span>
  );
}

async function download(source: LiveSource): Promise<void> {
  const scenario = await source.scenario();
  if (scenario === null) return;
  const { name, text } = scenario;
  const address = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 1000);
}
