/** The clients' operations (`m.linearizable`): one bar for each, from its call to its end. */
import { format } from "../../../report/itf.ts";
import { type OperationSpan, operationText, outcomeText, timelineOf } from "../../../report/timeline.ts";
import type { UiState } from "../ui-state.ts";
import { StepLink } from "./story.tsx";

export function Timeline({ ui }: { readonly ui: UiState }) {
  const { steps, spans } = timelineOf(ui.steps.value, ui.trace.value.failure?.property);
  if (spans.length === 0) return null;
  const clients = [...new Set(spans.map(({ last }) => format(last.client)))];
  const now = ui.step.value?.step;
  // The first row has the steps, and the first column has the clients.
  const areaOf = ({ from, to, last }: OperationSpan): string =>
    `${clients.indexOf(format(last.client)) + 2} / ${Math.max(from, 0) + 2} / auto / ${to + 3}`;
  return (
    <section class="timeline" aria-label="The operations of the clients">
      {["step", ...clients].map((name, at) => (
        <b key={at} style={{ gridArea: `${at + 1} / 1` }}>
          {name}
        </b>
      ))}
      {steps.map((step, at) => (
        <span key={at} class={step === now ? "now" : ""} style={{ gridRow: "1" }}>
          <StepLink ui={ui} step={step}>
            {step}
          </StepLink>
        </span>
      ))}
      {spans.map((span, at) => (
        <code
          key={at}
          class={span.last.possible ? "wrong" : span.last.does}
          style={{ gridArea: areaOf(span) }}
        >
          {operationText(span.last)} {outcomeText(span.last)}
        </code>
      ))}
    </section>
  );
}
