/** `dscheck bugs`: lists the patterns and published bugs that can be reproduced, optionally filtered by words. */

import { EXIT, wrongOption } from "../../base/errors.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { documentText, paint, print, width } from "../../check/command-line/terminal.ts";
import { bugIndex, bugTable, indexTable, patternTable } from "./bug-text.ts";
import { type Pattern, readPatterns } from "./patterns.ts";
import { matching, type PublishedBug, readBugs } from "./registry.ts";
import { searchPatterns } from "./symptom-search.ts";

export async function bugsCommand(given: CommandArguments, json: boolean): Promise<number> {
  const bugs = matching(await readBugs(), given.specs);
  const { all: patterns, most } = searchPatterns(await readPatterns(), given.specs);
  const isFound = bugs.length + patterns.length > 0;
  const nearest = isFound ? [] : most;
  const verbose = given.flags.has("verbose");
  if (json && verbose) throw wrongOption("--verbose has no effect with --format json; remove one");
  // A search by symptom has few results, and its user wants their causes and repairs.
  const isDetailed = verbose || given.specs.length > 0;
  if (json) await print(documentText({ bugs, patterns, nearest }));
  else await print(isDetailed ? listing(bugs, patterns, nearest) : index(bugs, patterns));
  return isFound ? EXIT.ok : EXIT.different;
}

function index(bugs: readonly PublishedBug[], patterns: readonly Pattern[]): string {
  return [
    "Patterns of fault tolerance",
    indexTable(
      patterns.map(({ id, symptom }) => [id, symptom]),
      paint(),
      width(),
    ),
    "Published bugs",
    bugIndex(bugs, paint(), width()),
    "For details: npx dscheck bugs WORDS, or --verbose",
    "To see a shortest trace and check the repair: npx dscheck reproduce ID\n",
  ].join("\n");
}

function listing(
  bugs: readonly PublishedBug[],
  patterns: readonly Pattern[],
  nearest: readonly Pattern[],
): string {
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
