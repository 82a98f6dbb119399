/** Keeps the URL fragment of a report page and the shown run and step in sync, in both directions. */

import { effect } from "@preact/signals";
import { addressOf, carriedIn, fileIn, targetOf } from "./link.ts";
import type { ReportSource } from "./report-source.ts";
import type { UiState } from "./ui-state.ts";

/** Browsers allow only a few hundred URL changes per minute, and a held key makes more. */
const DEBOUNCE_MS = 200;

/** Resolves when the page shows what its first address names. */
export async function followAddress(ui: UiState, source: ReportSource): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  await show(location.hash);
  effect(() => {
    const target = { trace: ui.traceAt.value, step: Math.max(0, ui.position.value) - ui.origin.value };
    const address = addressOf(target, ui.snapshot.value.opened);
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (location.hash !== address) history.replaceState(null, "", address);
    }, DEBOUNCE_MS);
  });
  // The timer may have overwritten the new address before this event arrives.
  addEventListener("hashchange", ({ newURL }) => void show(new URL(newURL).hash));

  /** Opens the run first, because opening a run selects its last step. */
  async function show(address: string): Promise<void> {
    clearTimeout(timer);
    const [carried, file] = [carriedIn(address), fileIn(address)];
    const { opened } = source.snapshot.peek();
    if (carried !== (opened?.carried ?? null) || file !== (opened?.file ?? null)) {
      if (carried !== null) await source.openLink(carried);
      else if (file !== null) source.lackFile(file);
      else source.close();
      // The step of another run means nothing in the page's own run.
      if (source.snapshot.peek().opened?.error !== undefined) return;
    }
    ui.open(targetOf(address));
  }
}
