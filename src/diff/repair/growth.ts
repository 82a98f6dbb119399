/**
 * Grows the model of a bug and its repair. At each size, budgets rise until the bug fails, and only that model checks the
 * repair. The next size starts with the budgets of the last failure, unless that was unrelated to the bug.
 */
import { isDeepStrictEqual } from "node:util";
import { withoutShortcut } from "../../check/shortcuts/switch-off.ts";
import { conclusionOf, judgementOf } from "../../report/conclusion.ts";
import type { Note } from "../../report/notes.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Violation } from "../../step/trace.ts";
import { EXIT, UserError } from "../../system/errors.ts";
import { causeOf } from "./cause.ts";
import { doubtsAbout } from "./doubt.ts";
import type { Budget, Size } from "./growable.ts";
import { type RepairRow, type RepairTable, refutesRepair } from "./repair-report.ts";
import { checkBug, checkRepair, hasStopped, isOfSafety } from "./searches.ts";
import {
  isSameFailure,
  type Relation,
  searchFor,
  whyGoalsUnrelated,
  whyUnrelated,
} from "./shared-failure.ts";
import {
  type BothChecked,
  bothAccept,
  type Changes,
  type CheckedSubject,
  type Pair,
  type Subject,
} from "./subject.ts";

/** At one size, a budget rises by at most this much. */
const RAISE_MAX = 3;

export type BugRow = Pick<RepairRow, "size" | "raised" | "bug">;

type OfRepair = Omit<RepairRow, keyof BugRow>;

/** Gets each row twice: after the check of the bug, and when it is whole. */
export interface RowListener {
  onBug(row: BugRow, sizeParameter: string): Promise<void>;
  onRow(row: RepairRow): Promise<void>;
}

interface Attributed {
  readonly repair: CheckedSubject;
  readonly unrelated: string | null;
}

export class Growth {
  /** The notes of the repair's checks. */
  readonly notes: Note[] = [];
  readonly #pair: Pair;
  readonly #size: Size;
  readonly #budgets: readonly Budget[];
  readonly #rows: RepairRow[] = [];
  readonly #refusedSizes: number[] = [];
  /** The raised budgets of the last failure. */
  #raised: Changes = {};
  /** The failing checks of the bug, without those whose row has an unrelated failure. */
  readonly #failedBugs: CheckedSubject[] = [];
  readonly #listener: RowListener;

  constructor(pair: Pair, size: Size, budgets: readonly Budget[], listener: RowListener) {
    this.#listener = listener;
    this.#pair = pair;
    this.#size = size;
    this.#budgets = budgets;
  }

