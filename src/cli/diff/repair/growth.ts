/**
 * Grows the model of a bug and its repair. At each size, budgets rise until the bug fails, and only that model checks the
 * repair. The next size starts with the budgets of the last failure, unless that was unrelated to the bug.
 */
import { isDeepStrictEqual } from "node:util";
import { withoutShortcut } from "../../../check/shortcuts/switch-off.ts";
import { disabledActions, doubtAbout } from "../../../diff/repair/doubt.ts";
import { type RepairRow, type RepairTable, refutesRepair } from "../../../diff/repair/repair-report.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import type { Note } from "../../../report/notes.ts";
import type { SearchResult } from "../../../search/result.ts";
import type { Violation } from "../../../step/trace.ts";
import type { Budget, Size } from "./dimensions.ts";
import { isSameFailure, whyGoalsUnrelated, whyUnrelated } from "./shared-failure.ts";
import {
  bothAccept,
  type Changes,
  type CheckedSubject,
  checkSubject,
  type Pair,
  type Subject,
} from "./subject.ts";

/** At one size, a budget rises by at most this much. */
const RAISE_MAX = 3;

/** The failures that `--reduce` finds. */
const SAFETY: readonly string[] = ["invariant", "step", "assertion"];

export class Growth {
  /** The notes of the repair's checks. */
  readonly notes: Note[] = [];
  readonly #pair: Pair;
  readonly #size: Size;
  readonly #budgets: readonly Budget[];
  readonly #rows: RepairRow[] = [];
  /** The raised budgets of the last failure. */
  #raised: Changes = {};
  /** The failures of the bug in the models in which the repair did not fail. */
  readonly #bugFailures: Violation[] = [];
  /** False until a failure has shown that `--reduce` can find the bug. */
  #mayReduce = false;

  constructor(pair: Pair, size: Size, budgets: readonly Budget[]) {
    this.#pair = pair;
    this.#size = size;
    this.#budgets = budgets;
  }

  /** Ends early if the repair fails. */
  async table(sizeMax: number): Promise<RepairTable> {
    const { value: sizeMin, isFixed } = this.#size;
    const refusedSizes: number[] = [];
    for (let size = sizeMin; size <= sizeMax && !this.#rows.some(refutesRepair); size++) {
      // The first model is the user's, so its check reports why a spec cannot start.
      if (size > sizeMin && (isFixed || !(await bothAccept(this.#pair, this.#changes(size, this.#raised))))) {
        refusedSizes.push(size);
        continue;
      }
      const result = await this.#addRow(size, this.#raised);
      if (result.violations.length === 0) await this.#raiseUntilFailure(size, result);
    }
    return { sizeParameter: this.#size.name, rows: this.#rows, refusedSizes };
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
        const result = await this.#addRow(size, raised);
        if (result.violations.length > 0) return;
        const isTooLarge = result.stopped !== null && result.stopped.by !== "bounds";
        if (isTooLarge || !group.some((one) => isReached(one, result))) groups.delete(group);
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

  /** Checks the bug, and the repair if the bug fails. Returns the bug's result. */
  async #addRow(size: number, raised: Changes): Promise<SearchResult> {
    const changes = this.#changes(size, raised);
    const bug = await checkSubject(this.#pair.bug, changes, this.#mayReduce);
    const row = { size, raised, bug: bug.summary };
    const [failure] = bug.result.violations;
    if (failure === undefined) {
      this.#rows.push({ ...row, repair: null, doubt: null });
      return bug.result;
    }
    const mayReduce = SAFETY.includes(failure.kind) && !bug.result.isAllToAll;
    const repair = await checkSubject(await withShortcutsOf(bug, this.#pair.repair), changes, mayReduce);
    this.notes.push(...(repair.run.notes ?? []));
    const [remaining] = repair.result.violations;
    const unrelated = remaining
      ? await whyUnrelated(this.#pair, { bug, repair }, this.#mayBeOfBudgets(remaining, raised))
      : Object.keys(raised).length > 0 && (await whyGoalsUnrelated(this.#pair, { bug, repair }));
    if (unrelated) {
      this.#rows.push({ ...row, repair: repair.summary, doubt: null, unrelated });
      return bug.result;
    }
    this.#raised = raised;
    this.#mayReduce = mayReduce;
    this.#bugFailures.push(failure);
    const { isPass } = judgementOf(repair.result);
    const doubt = isPass ? doubtAbout(bug, repair) : null;
    const disabled = isPass ? disabledActions(bug, repair) : [];
    this.#rows.push({
      ...row,
      repair: repair.summary,
      doubt,
      ...(disabled.length > 0 && { disabledActions: disabled }),
    });
    return bug.result;
  }

  /** A failure that a smaller model has shown to be the bug counts. But further faults may stop any protocol's progress. */
  #mayBeOfBudgets(failure: Violation, raised: Changes): boolean {
    if (Object.keys(raised).length === 0) return false;
    if (!this.#bugFailures.some((one) => isSameFailure(one, failure))) return true;
    return !SAFETY.includes(failure.kind) && !isDeepStrictEqual(raised, this.#raised);
  }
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
