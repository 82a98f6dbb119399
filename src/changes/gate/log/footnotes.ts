/** The lines below the log's table: what the passes assume or leave out. Each fact stands once, under its checks. */

import { groups } from "../../../base/maps.ts";
import { hang, listed } from "../../../base/text/layout.ts";
import { assumedInWords, assumedOfShortcuts, hideNothing } from "../../../report/assumptions.ts";
import { conclusionOf } from "../../../report/conclusion.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";
import { blindSpotsInWords } from "../../../report/text/verdict-text.ts";
import { type CiRow, otherSizesInWords } from "../gate-text.ts";
import { WIDTH } from "./table.ts";

type Fact =
  | { readonly kind: "sentence" | "claim"; readonly text: string }
  /** One name from a claim about several shortcuts. `ending` is the rest of that claim. */
  | { readonly kind: "name"; readonly text: string; readonly ending: string };

export function footnoteLines(rows: readonly CiRow[]): string[] {
  const all = rows.filter(({ isScenario }) => !isScenario).map(({ name }) => name);
  const uses = rows.flatMap((row) => factsOf(row).map((fact) => ({ fact, check: row.name })));
  const facts = groups(uses, ({ fact }) => JSON.stringify(fact)).map((same) => ({
    fact: same[0].fact,
    checks: [...new Set(same.map(({ check }) => check))],
  }));
  facts.sort((a, b) => b.checks.length - a.checks.length);
  const lines = groups(facts, ({ checks }) => JSON.stringify(checks)).flatMap((shared) => [
    ...hang("", `In ${checksInWords(shared[0].checks, all)}:`, WIDTH),
    ...sentencesOf(shared.map(({ fact }) => fact)).flatMap((text) => hang("  ", text, WIDTH)),
  ]);
  return lines.length === 0 ? [] : ["", ...lines, ""];
}

/** Omits the properties that the configuration leaves out, because one that no check covers fails the run. */
function factsOf({ good, input, caveats = [], statesBefore }: CiRow): Fact[] {
  if (!good || input === null) return [];
  const resumed = statesBefore > 0 ? ["The time includes earlier runs."] : [];
  const sentences = [...blindSpotsInWords(input), ...otherSizesInWords(input), ...caveats, ...resumed];
  return [...claimsOf(input), ...sentences.map((text): Fact => ({ kind: "sentence", text }))];
}

/** Divides a claim that lists names, because the lists of two checks often differ in only one name. */
function claimsOf({ run, result }: ReportInput): Fact[] {
  const lists: { names: readonly string[]; start: string }[] = [];
  if (run.shortcuts !== undefined)
    assumedOfShortcuts(run.shortcuts, (names) => {
      const start = hideNothing(names);
      lists.push({ names, start });
      return start;
    });
  return conclusionOf(run, result).assumed.flatMap((claim): Fact[] => {
    const list = lists.find(({ start }) => claim.startsWith(start) && !claim.startsWith(`${start} together`));
    if (list === undefined) return [{ kind: "claim", text: claim }];
    const ending = claim.slice(list.start.length);
    return list.names.map((text) => ({ kind: "name", text, ending }));
  });
}

function sentencesOf(facts: readonly Fact[]): string[] {
  const textsOf = (kind: Fact["kind"]): string[] =>
    facts.flatMap((one) => (one.kind === kind ? one.text : []));
  const named = facts.filter((fact) => fact.kind === "name");
  const joined = groups(named, ({ ending }) => ending).map((same) => {
    const names = same.map(({ text }) => text);
    return hideNothing(names) + same[0].ending;
  });
  return [...assumedInWords([...textsOf("claim"), ...joined]), ...textsOf("sentence")];
}

function checksInWords(checks: readonly string[], all: readonly string[]): string {
  const others = all.filter((name) => !checks.includes(name));
  if (others.length + 1 >= checks.length) return listed(checks);
  return others.length === 0 ? "all checks" : `all checks except ${listed(others)}`;
}
