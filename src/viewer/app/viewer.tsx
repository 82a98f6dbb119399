/**
 * The entry point of a report page. Shows the run that is embedded in the page or in its URL.
 *
 * Start here to read `src/viewer`, which shows a trace in a browser (app/), and serves the steps of `dscheck explore`
 * (explore/). This folder may not know how a spec is loaded. The code in app/ sees only data.
 */

import "./map-methods.ts";
import { unpackSnapshot } from "../../report/formats/packed-page-data.ts";
import { outcomeWords } from "../../report/outcome.ts";
import { followAddress } from "./follow-address.ts";
import { start } from "./page/app.tsx";
import { KEYS } from "./page/keys.ts";
import { fromText, reportSource } from "./report-source.ts";
import { UiState } from "./ui-state.ts";

async function open(): Promise<void> {
  const data = document.getElementById("data");
  const root = document.getElementById("app");
  if (data === null || root === null) throw new Error("bug in dscheck: #data or #app is missing");
  const own = JSON.parse(data.textContent ?? "") as string;
  const source = reportSource(unpackSnapshot(await fromText(own)));
  const ui = new UiState(source.snapshot, source);
  await followAddress(ui, source);
  start(ui, root, KEYS);
  source.snapshot.subscribe(({ subject: { spec, verdict } }) => {
    document.title = verdict === null ? spec : `${spec}: ${outcomeWords(verdict)}`;
  });
}

void open();
