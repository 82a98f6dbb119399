/** `dscheck bugs`: lists the patterns and published bugs that can be reproduced, optionally filtered by words. */

import { EXIT } from "../../check/errors.ts";
import { packageVersion } from "../../check/version.ts";
import type { Arguments } from "../arguments.ts";
import { jsonText, paint, print, width } from "../terminal.ts";
import { type BugRow, bugTable } from "./bug-text.ts";
import { patternTable } from "./pattern-text.ts";
import { type Pattern, readPatterns } from "./patterns.ts";
import { type BugRun, mainRuns, matching, readBugs } from "./registry.ts";
import { searchPatterns } from "./symptom-search.ts";

/** Returns what a run violates, or null. A run with an empty `properties` can only violate an action's assertion. */
function propertyOf({ expect, properties }: BugRun): string | null {
  const name = /^violated:(.+)$/.exec(expect)?.[1] ?? null;
  return properties?.length === 0 ? `an assertion in ${name}` : name;
}

/** Returns the time of the runs, and one second for starting dscheck. */
const secondsOf = (runs: readonly BugRun[]): number => runs.reduce((sum, { seconds }) => sum + seconds, 1);

export async function bugsCommand(given: Arguments, json: boolean): Promise<number> {
  const bugs = matching(await readBugs(), given.specs);
  const rows = bugs.map(({ id, system, symptom, runs }) => {
    const [first] = runs;
    return {
      id,
      system,
      symptom,
      property: propertyOf(first),
      steps: first.steps,
      seconds: secondsOf(mainRuns(runs)),
      secondsOfAll: secondsOf(runs),
    };
  });
  const { all: patterns, most } = searchPatterns(await readPatterns(), given.specs);
  const isFound = bugs.length + patterns.length > 0;
  const nearest = isFound ? [] : most;
  await print(
    json
      ? jsonText({ dscheck: packageVersion(), schemaVersion: 1, bugs, patterns, nearest })
      : listing(rows, patterns, nearest),
  );
  return isFound ? EXIT.ok : EXIT.different;
}

function listing(bugs: readonly BugRow[], patterns: readonly Pattern[], nearest: readonly Pattern[]): string {
  const none = "No pattern or published bug matches all these words";
  const shown = [...patterns, ...nearest];
  if (bugs.length + shown.length === 0) return `${none}; dscheck bugs lists them all.\n`;
  const reproduce = "To see a shortest trace and check the repair: npx dscheck reproduce ID\n";
  if (shown.length === 0) return `${bugTable(bugs, paint(), width())}\n${reproduce}`;
  return [
    nearest.length > 0 ? `${none}. The closest patterns are:\n` : "Patterns of fault tolerance\n",
    patternTable(shown, paint(), width()),
    ...(bugs.length === 0 ? [] : ["Published bugs\n", bugTable(bugs, paint(), width())]),
    `${reproduce}To start a project from a pattern: npx dscheck init DIRECTORY --pattern ID\n`,
  ].join("\n");
}
