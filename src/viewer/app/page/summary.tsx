/** The verdict and its limits, in the words of the terminal; see report/text/summary.ts. */
import { isOfReplay, type SummaryLine, withoutRepetition } from "../../../report/outcome.ts";
import type { UiState } from "../ui-state.ts";

/** Whether the summary is always shown. A counterexample is valid whatever the limits are, so they may be folded away. */
export function showsSummary(ui: UiState): boolean {
  const isCounterexample = ui.trace.value.failure !== null && ui.steps.value.length > 0;
  return !isCounterexample || isOfReplay(ui.snapshot.value.subject.verdict);
}

export function Summary({ ui }: { readonly ui: UiState }) {
  const lines = withoutRepetition(ui.snapshot.value.subject.summary ?? [], ui.trace.value.title);
  return showsSummary(ui) ? <SummaryList lines={lines} /> : null;
}

export function SummaryList({ lines }: { readonly lines: readonly SummaryLine[] }) {
  if (lines.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and the keyboard must reach what scrolls
    <section class="summary" aria-label="The result and its limits" tabIndex={0} data-own-keys="">
      <dl>
        {lines.map(({ label, text }) => (
          <div key={label} class={label === "Verdict" || label === "Claim" ? "decisive" : undefined}>
            <dt>{label}</dt>
            {text.map((paragraph) => (
              <dd key={paragraph}>{paragraph}</dd>
            ))}
          </div>
        ))}
      </dl>
    </section>
  );
}
