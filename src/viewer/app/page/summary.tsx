/** The verdict and its limits, in the words of the terminal; see report/text/summary.ts. */
import { plural } from "../../../base/text/layout.ts";
import { isOfReplay, type SummaryLine, withoutRepetition } from "../../../report/outcome.ts";
import type { SizeRow } from "../../../report/sizes.ts";
import { sizeTable } from "../../../report/text/size-table.ts";
import type { UiState } from "../ui-state.ts";

/** Whether the summary is always shown. A counterexample is valid whatever the limits are, so they may be folded away. */
export function showsSummary(ui: UiState): boolean {
  const isCounterexample = ui.trace.value.failure !== null && ui.steps.value.length > 0;
  return !isCounterexample || isOfReplay(ui.snapshot.value.subject.verdict);
}

export function Summary({ ui }: { readonly ui: UiState }) {
  const { summary = [], sizeRows } = ui.snapshot.value.subject;
  const lines = withoutRepetition(summary, ui.trace.value.title);
  return showsSummary(ui) ? <SummaryList lines={lines} sizes={sizeRows} /> : null;
}

interface SummaryProps {
  readonly lines: readonly SummaryLine[];
  /** If given, their table replaces the sentences of the line `Sizes`. */
  readonly sizes?: readonly SizeRow[] | undefined;
}

export function SummaryList({ lines, sizes }: SummaryProps) {
  if (lines.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and the keyboard must reach what scrolls
    <section class="summary" aria-label="The result and its limits" tabIndex={0} data-own-keys="">
      <dl>
        {lines.map(({ label, text }) => (
          <div key={label} class={label === "Verdict" || label === "Claim" ? "decisive" : undefined}>
            <dt>{label}</dt>
            {label === "Sizes" && sizes !== undefined ? (
              <Sizes sizes={sizes} />
            ) : (
              text.map((paragraph) => <dd key={paragraph}>{paragraph}</dd>)
            )}
          </div>
        ))}
      </dl>
    </section>
  );
}

/** The skipped sizes are folded away, because they would push the limits of the verdict out of view. */
function Sizes({ sizes }: { readonly sizes: readonly SizeRow[] }) {
  const skipped = sizes.filter(({ outcome }) => outcome === "skipped");
  const { head, rows } = sizeTable(sizes.filter((row) => !skipped.includes(row)));
  return (
    <dd class="sizes">
      <table aria-label="The sizes of the model">
        <thead>
          <tr>
            {head.map((name, at) => (
              <th key={at} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, row) => (
            <tr key={row}>
              {cells.map((cell, at) => (
                <td key={at}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {skipped.length > 0 && (
        <details>
          <summary>{plural(skipped.length, "skipped size")}</summary>
          {skipped.map(({ label, because }, at) => (
            <p key={at}>
              {label}: {because}
            </p>
          ))}
        </details>
      )}
    </dd>
  );
}
