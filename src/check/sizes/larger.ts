/**
 * After a pass, searches larger sizes for violations of safety. Each step raises one parameter, and climbs on from a size
 * that holds. A correct protocol may stop with more faults, so deadlocks and temporal properties are left out.
 *
 * The order of the rows and their limits depend only on counts. Idle lanes search the next sizes in advance, but those
 * results are read in the same order, so every machine gives the same rows.
 */

import { doubtsOf, isAbsence } from "../../report/doubts.ts";
import { ACCEPTED, failingNotes, idOfNote, noteFields } from "../../report/notes.ts";
import type { Resizing } from "../../search/bounds/resizing.ts";
import {
  type EndedRow,
  hasFinding,
  hasSafety,
  holds,
  isSearched,
  onlySafety,
  resized,
  type SearchedRow,
  type SkippedRow,
  skippedRow,
  stopOf,
} from "./row.ts";
import type { RowRunner } from "./row-runner.ts";
import { workOfPass } from "./work-limit.ts";

/** The work of all rows, and of the first search of a size. A larger pass raises both. */
const WORK = { all: 10, first: 3.5 };

/** The first states of a search cost the most, so a repeated search gets much more work. */
const RETRY_FACTOR = 4;
const FURTHER_MIN = 1.5;

/** A tiny model would otherwise fill the screen. */
const ROWS_MAX = 12;

const NO_PROFILE = "no larger size was tried, because model() did not return in time for other values";

interface Candidate {
  readonly values: Readonly<Record<string, number>>;
  /** The number of steps from the main size. */
  readonly distance: number;
  readonly parent: SearchedRow;
  /** The candidate with the lowest product of this and `workMax` is next. */
  readonly weight: number;
  workMax: number;
  search: Promise<EndedRow> | null;
  unfinished: SearchedRow | null;
}

export async function searchLarger(runner: RowRunner, main: SearchedRow): Promise<EndedRow[]> {
  if (!runner.hasTime || !hasSafety(main)) return [];
  const profile = await runner.profileOf(main);
  if (profile === null) return [{ ...skippedRow(main, NO_PROFILE), role: "larger" }];
  const { resizings } = profile;
  const named = runner.asked.parameters.map(({ name }) => name);
  const mayRise = ({ name, role }: Resizing): boolean =>
    runner.asked.sizes === "higher-bounds" ? role === "bound" : !named.includes(name);
  const free = resizings.filter((one) => one.step !== null && mayRise(one));
  const climb = new Climb(
    runner,
    main,
    free.filter(({ tiedTo }) => tiedTo === undefined),
  );
  return [...(await climb.rows()), ...free.flatMap((one) => tiedRow(main, one))];
}

function tiedRow({ run }: SearchedRow, { name, value, step, tiedTo }: Resizing): SkippedRow[] {
  if (tiedTo === undefined) return [];
  const parameters = { ...run.parameters, [name]: value + step! };
  const atDefault = (run.atDefault ?? []).filter((other) => other !== name);
  return [{ role: "larger", parameters, atDefault, because: `${tiedTo} may have to rise with ${name}` }];
}

class Climb {
  readonly #runner: RowRunner;
  readonly #main: SearchedRow;
  readonly #resizings: readonly Resizing[];
  readonly #workFirst: number;
  readonly #candidates: Candidate[] = [];
  readonly #seen = new Set<string>();
  readonly #rows: EndedRow[] = [];
  #workLeft: number;

  constructor(runner: RowRunner, main: SearchedRow, resizings: readonly Resizing[]) {
    this.#runner = runner;
    this.#main = main;
    this.#resizings = resizings;
    this.#workLeft = Math.max(WORK.all, workOfPass(main.result));
    this.#workFirst = (this.#workLeft * WORK.first) / WORK.all;
  }

