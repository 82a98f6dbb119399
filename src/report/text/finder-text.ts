/** Describes what the bug finder of `--simulate` covered. */

import { groups } from "../../base/maps.ts";
import { listed, plural } from "../../base/text/layout.ts";
import type {
  FinderMethod,
  UndelayedCoverage,
  WalkCoverage,
} from "../../search/methods/simulation-result.ts";

const METHODS: Readonly<Record<FinderMethod, string>> = {
  delays: "a search with few delayed messages",
  "paced-walks": "a paced walk",
};

export function finderFailureInWords({ finder }: WalkCoverage): string[] {
  return finder?.foundBy === undefined ? [] : [`then found by ${METHODS[finder.foundBy]}`];
}

export function finderInWords({ finder }: WalkCoverage): string[] {
  if (finder === undefined) return [];
  const { walks, steps, states, undelayed } = finder;
  const work = `${plural(walks, "paced walk")} with ${plural(steps, "step")}, and ${plural(states, "state")} of searches with few delayed messages`;
  return [work, ...undelayed.map(undelayedInWords)];
}

function undelayedInWords(coverage: UndelayedCoverage): string {
  const { stepsUpTo = {} } = coverage;
  const counts = groups(Object.keys(stepsUpTo), (action) => stepsUpTo[action]).map(
    (actions) =>
      `${plural(stepsUpTo[actions[0]], "step")}${actions.length > 1 ? " each" : ""} of ${listed(actions)}`,
  );
  const sizes = counts.length === 0 ? "" : `: up to ${counts.join("; ")}`;
  return `searched, but not for deadlocks, the runs in which every message arrives at once, in one fixed order${modelInWords(coverage)}${sizes}`;
}

/** `--vary` changes only integers, and leaves a 0 as it is. So the report's first lines have the other parameters. */
function modelInWords({ idSets = {}, parameters = {} }: UndelayedCoverage): string {
  const sets = Object.entries(idSets).map(([name, size]) =>
    plural(size, name === "node" ? name : `${name} id`),
  );
  const values = Object.entries(parameters)
    .filter(
      ([name, value]) =>
        typeof value === "number" && value !== 0 && !(name === "nodes" && value === idSets.node),
    )
    .map(([name, value]) => `${name}=${value}`);
  return sets.length + values.length === 0 ? "" : `, with ${[...sets, ...values].join(", ")}`;
}
