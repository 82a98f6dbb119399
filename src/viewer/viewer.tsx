/** The entry point of a report page. Shows the run that is embedded in the page or in its URL. */

import { carriedIn } from "./link.ts";
import { unpackSnapshot } from "./pack.ts";
import { start } from "./page/app.tsx";
import { KEYS } from "./page/keys.ts";
import { fromText, reportSource } from "./report-source.ts";
import { followAddress, UiState } from "./ui-state.ts";

async function open(): Promise<void> {
  const data = document.getElementById("data");
  const root = document.getElementById("app");
  if (data === null || root === null) throw new Error("bug in dscheck: #data or #app is missing");
  const own = JSON.parse(data.textContent ?? "") as string;
  const source = reportSource(unpackSnapshot(await fromText(own)));
  let carried = carriedIn(location.hash);
  if (carried !== "") await source.openLink(carried);
  const ui = new UiState(source.snapshot, source);
  followAddress(ui);
  start(ui, root, KEYS);
  source.snapshot.subscribe(({ subject: { spec, verdict } }) => {
    document.title = verdict === null ? spec : `${spec}: ${verdict}`;
  });
  addEventListener("hashchange", () => {
    const now = carriedIn(location.hash);
    if (now !== "" && now !== carried) void source.openLink(now);
    carried = now;
  });
}

void open();
