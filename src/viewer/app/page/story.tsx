/** The summary at the top of the page: the failed property, its meaning, and the steps that led to the failure. */
import type { ComponentChildren } from "preact";
import { meaningOf } from "../../../engine/step/trace.ts";
import type { UiState } from "../ui-state.ts";
import { sizeText } from "../words.ts";

export function Story({ ui }: { readonly ui: UiState }) {
  const { title, failure } = ui.trace.value;
  const [, what = title, place = ""] = /^(.*?)( \((?:(?! \().)+:\d+\))?$/s.exec(title)!;
  const meaning = failure === null ? "" : meaningOf(failure, ui.snapshot.value.subject.meanings);
  const size = ui.steps.value.length === 0 ? "" : sizeText(ui.snapshot.value.subject);
  const story = failure?.story?.join(" ") ?? "";
  return (
    <section class={failure === null ? "story" : "story failed"} aria-label="What happened">
      <p class="title">
        {what}
        <span class="place">{place}</span>
      </p>
      {size !== "" && <p class="size">With {size}</p>}
      {meaning !== "" && <p class="meaning">{meaning}</p>}
      {failure !== null && failure.message !== "" && <p class="message">{failure.message}</p>}
      {story !== "" && <p>{withLinks(ui, story)}</p>}
    </section>
  );
}

/** Turns each "step N" in a sentence into a link to that step. */
export function withLinks(ui: UiState, sentence: string): ComponentChildren[] {
  return sentence.split(/\b(step \d+)\b/i).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <StepLink key={at} ui={ui} step={Number(part.slice("step ".length))}>
        {part}
      </StepLink>
    ),
  );
}

interface StepLinkProps {
  readonly ui: UiState;
  readonly step: number;
  /** The tooltip, and the name for screen readers, if the text does not name the step's action. */
  readonly label?: string;
  readonly children: ComponentChildren;
}

export function StepLink({ ui, step, label, children }: StepLinkProps) {
  const at = ui.steps.value.findIndex((one) => one.step === step);
  return (
    <a
      href={ui.addressAt(at)}
      title={label}
      aria-label={label}
      onClick={(event) => {
        event.preventDefault();
        ui.select(at);
      }}
    >
      {children}
    </a>
  );
}
