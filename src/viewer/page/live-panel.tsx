/** The panel of a live page, in which the user picks the next step, goes back, or jumps to a violation. */

import { useState } from "preact/hooks";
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
      {live.failures.map(({ property, instance, kind }) => (
        <p key={property + instance} class="violated" role="alert">
          {kind === "deadlock"
            ? "This is a deadlock."
            : `${property}${instance} ${kind === "invariant" || kind === "step" ? "is violated" : "fails"} here.`}
        </p>
      ))}
      {atEnd ? <Choices ui={ui} source={source} /> : <BackHere ui={ui} source={source} />}
    </section>
  );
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

function Choices({ source }: LiveProps) {
  const live = source.state.value;
  const [text, search] = useState("");
  if (live.end !== null) return <p>{END_TEXTS[live.end]}</p>;
  const wanted = text.trim().toLowerCase();
  const found = live.choices
    .map((choice, index) => ({ choice, index }))
    .filter(({ choice }) => `${choice.action} ${choice.detail}`.toLowerCase().includes(wanted));
  return (
    <>
      {live.choices.length > 12 && (
        <label class="search">
          <span class="hidden">Search the steps</span>
          <input
            type="search"
            placeholder={`Search ${live.choices.length} steps`}
            value={text}
            onInput={(event) => search(event.currentTarget.value)}
          />
        </label>
      )}
      <ol class="choices">
        {found.map(({ choice, index }) => (
          <li key={`${index}`}>
            <button
              type="button"
              class="choice"
              aria-disabled={live.isBusy}
              onClick={() => live.isBusy || source.pick(index)}
            >
              <kbd>{index < 9 ? index + 1 : ""}</kbd>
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
  const { jumps } = source.state.value;
  const last = ui.steps.value.length - 1;
  return (
    <div class="live-tools">
      <button type="button" disabled={last < 0} onClick={() => source.backTo(last - 1)}>
        Back one step
      </button>
      {jumps.length > 0 && (
        <label>
          <span class="hidden">Go to a violation</span>
          <select
            value=""
            onChange={(event) => {
              const property = event.currentTarget.value;
              event.currentTarget.value = "";
              if (property !== "") source.jump(property);
            }}
          >
            <option value="">Go to a violation of…</option>
            {jumps.map((property) => (
              <option key={property} value={property}>
                {property}
              </option>
            ))}
          </select>
        </label>
      )}
      <CopyButton label="Copy link" text={() => source.link()} ui={ui} />
      <button type="button" onClick={() => void download(source)}>
        Download scenario
      </button>
    </div>
  );
}

async function download(source: LiveSource): Promise<void> {
  const { name, text } = await source.scenario();
  const address = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 1000);
}