  /** Ends early if the repair fails, or at an interrupt. */
  async table(sizeMax: number): Promise<RepairTable> {
    const table = { sizeParameter: this.#size.name, rows: this.#rows, refusedSizes: this.#refusedSizes };
    for (let size = this.#size.value; size <= sizeMax && !this.#rows.some(refutesRepair); size++)
      try {
        await this.#checkSize(size);
      } catch (error) {
        if (!(error instanceof UserError) || error.code !== EXIT.interrupted) throw error;
        return { ...table, interruptedSize: size };
      }
    return table;
  }

  async #checkSize(size: number): Promise<void> {
    const { value: sizeMin, isFixed } = this.#size;
    // The first model is the user's, so its check reports why a spec cannot start.
    if (size > sizeMin && (isFixed || !(await bothAccept(this.#pair, this.#changes(size, this.#raised))))) {
      this.#refusedSizes.push(size);
      return;
    }
    const bug = await this.#addRow(size, this.#raised);
    if (needsHigherBudgets(bug)) await this.#raiseUntilFailure(size, bug.result);
  }

  #changes(size: number, raised: Changes): Changes {
    return this.#size.isFixed ? raised : { [this.#size.name]: size, ...raised };
  }

  /** Raises each reached budget alone, and then all budgets together: first by one, then by two, and so on. */
  async #raiseUntilFailure(size: number, pass: SearchResult): Promise<void> {
    const groups = new Set<readonly Budget[]>(
      this.#budgets.filter((one) => isReached(one, pass)).map((one) => [one]),
    );
    if (groups.size > 0 && this.#budgets.length > 1) groups.add(this.#budgets);
    for (let amount = 1; amount <= RAISE_MAX; amount++)
      for (const group of groups) {
        const raised = await this.#raisedBy(amount, group, size);
        if (this.#rows.some((row) => row.size === size && isDeepStrictEqual(row.raised, raised))) continue;
        const bug = await this.#addRow(size, raised);
        if (!needsHigherBudgets(bug)) return;
        if (!group.some((one) => isReached(one, bug.result))) groups.delete(group);
      }
  }

  /** Raises each budget of a group by `amount`, or as far as the specs accept. */
  async #raisedBy(amount: number, group: readonly Budget[], size: number): Promise<Changes> {
    let raised = this.#raised;
    for (const { name, value } of group)
      for (let added = 1; added <= amount; added++) {
        const higher = { ...raised, [name]: (this.#raised[name] ?? value) + added };
        if (await bothAccept(this.#pair, this.#changes(size, higher))) raised = higher;
      }
    return raised;
  }

  /** Checks the bug, and the repair if the bug fails. Returns the bug's check. */
  async #addRow(size: number, raised: Changes): Promise<CheckedSubject> {
    const bug = await checkBug(this.#pair.bug, this.#changes(size, raised), this.#failedBugs.at(-1));
    await this.#listener.onBug({ size, raised, bug: bug.summary }, this.#size.name);
    const ofRepair =
      bug.failure === null ? { repair: null, doubt: null } : await this.#judgeRepair(size, raised, bug);
    const isExplained =
      this.#rows.some(({ cause }) => cause !== undefined) || ofRepair.repair?.failure !== null;
    const cause = isExplained ? null : await causeOf(bug, this.#pair.repair, this.#changes(size, raised));
    const row = { size, raised, bug: bug.summary, ...ofRepair, ...(cause && { cause }) };
    this.#rows.push(row);
    await this.#listener.onRow(row);
    return bug;
  }

  async #judgeRepair(size: number, raised: Changes, bug: CheckedSubject): Promise<OfRepair> {
    const changes = this.#changes(size, raised);
    const pair = { ...this.#pair, repair: await withShortcutsOf(bug, this.#pair.repair) };
    const checked = await checkRepair(pair.repair, changes, bug);
    this.notes.push(...(checked.run.notes ?? []));
    const { repair, unrelated } = await this.#attribute(pair, { bug, repair: checked }, raised);
    if (unrelated !== null) return { repair: repair.summary, doubt: null, unrelated };
    this.#raised = raised;
    this.#failedBugs.push(bug);
    if (!judgementOf(repair.result).isPass) return { repair: repair.summary, doubt: null };
    const { doubt, disabledActions, switchedChecks } = await doubtsAbout(pair, changes, { bug, repair });
    return {
      repair: repair.summary,
      doubt,
      ...(disabledActions.length > 0 && { disabledActions }),
      ...(switchedChecks.length > 0 && { switchedChecks }),
      notChecked: notCheckedIn({ bug, repair }),
    };
  }

  /** Returns the check that decides about the repair, and why its failure does not count, if it has one. */
  async #attribute(pair: Pair, checks: BothChecked, raised: Changes): Promise<Attributed> {
    const { bug, repair } = checks;
    const [failure] = repair.result.violations;
    if (failure === undefined) return { repair, unrelated: await whyGoalsUnrelated(pair, checks) };
    const unrelated = await whyUnrelated(pair, checks, this.#relationOf(failure, bug, raised));
    if (unrelated === null || isSameFailure(bug.failure!, failure)) return { repair, unrelated };
    // The unrelated failure has ended the search, so the bug may still be there.
    const hidden = await searchFor(bug.failure!, pair.repair, repair);
    return hidden === null ? { repair, unrelated } : this.#attribute(pair, { bug, repair: hidden }, raised);
  }

  /** A failure that a smaller model has shown to be the bug counts. But further faults may stop any protocol's progress. */
  #relationOf(failure: Violation, bug: CheckedSubject, raised: Changes): Relation {
    const isKnown = this.#failedBugs.some((one) => isSameFailure(one.failure!, failure));
    if (Object.keys(raised).length === 0)
      return isKnown || isSameFailure(bug.failure!, failure) ? "the bug" : "another";
    return isKnown && (isOfSafety(failure) || isDeepStrictEqual(raised, this.#raised))
      ? "the bug"
      : "maybe of budgets";
  }
}

/** A property that only the bug declares is not checked either. */
function notCheckedIn({ bug, repair }: BothChecked): NonNullable<RepairRow["notChecked"]> {
  const { properties, deadlocks } = conclusionOf(repair.run, repair.result).notChecked;
  const removed = bug.run.declared.properties
    .map(({ name }) => name)
    .filter((name) => !repair.run.declared.properties.some((one) => one.name === name));
  return { properties: [...properties, ...removed], deadlocks };
}

/** A stopped search does not show that the budgets are too low, and a larger model would stop too. */
function needsHigherBudgets(bug: CheckedSubject): boolean {
  return bug.failure === null && !hasStopped(bug) && bug.summary.earlierSearch === undefined;
}

function isReached({ limits }: Budget, { bounds }: SearchResult): boolean {
  return bounds.some(({ name, hit }) => hit && limits.includes(name));
}

/** A shortcut that has hidden the bug must be off for the repair too. */
async function withShortcutsOf({ run }: CheckedSubject, repair: Subject): Promise<Subject> {
  const hiding = (run.shortcuts?.switchedOff ?? []).map(({ shortcut }) => shortcut);
  await repair.thread.call("declare", repair.parameters);
  const { on } = await repair.thread.call("reductions");
  const shared = hiding.filter((shortcut) => on.some(({ name }) => name === shortcut));
  return { ...repair, parameters: shared.reduce(withoutShortcut, repair.parameters) };
}
