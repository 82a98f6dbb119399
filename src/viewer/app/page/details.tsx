/** The panels beside the diagram: the selected step, the reason for the failure, and the other enabled steps. */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { capital, truncated } from "../../../base/text/layout.ts";
import type { LassoLoop, ReadValue } from "../../../engine/step/trace.ts";
import type { ShownFailure } from "../../../report/formats/page-data.ts";
import { format, MESSAGE_WORDS } from "../../../report/itf.ts";
import { fairRows, NO_FAIR_ACTION } from "../../../report/lasso.ts";
import { nodeTables } from "../../../report/node-table.ts";
import { notation } from "../../../report/notation.ts";
import { Icon } from "../diagram/shapes.tsx";
import type { UiState } from "../ui-state.ts";
import { messageTexts, otherSteps, summaryOf } from "../words.ts";
import { NodesTable } from "./nodes-table.tsx";
import { Change, StatePanel } from "./state-tree.tsx";
import { StepLink, withLinks } from "./story.tsx";

/** `first` is the panel that a live page shows above the other panels. */
export function Details({ ui, first }: { readonly ui: UiState; readonly first: ComponentChildren }) {
  // The list of next steps would push the values of a failure out of view.
  const startsWithWhy = ui.reports === null && ui.position.value === ui.steps.value.length - 1;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and the keyboard must reach what scrolls
    <section class="details" aria-label="Details of the step" tabIndex={0} data-own-keys="">
      {startsWithWhy && <WhyPanel ui={ui} />}
      {first}
      <StepPanel ui={ui} />
      {!startsWithWhy && <WhyPanel ui={ui} />}
      <StatePanel ui={ui} />
      <EnabledPanel ui={ui} />
    </section>
  );
}

/** The state's tree has the changes that this summary omits. */
const CHANGES_LENGTH_MAX = 400;

function StepPanel({ ui }: { readonly ui: UiState }) {
  const step = ui.step.value;
  if (step === null) return null;
  const { subject } = ui.snapshot.value;
  const changes = truncated(summaryOf(step, ui.before.value, subject), CHANGES_LENGTH_MAX);
  const isFirst = ui.position.value === 0;
  return (
    <section class="panel step" aria-labelledby="step-title">
      <h2 id="step-title">
        <span class="step-number">Step {step.step}</span> {unbroken(step.action ?? "initial state")}
        {step.innerAction && ` > ${step.innerAction.text}`}
      </h2>
      <p class="badges">
        {step.relevant && !isFirst && (
          <span class="badge warn">
            <Icon name="star" /> led to a value read
          </span>
        )}
        {!isFirst && step.step === ui.diagram.value.differsAt && (
          <span class="badge bad">first difference</span>
        )}
        {step.fault && (
          <span class="badge bad">
            <Icon name="bolt" /> fault
          </span>
        )}
        {step.location !== null && (
          <span class="faint place">
            {step.location.file}:{step.location.line}
          </span>
        )}
      </p>
      <table class="messages">
        <caption class="hidden">Messages and changes of this step</caption>
        <tbody>
          {MESSAGE_WORDS.flatMap((word) =>
            messageTexts(step[word], subject.networks).map((text, at) => (
              <tr key={`${word} ${at}`}>
                <th scope="row">{word}</th>
                <td>{text}</td>
              </tr>
            )),
          )}
          {changes !== "" && (
            <tr class="changes">
              <th scope="row">changed</th>
              <td>{changes.replaceAll(" → ", "\u00a0→\u00a0")}</td>
            </tr>
          )}
        </tbody>
      </table>
      <Mattered ui={ui} step={step.step} />
    </section>
  );
}

/** Lists the changes of a step that later steps or the failure depended on. */
function Mattered({ ui, step }: { readonly ui: UiState; readonly step: number }) {
  const causes = (ui.trace.value.failure?.causes ?? []).filter((cause) => cause.step === step);
  const by = [...new Set(causes.map((cause) => cause.by))].sort((a, b) => (a ?? -1) - (b ?? -1));
  if (by.length === 0) return null;
  return (
    <ul class="mattered" aria-label="Changes in this step that led to the values that were read">
      {by.map((later) => (
        <li key={later}>
          <code>
            {[...new Set(causes.filter((cause) => cause.by === later).map(({ what }) => what))].join(", ")}
          </code>{" "}
          affected{" "}
          {later === null ? (
            "the failure itself"
          ) : (
            <StepLink ui={ui} step={later}>
              {writtenBy(ui, later)}
            </StepLink>
          )}
        </li>
      ))}
    </ul>
  );
}

function WhyPanel({ ui }: { readonly ui: UiState }) {
  const { failure } = ui.trace.value;
  if (failure === null || failure.kind === "no-progress") return null;
  const { kind, property, instance, reads, ending } = failure;
  // The timeline explains a violation of `m.linearizable`.
  if (ui.steps.value.at(-1)?.operations?.some((one) => one.property === property)) return null;
  const isFailing = ui.position.value === ui.steps.value.length - 1;
  // The values of the last state would contradict the selected step, and push its changes out of view.
  if (!isFailing && ending === undefined)
    return (
      <p class="panel why">
        <span>
          The values of the failure are at{" "}
          <StepLink ui={ui} step={ui.last.value}>
            step {ui.last.value}
          </StepLink>
          .
        </span>
      </p>
    );
  return (
    <section class={`panel why${isFailing ? " here" : ""}`} aria-labelledby="why-title">
      <details
        open={ui.whyOpen.value}
        onToggle={(event) => {
          ui.whyOpen.value = event.currentTarget.open;
        }}
      >
        <summary>
          <h2 id="why-title">
            {ending !== undefined
              ? "Why this behaviour is fair"
              : kind === "deadlock"
                ? "Why this is a deadlock"
                : `Values that ${property}${instance} read when it failed`}
          </h2>
        </summary>
        {ending !== undefined ? (
          <FairTable ui={ui} ending={ending} />
        ) : reads.length > 0 ? (
          <Reads ui={ui} failure={failure} />
        ) : (
          <p class="faint">{withoutReads(kind)}</p>
        )}
      </details>
    </section>
  );
}

