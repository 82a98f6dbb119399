/** The bar above the `dscheck explore` page: the background search, facts about the last state, and notices. */

import { grouped, plural } from "../../../base/text/layout.ts";
import type { SearchStatus } from "../../explore/api.ts";
import type { LiveSource } from "../live.ts";
import { SummaryList } from "./summary.tsx";

export function ExploreBar({ source }: { readonly source: LiveSource }) {
  const now = source.state.value;
  const { search } = now.status;
  const { file } = source.snapshot.value.subject;
  return (
    <>
      {!now.isThere && (
        <div class="explore-line bad" role="alert">
          dscheck explore is not responding. To return to these steps, run the command under “Run details”
          below and open the link that it prints.
        </div>
      )}
      {now.isThere && now.status.isOutdated && (
        <div class="explore-line warn" role="status">
          {now.status.search.state === "failed" && now.status.search.needsReload === true
            ? "The spec's m.ignore rule discards messages that the search needs. Reload the spec to search without that rule."
            : `${file}, or a file that it imports, has changed since it was loaded.`}
          <button type="button" onClick={() => source.reload()}>
            Reload the spec
          </button>
        </div>
      )}
      {now.notice !== null && (
        <div class="explore-line warn" role="status">
          {now.notice}
          <button type="button" onClick={() => source.dismissNotice()}>
            Dismiss
          </button>
        </div>
      )}
      <section class="explore-line" aria-label="Search and current state">
        <Search source={source} search={search} />
        <span class="grow" />
        <Here source={source} />
        {search.state === "done" && search.found.length === 0 && (
          <details class="explore-limits" open>
            <summary>The verdict and its limits</summary>
            <SummaryList lines={search.lines} />
          </details>
        )}
      </section>
    </>
  );
}

function Search({ source, search }: { readonly source: LiveSource; readonly search: SearchStatus }) {
  const start = (label: string) => (
    <button type="button" onClick={() => source.startSearch()}>
      {label}
    </button>
  );
  switch (search.state) {
    case "none":
      return start("Search for violations");
    case "running":
      return (
        <>
          <span role="status">
            Searching: {plural(search.distinct, "distinct state")}, depth {grouped(search.depth)},{" "}
            {search.seconds.toFixed(0)} s
          </span>
          <button type="button" onClick={() => source.stopSearch()}>
            Stop
          </button>
        </>
      );
    case "failed":
      return (
        <>
          <span class="message" role="alert">
            The search failed: {search.message}
          </span>
          {start("Search again")}
        </>
      );
    case "done":
      return (
        <>
          <span role="status">{search.summary}</span>
          {search.found.map((found) => (
            <button
              key={found.kind + found.property + found.instance}
              type="button"
              class="explore-found"
              title={found.title}
              onClick={() => source.goTo(found.path, found.property)}
            >
              {found.property}
              {found.instance}, {plural(found.path.length - 1, "step")}
            </button>
          ))}
          {start("Search again")}
        </>
      );
  }
}

/** Shows badges for the last state of the path: reached properties, violated constraints, and bounds that were hit. */
function Here({ source }: { readonly source: LiveSource }) {
  const { reached, outside, isCut } = source.state.value;
  return (
    <>
      {reached.map((name) => (
        <span key={name} class="badge good">
          {name} is reached
        </span>
      ))}
      {outside.map((name) => (
        <span key={name} class="badge note">
          the constraint {name} excludes this state, so a search would not explore its successors
        </span>
      ))}
      {isCut && <span class="badge note">a bound or budget disables some actions in this state</span>}
    </>
  );
}
