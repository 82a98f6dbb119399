/** The entry point of a report page. Shows the run that is embedded in the page or in its URL. */

import { carriedIn } from "./link.ts";
import { unpackSnapshot } from "./pack.ts";
import { start } from "./page/app.tsx";
import { fromText, ReportSource } from "./report-source.ts";

async function open(): Promise<void> {
  const data = document.getElementById("data");
  const root = document.getElementById("app");
  if (data === null || root === null) throw new Error("bug in dscheck: #data or #app is missing");
  const own = JSON.parse(data.textContent ?? "") as string;
  const source = new ReportSource(unpackSnapshot(await fromText(own)));
  let carried = carriedIn(location.hash);
  if (carried !== "") await source.reports.openLink(carried);
  start(source, root);
  const entitle = (): void => {
    const { spec, verdict } = source.current().subject;
    document.title = verdict === null ? spec : `${spec}: ${verdict}`;
  };
  entitle();
  source.subscribe(entitle);
  addEventListener("hashchange", () => {
    const now = carriedIn(location.hash);
    if (now !== "" && now !== carried) void source.reports.openLink(now);
    carried = now;
  });
}

void open();
