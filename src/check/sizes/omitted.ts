/**
 * No pass omits a class of properties. If a method checks no deadlocks or temporal properties, the ordinary search covers
 * them in a size that it can finish. If it cannot, the check gets a doubt with the exit code of a missing verdict.
 */

import { isDeepStrictEqual } from "node:util";
import { type Doubt, doubtFields, failingDoubts } from "../../report/doubts.ts";
import { doubtsOf } from "../../report/doubts-of-check.ts";
import { placeOf } from "../../report/run-info.ts";
import { valuesInWords } from "./listed-row.ts";
import {
  type EndedRow,
  faultsOf,
  hasFailed,
  isRequired,
  isSameProtocol,
  isSearched,
  type SearchedRow,
  type SizedCheck,
  stopOf,
} from "./row.ts";
import { selectedNames } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";
import {
  expectedActions,
  ordinaryOptions,
  runsAll,
  sawAll,
  smallerSizes,
  wantsDeadlocks,
} from "./smaller.ts";
import { testProgress } from "./undecided.ts";
import { workOfPass } from "./work-limit.ts";

/** The ordinary search first tries the size itself with this much work, unless the pass has stored more sets. */
const ITSELF = { work: 2, setsMax: 1000 };

interface Omitted {
  readonly deadlocks: boolean;
  readonly temporal: readonly string[];
}

/** Returns the further rows that cover what the passing rows have omitted. */
export async function searchOmitted(runner: RowSource, rows: readonly EndedRow[]): Promise<EndedRow[]> {
  const added: EndedRow[] = [];
  const withoutEntries = rows.filter(({ role }) => role !== "declared");
  for (const row of rows.filter(isSearched).filter(isRequired).filter(sawAll)) {
    // The main size gets the same rows with and without entries.
    const known = (): EndedRow[] =>
      row.role === "declared" ? [...rows, ...added] : [...withoutEntries, ...added.slice(first)];
    const first = added.length;
    const isCovered = (): boolean => isNothing(omittedBy(row, known()));
    if (isCovered()) continue;
    for await (const covering of coveringSizes(runner, row)) {
      // A size with the usual rounds in place of "any" may come again as the first smaller one.
      const isSame = (one: EndedRow): boolean =>
        isSearched(one) && isDeepStrictEqual(one.run.parameters, covering.run.parameters);
      if (added.slice(first).some(isSame)) continue;
      added.push(covering);
      // A larger size would be undecided too.
      const isUndecided = stopOf(covering) === "bounds";
      if (isUndecided) added.push(...(await testProgress(runner, covering)));
      if (added.some(hasFailed)) return added;
      if (isUndecided || isCovered()) break;
    }
  }
  return added;
}

async function* coveringSizes(runner: RowSource, row: SearchedRow): AsyncGenerator<SearchedRow> {
  const { run, result } = row;
  const size = row.standsFor ?? row;
  const sets = result.reduce?.sets?.stored;
  const actions = actionsOf(row);
  // The ordinary search in memory would leave the same question open.
  const wasTried = run.deadlockChecked && result.memory.diskBytes === undefined;
  const triesItself = !wasTried && row.standsFor === undefined && (sets ?? 0) <= ITSELF.setsMax;
  if (triesItself) {
    const { resizings = [] } = (run.unlimitedRounds && (await runner.profileOf(size))) ?? {};
    const rounds = resizings.filter(({ role, value }) => role === "bound" && value === Infinity);
    const values = Object.fromEntries(rounds.map(({ name, usual }) => [name, usual]));
    const workMax = ITSELF.work + (sets === undefined ? 2 * workOfPass(result) : 0);
    const itself = await runner.attempt({
      role: "omitted",
      options: ordinaryOptions(size, values, resizings),
      workMax,
    });
    if (hasFailed(itself) || (sawAll(itself) && runsAll(itself, actions))) yield itself as SearchedRow;
  }
  const excludesItself = triesItself || wasTried || row.standsFor !== undefined;
  yield* smallerSizes(runner, size, { role: "omitted", actions, ...(excludesItself && { excludesItself }) });
}

/** Returns the actions that must run in a size that covers this row. */
function actionsOf(row: SearchedRow): string[] {
  return expectedActions(row).filter((name) => row.result.coverage.actions[name]?.enabled > 0);
}

