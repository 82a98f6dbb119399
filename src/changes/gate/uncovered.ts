/**
 * Finds the properties that no check of a configuration covers, each of which fails the gate. It reads only the rows, so a run with
 * cached results loads no spec. A spec's properties are those that it declares in any check that is expected to find nothing.
 */

import { groups } from "../../base/maps.ts";
import { doubtFields, type ReportedDoubt } from "../../report/doubts.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { isTemporal } from "../../report/lasso.ts";
import { type DeclaredModel, isLeftOut } from "../../report/run-info.ts";
import type { PropertyResult } from "../../search/result.ts";
import { asLimit } from "../../spec/faults/amounts.ts";
import { isTargeted, selectedAmong } from "../../spec/selection.ts";
import type { CiRow } from "./gate-text.ts";
import { NOTHING_FOUND } from "./simulation.ts";

type Property = DeclaredModel["properties"][number];

export const UNCOVERED = "uncovered";

export interface Uncovered {
  readonly spec: string;
  readonly properties: readonly string[];
}

/** Returns an entry for each spec that has such properties. */
export function uncoveredIn(rows: readonly CiRow[]): Uncovered[] {
  return groups(rows, ({ file }) => file).flatMap((own) => {
    const uncovered = own
      .filter(expectsNoFinding)
      .flatMap((row) =>
        propertiesOf(row).filter((property) => !own.some((other) => covers(other, property, row))),
      );
    const properties = [...new Set(uncovered.map(({ name }) => name))];
    return properties.length === 0 ? [] : [{ spec: own[0].file, properties }];
  });
}

/** `rows` are those of one spec. The `allowNotes` of any of them may accept a doubt, because their order can change. */
export function uncoveredDoubts(rows: readonly CiRow[]): readonly ReportedDoubt[] {
  const doubts = (uncoveredIn(rows).at(0)?.properties ?? []).map((name) => ({
    kind: UNCOVERED,
    name,
    message: `No check covers the property ${name}, so it may be violated`,
    remedy: "Add a check that can decide it",
    location: null,
  }));
  const allowed = rows.flatMap(({ allowNotes = [] }) => allowNotes);
  return doubtFields(doubts, { isStrict: true, allowed }).notes ?? [];
}

export function expectsNoFinding({ expect }: CiRow): boolean {
  return expect.startsWith("holds") || expect === NOTHING_FOUND || expect === "stopped";
}

/** Omits the rules of a library that only warn. */
function propertiesOf({ input }: CiRow): Property[] {
  if (input === null) return [];
  const { declared, implementation } = input.run;
  return declared.properties.filter(({ name }) => !implementation?.rules?.includes(name));
}

function covers(row: CiRow, property: Property, declaring: CiRow): boolean {
  const { input } = row;
  if (input === null || input.result.failure !== null) return mayCover(row, property);
  const found = input.result.properties.find(({ name }) => name === property.name);
  if (found === undefined || isLeftOut(found)) return false;
  if (!expectsNoFinding(row) && !hasSameSwitches(input, declaring.input!)) return false;
  if (found.verdict !== "undecided") return true;
  // The search for a seeded bug ends at that bug, and leaves the other properties undecided in every run.
  if (!expectsNoFinding(row)) return row.expect.endsWith(`:${found.name}`);
  return !row.simulate || row.good === false || isTestedBySimulation(found, input);
}

/** A check that expects a violation with another flag or choice has another protocol. */
function hasSameSwitches(one: ReportInput, other: ReportInput): boolean {
  return Object.entries(one.run.parameters).every(
    ([name, value]) => typeof asLimit(value) === "number" || value === other.run.parameters[name],
  );
}

/** Judges a check without a result by its options. */
function mayCover(row: CiRow, property: Property): boolean {
  const { properties, only = null, skipProperties: skipped = [] } = row;
  const selection = properties ?? { only, skipped };
  const isReduced = row.reduce || row.input?.result.reduce !== undefined;
  if (isReduced && isTemporal(property.kind) && !isTargeted(selection)) return false;
  // Only its own model shows which properties are guarantees.
  return selectedAmong([{ ...property, isGuarantee: true }], selection).length > 0;
}

/** Walks cannot refute a goal, and test no temporal property of a TLA+ spec or a library. */
function isTestedBySimulation({ kind }: PropertyResult, { run, result }: ReportInput): boolean {
  // Without walks, a search has covered the whole model.
  if (!result.simulation?.walks) return true;
  if (!isTemporal(kind)) return kind !== "reachable";
  return run.declared.notation === undefined && run.implementation === undefined;
}
