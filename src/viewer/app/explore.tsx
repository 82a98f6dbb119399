/** The entry point of the `dscheck explore` page: the viewer with a live source, and a status bar above it. */

import "./map-methods.ts";
import { render } from "preact";
import { followLiveAddress } from "./follow-address.ts";
import { AskError, type LiveSource, openLiveSource } from "./live.ts";
import { start } from "./page/app.tsx";
import { ExploreBar } from "./page/explore-bar.tsx";
import { KEYS, liveKeys } from "./page/keys.ts";
import { LivePanel } from "./page/live-panel.tsx";
import { UiState } from "./ui-state.ts";

/** The interval between status requests, normally and while a search runs. */
const POLL_MS = 2000;
const POLL_SEARCH_MS = 400;

async function open(): Promise<void> {
  const root = document.getElementById("app");
  if (root === null) throw new Error("bug in dscheck: the page has no #app element");
  const bar = document.createElement("div");
  bar.id = "explore-bar";
  root.before(bar);
  try {
    const address = location.hash;
    const source = await openLiveSource();
    const ui = new UiState(source.snapshot, null);
    followLiveAddress(ui, source, address);
    start(ui, root, [...KEYS, ...liveKeys(source)], <LivePanel ui={ui} source={source} />);
    render(<ExploreBar source={source} />, bar);
    poll(source);
  } catch (error) {
    const said =
      error instanceof AskError ? error.message : "dscheck explore is not responding; is it still running?";
    bar.className = "explore-line bad";
    bar.setAttribute("role", "alert");
    bar.textContent = said;
  }
}

/** Polls the status, with one request at a time and none while the page is hidden. */
function poll(source: LiveSource): void {
  const delay = source.state.value.status.search.state === "running" ? POLL_SEARCH_MS : POLL_MS;
  setTimeout(async () => {
    if (document.visibilityState === "visible") await source.poll().catch(() => {});
    poll(source);
  }, delay);
}

void open();
