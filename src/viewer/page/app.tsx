/** The root of the page: header, toolbar, diagram, details, help, and announcements for screen readers. */
import { effect } from "@preact/signals";
import { type ComponentType, render } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { DiagramView } from "../diagram/diagram-panel.tsx";
import { targetOf } from "../link.ts";
import type { TraceSource } from "../source.ts";
import { createView, followAddress, type View } from "../ui-state.ts";
import { announcementOf, endingText } from "../words.ts";
import { Details } from "./details.tsx";
import { Header, Toolbar } from "./header.tsx";
import { KEYS, listenToKeys } from "./keys.ts";

/** Renders the viewer into `root`; call it once per page. A live page passes a `Panel` to show above the details. */
export function start(source: TraceSource, root: HTMLElement, Panel?: Panel): void {
  // A live source manages the URL itself (`LiveCommands.link`), and opens at the last step.
  const isLive = source.commands !== null;
  const view = createView(
    source,
    isLive ? { trace: 0, step: Number.POSITIVE_INFINITY } : targetOf(location.hash),
  );
  effect(() => {
    if (view.theme.value === "system") delete document.documentElement.dataset.theme;
    else document.documentElement.dataset.theme = view.theme.value;
  });
  listenToKeys(view);
  if (!isLive) followAddress(view);
  addEventListener("beforeprint", () => {
    view.printing.value = true;
  });
  addEventListener("afterprint", () => {
    view.printing.value = false;
  });
  render(<App view={view} Panel={Panel} />, root);
  root.querySelector<HTMLElement>(".diagram-scroll")?.focus({ preventScroll: true });
}

type Panel = ComponentType<{ readonly view: View }>;

function App({ view, Panel }: { readonly view: View; readonly Panel: Panel | undefined }) {
  const isEmpty = view.steps.value.length === 0;
  return (
    <>
      <Header view={view} />
      <Toolbar view={view} />
      <main class={isEmpty ? "main empty" : "main"} style={{ "--diagram": `${share(view)}fr` }}>
        {!isEmpty && <DiagramView view={view} />}
        <Details view={view} first={Panel !== undefined && <Panel view={view} />} />
      </main>
      <Announcer view={view} />
      <Help view={view} />
    </>
  );
}

/** Returns the diagram's width as a multiple of the details' width. It grows with the number of lanes. */
function share(view: View): number {
  return Math.min(2.2, 1.35 + 0.15 * view.lanes.value.length);
}

function Announcer({ view }: { readonly view: View }) {
  const step = view.step.value;
  const { networks } = view.snapshot.value.subject;
  return (
    <>
      <div class="hidden" aria-live="polite" aria-atomic="true" id="announcer">
        {step === null ? "" : announcementOf(step, view.before.value, view.steps.value.length, networks)}
        {endingText(view, view.position.value)}
      </div>
      <div class="hidden" role="status">
        {view.notice.value}
      </div>
    </>
  );
}

function Help({ view }: { readonly view: View }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const isOpen = view.helpOpen.value;
  useEffect(() => {
    if (isOpen) dialog.current?.showModal();
  }, [isOpen]);
  const isLive = view.snapshot.value.live !== null;
  return (
    <dialog
      ref={dialog}
      class="help"
      aria-labelledby="help-title"
      onClose={() => {
        view.helpOpen.value = false;
      }}
    >
      <h2 id="help-title">How to read this page</h2>
      <p>
        Time runs downwards, a row a step. Each lane from top to bottom is a node, with what it is at each
        time; dotted lanes are variables that belong to no node, with their values. A message waits beside the
        lane of its sender and goes to its receiver in the row of the step that receives it. A square is a
        step of a node's own, a circle the receipt of a message; faults have shapes of their own and a ϟ. ★
        marks the steps that decided the failure. Where the last steps can repeat for ever, a line leads from
        the end back to the first of them. The number in the address is the step: copy it to show it to
        others.
      </p>
      <table>
        <caption>Keys</caption>
        <tbody>
          {KEYS.filter(({ live }) => live !== true || isLive).map(({ shown, meaning }) => (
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