/** Shows the nodes side by side, and lists the other values that the failure read. */
function Reads({ ui, failure }: { readonly ui: UiState; readonly failure: ShownFailure }) {
  const { kind, reads } = failure;
  const trace = ui.trace.value.steps;
  const { declared } = ui.snapshot.value.subject;
  const { tables, others } = useMemo(
    () => nodeTables({ kind, reads, trace }, declared, false),
    [kind, reads, trace, declared],
  );
  const when = kind === "step" ? "Before and after the last step" : "In the last state";
  return (
    <>
      <p class="faint">
        {tables.length === 0
          ? `${when}:`
          : `${when}. @N marks a value that was read, and the step that wrote it.`}
      </p>
      {tables.map((one) => (
        <NodesTable key={one.nodes.join()} ui={ui} table={one} />
      ))}
      {others.length > 0 && <ReadTable ui={ui} reads={others} isStep={kind === "step"} />}
    </>
  );
}

/** Lists each fair action, and how the loop satisfies its fairness condition. */
function FairTable({ ui, ending }: { readonly ui: UiState; readonly ending: LassoLoop }) {
  const rows = fairRows(ending).map(({ who, why }) => (
    <tr key={who}>
      <th scope="row">{unbroken(who)}</th>
      <td>{withLinks(ui, why)}</td>
    </tr>
  ));
  if (rows.length === 0) return <p class="faint">{capital(NO_FAIR_ACTION)} after the last step.</p>;
  return table(["fair action", "in the loop"], rows);
}

function withoutReads(kind: string): string {
  if (kind === "deadlock")
    return notation() === undefined
      ? "The protocol is stuck in the last state, which is not declared final."
      : "No action is enabled in the last state.";
  if (kind === "assertion" || kind === "action-error") return "The action failed in the last state.";
  return "No state variable was read.";
}

interface ReadTableProps {
  readonly ui: UiState;
  readonly reads: readonly ReadValue[];
  readonly isStep: boolean;
}

/** Has one row for each path that was read. A step property's reads before and after the step share a row. */
function ReadTable({ ui, reads, isStep }: ReadTableProps) {
  const rows = [...new Set(reads.map(({ what }) => what))].map((what) => {
    const own = reads.filter((read) => read.what === what);
    const { value, writtenAt } = own.find(({ side }) => side === "after") ?? own[0];
    // A value that was read on only one side of the step is shown as unchanged.
    const before = own.find(({ side }) => isStep && side === "before") ?? { value };
    return (
      <tr key={what}>
        <th scope="row">{breakable(what)}</th>
        <td>
          <Change before={before.value} after={value} same={format(before.value) === format(value)} />
        </td>
        <td>
          <StepLink ui={ui} step={writtenAt}>
            {writtenBy(ui, writtenAt)}
          </StepLink>
        </td>
      </tr>
    );
  });
  return table(["read", "value", "written by"], rows);
}

function table(columns: readonly string[], rows: ComponentChildren) {
  return (
    <table class="reads">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{rows}</tbody>
    </table>
  );
}

function writtenBy(ui: UiState, step: number): string {
  if (step === 0 && ui.givenCount.value > 0) return "value after the given steps";
  const action = ui.steps.value.find((one) => one.step === step)?.action ?? null;
  return action === null ? "initial value" : `step ${step}, ${unbroken(action)}`;
}

/** Inserts a zero-width space after `].`, so that a line can break between the owner and the field. */
function breakable(path: string): string {
  return path.replaceAll("].", "].\u200b");
}

/** Inserts a word joiner, so that no line breaks inside `->`. */
function unbroken(action: string): string {
  return action.replaceAll("->", "-\u2060>");
}

/** Lists the alternatives to the selected step. In the first and last state, also lists the possible next steps. */
function EnabledPanel({ ui }: { readonly ui: UiState }) {
  const step = ui.step.value;
  const before = ui.before.value;
  if (step === null || ui.reports === null || ui.trace.value.omitsEnabled) return null;
  const isLast = ui.position.value === ui.steps.value.length - 1;
  const instead = before && otherSteps(before, step);
  const afterwards = otherSteps(step, ui.steps.value[ui.position.value + 1]);
  const when = isLast ? "After the last step" : "In the initial state";
  return (
    <section class="panel enabled" aria-labelledby="enabled-title">
      <h2 id="enabled-title">Other enabled steps</h2>
      {instead &&
        actionList(`Instead of step ${step.step}`, instead, `${step.action} was the only enabled step.`)}
      {(before === null || isLast) &&
        actionList(when, afterwards, "No further step is enabled in this state.")}
    </section>
  );
}

function actionList(title: string, texts: readonly string[], none: string) {
  if (texts.length === 0) return <p class="faint">{none}</p>;
  return (
    <details open={texts.length <= 12}>
      <summary>
        {title}: {texts.length}
      </summary>
      <ul class="actions">
        {texts.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </details>
  );
}
