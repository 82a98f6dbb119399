/** The root of the page: header, toolbar, diagram, details, help, and announcements for screen readers. */

import { type ComponentChildren, render } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { DiagramPanel } from "../diagram/diagram-panel.tsx";
import { endingText } from "../diagram/ending.tsx";
import { followTheme } from "../theme.ts";
import type { UiState } from "../ui-state.ts";
import { announcementOf } from "../words.ts";
import { Details } from "./details.tsx";
import { Header, Toolbar } from "./header.tsx";
import { type KeyBinding, listenToKeys } from "./keys.ts";
import { Timeline } from "./timeline.tsx";

/** Renders the viewer into `root`; call it once per page. A live page passes a `panel` to show above the details. */
export function start(
  ui: UiState,
  root: HTMLElement,
  keys: readonly KeyBinding[],
  panel?: ComponentChildren,
): void {
  followTheme(ui.theme);
  listenToKeys(ui, keys);
  addEventListener("beforeprint", () => {
    ui.printing.value = true;
  });
  addEventListener("afterprint", () => {
    ui.printing.value = false;
  });
  render(<App ui={ui} keys={keys} panel={panel} />, root);
  root.querySelector<HTMLElement>(".diagram-scroll")?.focus({ preventScroll: true });
}

interface AppProps {
  readonly ui: UiState;
  readonly keys: readonly KeyBinding[];
  readonly panel?: ComponentChildren;
}

function App({ ui, keys, panel }: AppProps) {
  const isEmpty = ui.steps.value.length === 0;
  return (
    <>
      <Header ui={ui} />
      <Timeline ui={ui} />
      <Toolbar ui={ui} />
      <main class={isEmpty ? "main empty" : "main"} style={{ "--diagram": `${share(ui)}fr` }}>
        {!isEmpty && <DiagramPanel ui={ui} />}
        <Details ui={ui} first={panel} />
      </main>
      <Announcer ui={ui} />
      <Help ui={ui} keys={keys} />
    </>
  );
}

/** Returns the diagram's width as a multiple of the details' width. It grows with the number of lanes. */
function share(ui: UiState): number {
  return Math.min(2.2, 1.35 + 0.15 * ui.lanes.value.length);
}

function Announcer({ ui }: { readonly ui: UiState }) {
  const step = ui.step.value;
  const { networks } = ui.snapshot.value.subject;
  return (
    <>
      <div class="hidden" aria-live="polite" aria-atomic="true" id="announcer">
        {step === null ? "" : announcementOf(step, ui.before.value, ui.last.value, networks)}
        {endingText(ui, ui.position.value)}
      </div>
      <div class="hidden" role="status">
        {ui.notice.value}
      </div>
    </>
  );
}

function Help({ ui, keys }: AppProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const isOpen = ui.helpOpen.value;
  useEffect(() => {
    if (isOpen) dialog.current?.showModal();
  }, [isOpen]);
  return (
    <dialog
      ref={dialog}
      class="help"
      aria-labelledby="help-title"
      onClose={() => {
        ui.helpOpen.value = false;
      }}
    >
      <h2 id="help-title">How to read this page</h2>
      <p>
        Time runs downwards, one row per step. Each vertical lane is a node and shows its role over time. A
        dotted lane shows the values of a variable that belongs to no node. A message runs down beside its
        sender's lane, then crosses to the receiver at the step that receives it. A square is a local step,
        and a circle is a step that receives a message. Faults have their own shapes and are marked ϟ. ★ marks
        the steps that led to the values that were read. If the last steps repeat forever, an arrow leads from
        the end back to the start of the loop. Click a lane or its name to select a node. The URL records your
        position in the trace, so you can copy it to share this step.
      </p>
      <table>
        <caption>Keyboard shortcuts</caption>
        <tbody>
          {keys.map(({ shown, meaning }) => (
            <tr key={shown}>
              <th scope="row">
                {shown.split(" ").map((key) => (
                  <kbd key={key}>{key}</kbd>
                ))}
              </th>
              <td>{meaning}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