  async rows(): Promise<EndedRow[]> {
    this.#climbFrom({ values: {}, distance: 0 }, this.#main, 1);
    for (let open = this.#open(); open.length > 0; open = this.#open()) {
      const [next, ...later] = open;
      const search = this.#searchOf(next);
      for (const one of later.slice(0, this.#runner.lanes.count - 1))
        if (one.unfinished === null && this.#workLeft > next.workMax / 2) void this.#searchOf(one);
      this.#read(next, await search);
    }
    if (this.#rows.some(hasFinding)) return this.#rows;
    return [...this.#rows, ...this.#candidates.flatMap(({ unfinished }) => unfinished ?? [])];
  }

  /** Returns the candidates that may still be searched, the next one first. */
  #open(): Candidate[] {
    const hasRoom = this.#workLeft > 0 && this.#rows.length < ROWS_MAX && this.#runner.hasTime;
    if (!hasRoom || this.#rows.some(hasFinding)) return [];
    // A size is searched again only if the rest of the work would take it much further.
    const comesFurther = (row: SearchedRow): boolean =>
      stopOf(row) === "states" && this.#workLeft >= FURTHER_MIN * row.work;
    return this.#candidates
      .filter(({ unfinished }) => unfinished === null || comesFurther(unfinished))
      .toSorted((one, other) => one.workMax * one.weight - other.workMax * other.weight);
  }

  #searchOf(candidate: Candidate): Promise<EndedRow> {
    const { values, unfinished } = candidate;
    const faults = this.#resizings.filter(({ role }) => role === "fault").map(({ name }) => name);
    // The main size has tested the shortcuts on small models.
    const options = {
      ...resized(this.#main, onlySafety(this.#main), values, faults),
      keepsShortcuts: true as const,
    };
    const workMax = unfinished === null ? candidate.workMax : Math.min(candidate.workMax, this.#workLeft);
    candidate.search ??= this.#runner.attempt({ role: "larger", options, workMax });
    return candidate.search;
  }

  #read(candidate: Candidate, searched: EndedRow): void {
    const row = holds(searched) ? this.#unlessInDoubt(searched as SearchedRow) : searched;
    this.#workLeft -= isSearched(searched) ? searched.work : 0;
    if (isSearched(row) && stopOf(row) !== undefined) {
      Object.assign(candidate, { workMax: RETRY_FACTOR * candidate.workMax, search: null, unfinished: row });
      return;
    }
    this.#candidates.splice(this.#candidates.indexOf(candidate), 1);
    // The spec's own assumptions have refused the values, so they are no size of it.
    if (!isSearched(row) && row.isRefusedBySpec) return;
    this.#rows.push(row);
    this.#runner.announce(row);
    if (!isSearched(row) || !holds(row) || countOf(row) === countOf(candidate.parent)) return;
    const wakesAction = enabledIn(row).some((name) => isIdleIn(candidate.parent, name));
    this.#climbFrom(candidate, row, wakesAction ? 0.5 : 2 ** candidate.distance);
  }

  /** A doubt that only a size of dscheck's choice raises must neither fail the check nor pass as "holds". */
  #unlessInDoubt(row: SearchedRow): EndedRow {
    const known = doubtsOf(this.#main.run, this.#main.result).map(idOfNote);
    const notes = doubtsOf(row.run, row.result).filter(
      (one) => one.kind === ACCEPTED || !(isAbsence(one) || known.includes(idOfNote(one))),
    );
    const [doubt] = failingNotes(noteFields(notes, { isStrict: true, allowed: [] }));
    return doubt === undefined ? row : skippedRow(row, doubt.message);
  }

  #climbFrom(from: Pick<Candidate, "values" | "distance">, parent: SearchedRow, weight: number): void {
    const hit = parent.result.bounds.filter((bound) => bound.hit).map(({ name }) => name);
    for (const { name, role, value, step, limits } of this.#resizings) {
      if (role === "bound" && !limits.some((limit) => hit.includes(limit))) continue;
      const values = { ...from.values, [name]: (from.values[name] ?? value) + step! };
      const key = JSON.stringify(this.#resizings.map((one) => values[one.name]));
      if (this.#seen.has(key)) continue;
      this.#seen.add(key);
      this.#candidates.push({
        ...{
          values,
          distance: from.distance + 1,
          parent,
          workMax: this.#workFirst,
          search: null,
          unfinished: null,
        },
        weight: role === "cluster" || role === "ids" ? 2 * weight : weight,
      });
    }
  }
}

function countOf({ result }: SearchedRow): number {
  return result.reduce?.sets?.stored ?? result.states.distinct;
}

function enabledIn({ result }: SearchedRow): string[] {
  return Object.keys(result.coverage.actions).filter((name) => result.coverage.actions[name].enabled > 0);
}

function isIdleIn({ result }: SearchedRow, action: string): boolean {
  return result.coverage.actions[action]?.enabled === 0;
}
