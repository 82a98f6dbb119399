/** Keeps the URL fragment of a page and the shown run and step in sync, in both directions. */

import { effect } from "@preact/signals";
import { parseLink } from "../explore/api.ts";
import { carriedIn, fileIn, targetOf } from "./link.ts";
import type { LiveSource } from "./live.ts";
import type { ReportSource } from "./report-source.ts";
import type { UiState } from "./ui-state.ts";

/** Browsers allow only a few hundred URL changes per minute, and a held key makes more. */
const DEBOUNCE_MS = 200;

/** Resolves when the page shows what its first address names. */
export async function followAddress(ui: UiState, source: ReportSource): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  await show(location.hash);
  effect(() => {
    const address = ui.addressAt(ui.position.value);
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

/** The source keeps the path in the URL. This adds the selected step. `first` is the fragment with which the page opened. */
export function followLiveAddress(ui: UiState, source: LiveSource, first: string): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  selectStepOf(first);
  effect(() => {
    const address = ui.addressAt(ui.position.value);
    clearTimeout(timer);
    timer = setTimeout(() => {
      // The URL may already have another path, which the source is loading.
      const link = parseLink(location.hash.slice(1));
      if (link !== null && source.isShown(link)) history.replaceState(history.state, "", address);
    }, DEBOUNCE_MS);
  });
  addEventListener("popstate", async () => {
    const address = location.hash;
    await source.followAddress();
    selectStepOf(address);
  });

  function selectStepOf(address: string): void {
    const link = parseLink(address.slice(1));
    if (link !== null) ui.select(link.step ?? Number.POSITIVE_INFINITY);
  }
}
