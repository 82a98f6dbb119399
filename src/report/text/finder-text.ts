/** Describes what the bug finder of `--simulate` covered. */
import type {
  FinderMethod,
  UndelayedCoverage,
  WalkCoverage,
} from "../../search/methods/simulation-result.ts";
import { listed, plural } from "../layout.ts";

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
  if (undelayed.length === 0) return [work];
  const sizes = undelayed.map(sizeInWords).join("; ");
  return [
    work,
    `searched, but not for deadlocks, the runs in which every message arrives at once, in one fixed order: ${sizes}`,
  ];
}

function sizeInWords({ nodes, events, eachUpTo }: UndelayedCoverage): string {
  const cluster = plural(nodes, "node");
  if (eachUpTo === undefined) return `${cluster}, at the highest bounds of this run`;
  return `${cluster}, up to ${plural(eachUpTo, "step")}${events.length > 1 ? " each" : ""} of ${listed(events)}`;
}