/** The deadlocks of another protocol, or of a size that lacks one of its faults, say nothing about a row. */
function covers(other: SearchedRow, row: SearchedRow): boolean {
  const present = [...faultsOf(other), ...(row.impliedFaults ?? [])];
  const hasFaults = faultsOf(row).every((name) => present.includes(name));
  return !other.claimsNothing && isSameProtocol(row, other) && hasFaults && runsAll(other, actionsOf(row));
}

/** Returns a doubt for each class that some passing row owes, and that no row has checked. */
export function doubtsOfOmitted(rows: readonly EndedRow[]): Doubt[] {
  return rows
    .filter(isSearched)
    .filter(isRequired)
    .filter(sawAll)
    .flatMap((row) => {
      const { deadlocks, temporal } = omittedBy(row, rows);
      const endless = rows
        .filter(sawAll)
        .filter((other) => covers(other, row) && neverFinal(other).length > 0);
      return [
        ...(deadlocks && !row.run.deadlockChecked ? deadlockDoubts(row, endless) : []),
        ...temporal.map((name) => temporalDoubt(row, name)),
      ];
    });
}

/** Whether the deadlocks of every passing row are decided in some row. */
export function coversDeadlocks(rows: readonly EndedRow[]): boolean {
  return rows
    .filter(sawAll)
    .filter(isRequired)
    .every((row) => !omittedBy(row, rows).deadlocks);
}

const UNCOVERED =
  "and the ordinary search has decided that in no smaller size with its faults in which every action runs";

/** `allEndless` has the covering sizes that reach no final state. That is a fact about the row only if one is the row's size. */
function deadlockDoubts(row: SearchedRow, allEndless: readonly SearchedRow[]): Doubt[] {
  const own = allEndless.find(({ run }) => isDeepStrictEqual(run.parameters, row.run.parameters));
  if (own !== undefined) return neverFinal(own);
  const endless = allEndless.at(-1);
  const why =
    endless === undefined
      ? UNCOVERED
      : `and the largest size that the ordinary search has finished, ${valuesInWords(endless.run, [])}, reaches no final state without faults`;
  return [
    {
      kind: "not-checked",
      name: "deadlocks",
      message: `This method checks no deadlocks, ${why}`,
      remedy: "Give --no-deadlock, and cover deadlocks in another check",
      location: null,
    },
  ];
}

function temporalDoubt({ run }: SizedCheck, name: string): Doubt {
  return {
    kind: "not-checked",
    name,
    message: `This method does not check the temporal property ${name}, ${UNCOVERED}`,
    remedy: "Give --only safety, and cover the property in another check",
    location: placeOf(name, run.declared.properties),
  };
}

function omittedBy(row: SearchedRow, rows: readonly EndedRow[]): Omitted {
  const size = row.standsFor ?? row;
  const complete = rows.filter(sawAll).filter((other) => covers(other, row));
  const resultOf = ({ result }: SearchedRow, name: string) =>
    result.properties.find((one) => one.name === name);
  // A property that is vacuous, or that was left out for a reason of its own, already has a doubt.
  const isOmitted = (name: string): boolean => {
    const { verdict = "not-checked", why } = resultOf(row, name) ?? {};
    return verdict === "not-checked" && why === undefined;
  };
  return {
    deadlocks:
      wantsDeadlocks(size.options) &&
      !complete.some(
        (one) =>
          one.run.deadlockChecked && !one.result.mayBeStuck && (one === row || neverFinal(one).length === 0),
      ),
    temporal: selectedNames(size, true).filter(
      (name) => isOmitted(name) && !complete.some((one) => resultOf(one, name)?.verdict === "holds"),
    ),
  };
}

/** A size that reaches no final state does not show that another one can. */
function neverFinal({ run, result }: SearchedRow): Doubt[] {
  const open = failingDoubts(doubtFields(doubtsOf(run, result), { isStrict: true, allowed: [] }));
  return open.filter(({ kind }) => kind === "never-final");
}

function isNothing({ deadlocks, temporal }: Omitted): boolean {
  return !deadlocks && temporal.length === 0;
}
