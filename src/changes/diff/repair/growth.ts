/**
 * Grows the model of a bug and its repair. At each size, budgets rise until the bug fails, and only that model checks the
 * repair. The next size starts with the budgets of the last failure, unless that was unrelated to the bug.
 *
 * With a known trace, the given model and the trace's own get a short attempt to refute the repair. The full search starts in
 * the smallest model that shows the bug, and moves to a larger one if the lowering itself may have spoilt the result.
 */
import { isDeepStrictEqual } from "node:util";
import { EXIT, UserError, wrongOption } from "../../../base/errors.ts";
import { shellWord } from "../../../base/os/shell.ts";
import { withoutShortcut } from "../../../check/shortcuts/switch-off.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { conclusionOf, judgementOf } from "../../../report/conclusion.ts";
import { type Doubt, failingDoubts } from "../../../report/doubts.ts";
import { isAbsence } from "../../../report/doubts-of-check.ts";
import type { SearchResult } from "../../../search/result.ts";
import { causeOf } from "./cause.ts";
import { cutTrace, doubtsAbout } from "./doubt.ts";
import { withFewerIds } from "./fewer-ids.ts";
import type { BudgetParameter, Growable, SizeParameter } from "./growable.ts";
import { type FailingModels, failingModels, type KnownTrace, type ModelWithBug } from "./known-trace.ts";
import { isLowered, type LoweredModel, whyIdle, whyOfLowering } from "./lowered-rows.ts";
import {
  isCounted,
  type RepairCheck,
  type RepairRow,
  type RepairTable,
  refutesRepair,
} from "./repair-report.ts";
import { checkBug, checkRepair, hasStopped, isOfSafety, tryRepair } from "./searches.ts";
import {
  isSameFailure,
  type Relation,
  searchFor,
  whyGoalsUnrelated,
  whyUnrelated,
} from "./shared-failure.ts";
import {
  type BothChecked,
  type BugAndRepair,
  bothAccept,
  type CheckedSubject,
  checkAsCommand,
  type ParameterOverrides,
  type VersionUnderTest,
} from "./subject.ts";

/** At one size, a budget rises by at most this much. */
const RAISE_MAX = 3;

export type BugRow = Pick<RepairRow, "size" | "raised" | "lowered" | "isOptional" | "bug">;

type OfRepair = Omit<RepairRow, keyof BugRow>;

export type SizeOfTable = Pick<RepairTable, "sizeParameter" | "isSizeFixed">;

/** Gets each row twice: after the check of the bug, and when it is whole. */
export interface RowListener {
  onBug(row: BugRow, table: SizeOfTable): Promise<void>;
  onRow(row: RepairRow): Promise<void>;
}

/** A model whose bug is checked. `budgets` has the values that differ from the given ones. */
interface RowModel
  extends Pick<RepairRow, "size" | "isOptional">,
    Partial<Pick<ModelWithBug, "switchedOff" | "isOfTrace">> {
  readonly budgets: ParameterOverrides;
  readonly bug: CheckedSubject;
}

interface Attributed {
  readonly repair: CheckedSubject;
  readonly unrelated: string | null;
}

export class RepairGrowth {
  /** The doubts of the repair's checks. */
  readonly notes: Doubt[] = [];
  readonly #pair: BugAndRepair;
  readonly #size: SizeParameter;
  readonly #budgets: readonly BudgetParameter[];
  readonly #ids: Growable["ids"];
  readonly #rows: RepairRow[] = [];
  readonly #refusedSizes: number[] = [];
  /** The size whose check has begun last. */
  #currentSize: number;
  /** The changed budgets of the last failure. */
  #kept: ParameterOverrides = {};
  /** The failing checks of the bug, without those whose row has an unrelated failure. */
  readonly #failedBugs: CheckedSubject[] = [];
  /** The last check of the repair in a model that is not lowered. */
  #inGiven: CheckedSubject | undefined;
  readonly #listener: RowListener;
  /** Without `--max-nodes`, a command leaves the given size open, so that it tries more nodes as the user's own does. */
  #hasSizeMax = true;

  constructor(pair: BugAndRepair, { size, budgets, ids }: Growable, listener: RowListener) {
    this.#listener = listener;
    this.#pair = pair;
    this.#size = size;
    this.#currentSize = size.value;
    this.#budgets = budgets;
    this.#ids = ids;
  }

  /** Checks each size from the given one up to `sizeMax`. */
  table(sizeMax: number): Promise<RepairTable> {
    return this.#tableOf(async () => {
      for (let size = this.#size.value; size <= sizeMax && !this.#isRefuted; size++)
        await this.#checkSize(size);
    });
  }

  /** Checks the smallest model that shows the failure of a trace. With `sizeMax`, it also checks each size up to that. */
  tableOfTrace(trace: KnownTrace, sizeMax: number | null): Promise<RepairTable> {
    this.#hasSizeMax = sizeMax !== null;
    return this.#tableOf(async () => {
      const models = await failingModels(this.#pair, trace, { size: this.#size, budgets: this.#budgets });
      await this.#checkModels(models, sizeMax);
    });
  }

  /** An interrupt keeps the finished rows. */
  async #tableOf(addRows: () => Promise<void>): Promise<RepairTable> {
    const table = { ...this.#sizeOfTable, rows: this.#rows, refusedSizes: this.#refusedSizes };
    try {
      await addRows();
      return table;
    } catch (error) {
      if (!(error instanceof UserError) || error.code !== EXIT.interrupted) throw error;
      return { ...table, interruptedSize: this.#currentSize };
    }
  }

  get #sizeOfTable(): SizeOfTable {
    return { sizeParameter: this.#size.name, ...(this.#size.isFixed && { isSizeFixed: true }) };
  }

  get #isRefuted(): boolean {
    return this.#rows.some(refutesRepair);
  }

  async #checkModels({ given, smaller }: FailingModels, sizeMax: number | null): Promise<void> {
    const models = [...smaller, given].map((one) => this.#rowModelOf(one, sizeMax));
    const { name } = this.#size;
    if (sizeMax !== null && models[0].size > sizeMax)
      throw wrongOption(
        `--max-nodes ${sizeMax} is below the smallest model in which dscheck finds the bug, which has ${name}=${models[0].size}; raise it, or remove it`,
      );
    const mayLowerIds = sizeMax === null && this.#ids.length > 0 && given.bug.failure!.kind !== "no-progress";
    if (smaller.length > 0 || mayLowerIds) {
      // A partial repair may hold in a smaller model. So no pass there makes up for a failure or a doubt in the given one.
      const row = await this.#addRow(models.at(-1)!, tryRepair);
      if (isCounted(row)) models.pop();
      else if (row.repair!.verdict !== "stopped" || row.doubt !== null) return;
      else {
        if (mayLowerIds) models.unshift(...(await this.#withFewerIds(models[0])));
        await this.#tryModelOfTrace(models);
      }
    }
    if (sizeMax === null) return this.#checkUntilDecided(models);
    for (let size = models[0].size; size <= sizeMax && !this.#isRefuted; size++) {
      const ofSize = models.filter((one) => one.size === size);
      if (ofSize.length > 0) await this.#checkUntilDecided(ofSize);
      else if (!this.#rows.some((row) => row.size === size && isDecided(row))) await this.#checkSize(size);
    }
  }

  async #withFewerIds({ size, budgets, bug, switchedOff = [] }: RowModel): Promise<RowModel[]> {
    const start = { changes: this.#changes(size, budgets), bug };
    const found = await withFewerIds(
      this.#pair,
      this.#ids,
      start,
      this.#budgets.map(({ name }) => name),
    );
    if (found === null) return [];
    const changed = Object.entries(found.changes).filter(
      ([name, value]) => value !== this.#givenValueOf(name),
    );
    const stillOff = switchedOff.filter((name) => found.changes[name] === 0);
    return [
      this.#rowModelOf({ lowered: Object.fromEntries(changed), switchedOff: stillOff, bug: found.bug }, null),
    ];
  }

  #givenValueOf(name: string): number {
    return [...this.#budgets, ...this.#ids, this.#size].find((one) => one.name === name)!.value;
  }

  /** The smallest model may show only another bug of the same property. Removes the trace's model if its search ends. */
  async #tryModelOfTrace(models: RowModel[]): Promise<void> {
    const at = models.findIndex(({ isOfTrace }) => isOfTrace);
    if (at <= 0) return;
    const { repair } = await this.#addRow(models[at], tryRepair);
    if (repair!.verdict !== "stopped") models.splice(at, 1);
  }

  #rowModelOf(
    { lowered, switchedOff, isOfTrace = false, bug }: ModelWithBug,
    sizeMax: number | null,
  ): RowModel {
    const { [this.#size.name]: size = this.#size.value, ...budgets } = lowered;
    return { size, budgets, switchedOff, isOfTrace, bug, ...(size > (sizeMax ?? 0) && { isOptional: true }) };
  }

  /** After a stopped search, that of a larger model would stop too. */
  async #checkUntilDecided(models: readonly RowModel[]): Promise<void> {
    for (const model of models) {
      if (this.#isRefuted) return;
      const row = await this.#addRow(model, checkRepair);
      if (isDecided(row) || row.repair!.verdict === "stopped") return;
    }
  }

  async #checkSize(size: number): Promise<void> {
    this.#currentSize = size;
    const { value: given, isFixed } = this.#size;
    // The first model is the user's, so its check reports why a spec cannot start.
    if (size !== given && (isFixed || !(await bothAccept(this.#pair, this.#changes(size, this.#kept))))) {
      this.#refusedSizes.push(size);
      return;
    }
    const bug = await this.#checkModel(size, this.#kept);
    if (needsHigherBudgets(bug)) await this.#raiseUntilFailure(size, bug.result);
  }

  #changes(size: number, budgets: ParameterOverrides): ParameterOverrides {
    const isOpen = this.#size.isFixed || (!this.#hasSizeMax && size === this.#size.value);
    return isOpen ? budgets : { [this.#size.name]: size, ...budgets };
  }

  /** Raises each reached budget alone, and then all budgets together: first by one, then by two, and so on. */
  async #raiseUntilFailure(size: number, pass: SearchResult): Promise<void> {
    const groups = new Set<readonly BudgetParameter[]>(
      this.#budgets.filter((one) => isReached(one, pass)).map((one) => [one]),
    );
    if (groups.size > 0 && this.#budgets.length > 1) groups.add(this.#budgets);
    for (let amount = 1; amount <= RAISE_MAX; amount++)
      for (const group of groups) {
        const raised = await this.#raisedBy(amount, group, size);
        if (this.#hasRow(size, raised)) continue;
        const bug = await this.#checkModel(size, raised);
        if (!needsHigherBudgets(bug)) return;
        if (!group.some((one) => isReached(one, bug.result))) groups.delete(group);
      }
  }

  /** Raises each budget of a group by `amount`, or as far as the specs accept. */
  async #raisedBy(
    amount: number,
    group: readonly BudgetParameter[],
    size: number,
  ): Promise<ParameterOverrides> {
    let raised = this.#kept;
    for (const { name, value } of group)
      for (let added = 1; added <= amount; added++) {
        const higher = { ...raised, [name]: (this.#kept[name] ?? value) + added };
        if (await bothAccept(this.#pair, this.#changes(size, higher))) raised = higher;
      }
    return raised;
  }

  /** Sorts the budgets of a model by their relation to the given ones. */
  #comparedWithGiven(budgets: ParameterOverrides): Pick<RepairRow, "raised" | "lowered"> {
    const withSign = (sign: number): [string, number][] =>
      Object.entries(budgets).filter(([name, value]) => Math.sign(value - this.#givenValueOf(name)) === sign);
    const lowered = withSign(-1);
    return {
      raised: Object.fromEntries(withSign(1)),
      ...(lowered.length > 0 && { lowered: Object.fromEntries(lowered) }),
    };
  }

  #hasRow(size: number, budgets: ParameterOverrides): boolean {
    const { raised, lowered } = this.#comparedWithGiven(budgets);
    return this.#rows.some((row) =>
      isDeepStrictEqual([row.size, row.raised, row.lowered], [size, raised, lowered]),
    );
  }

  /** Checks the bug, and the repair if the bug fails. Returns the bug's check. */
  async #checkModel(size: number, budgets: ParameterOverrides): Promise<CheckedSubject> {
    const bug = await checkBug(this.#pair.bug, this.#changes(size, budgets), this.#failedBugs.at(-1));
    await this.#addRow({ size, budgets, bug }, checkRepair);
    return bug;
  }

  async #addRow(model: RowModel, check: typeof checkRepair): Promise<RepairRow> {
    const { size, budgets, isOptional, bug } = model;
    this.#currentSize = size;
    const ofBug = {
      size,
      ...this.#comparedWithGiven(budgets),
      ...(isOptional && { isOptional }),
      bug: bug.summary,
    };
    await this.#listener.onBug(ofBug, this.#sizeOfTable);
    const ofRepair =
      bug.failure === null ? { repair: null, doubt: null } : await this.#judgeRepair(model, check);
    const needsCause =
      ofRepair.repair?.failure === null && this.#rows.every(({ cause }) => cause === undefined);
    const cause = needsCause ? await causeOf(bug, this.#pair.repair, this.#changes(size, budgets)) : null;
    const row = { ...ofBug, ...ofRepair, ...(cause && { cause }) };
    this.#rows.push(row);
    await this.#listener.onRow(row);
    return row;
  }

  async #judgeRepair(model: RowModel, check: typeof checkRepair): Promise<OfRepair> {
    const { size, budgets, switchedOff = [], bug } = model;
    const changes = this.#changes(size, budgets);
    const pair = { ...this.#pair, repair: await withShortcutsOf(bug, this.#pair.repair) };
    const checked = await this.#withGivenBudgets(pair.repair, model, await check(pair.repair, changes, bug));
    this.notes.push(...(checked.run.notes ?? []));
    const lowering = this.#loweringOf(model);
    if (!isLowered(lowering)) this.#inGiven = checked;
    const ofLowering = await whyOfLowering(lowering, pair.repair, checked);
    if (ofLowering !== null) return { repair: checked.summary, doubt: null, unrelated: ofLowering };
    const { repair, unrelated } = await this.#attribute(pair, { bug, repair: checked }, budgets);
    if (unrelated !== null) return { repair: repair.summary, doubt: null, unrelated };
    this.#kept = budgets;
    this.#failedBugs.push(bug);
    const values = { changes, higher: this.#changes(size, await this.#raisedBy(1, this.#budgets, size)) };
    if (!judgementOf(repair.result).isPass) {
      const isOpen = check === tryRepair && repair.summary.verdict === "stopped";
      return { repair: repair.summary, doubt: isOpen ? await cutTrace(pair.repair, values, bug) : null };
    }
    const { doubt, disabledActions, switchedChecks, isUnshown } = await doubtsAbout(pair, values, {
      bug,
      repair,
    });
    // The lowering may leave an action or a premise unused. whyIdle judges the actions of the bug.
    const failing = failingDoubts(repair.run.doubts).filter(
      (one) => !(isLowered(lowering) && isAbsence(one)),
    );
    this.notes.push(...failing);
    const ofCommand = failing.length === 0 ? null : `its command fails because of the doubt ${failing[0].id}`;
    return {
      repair: failing.length === 0 ? withDoubtsAllowed(repair) : repair.summary,
      doubt: doubt ?? whyIdle(disabledActions, switchedOff, this.#inGiven) ?? ofCommand,
      ...(disabledActions.length > 0 && { disabledActions }),
      ...(switchedChecks.length > 0 && { switchedChecks }),
      ...(isUnshown && { hasNoFailingMutant: true }),
      notChecked: notCheckedIn({ bug, repair }),
    };
  }

  /** A command raises only the budgets that it does not name. So with the given ones, it may find what a raised row misses. */
  async #withGivenBudgets(
    repair: VersionUnderTest,
    model: RowModel,
    checked: CheckedSubject,
  ): Promise<CheckedSubject> {
    const isRaised = Object.keys(model.budgets).length > 0 && !isLowered(this.#loweringOf(model));
    if (!isRaised || !judgementOf(checked.result).isPass) return checked;
    const given = await checkAsCommand(repair, this.#changes(model.size, {}));
    return given.failure === null ? checked : given;
  }

  #loweringOf({ size, budgets }: RowModel): LoweredModel {
    const { raised, lowered } = this.#comparedWithGiven(budgets);
    const faults = this.#budgets.filter(({ name, isFault }) => isFault && name in budgets);
    const ofFaults = Object.fromEntries(faults.map(({ name }) => [name, budgets[name]]));
    const withGivenBudgets = this.#changes(size, { ...raised, ...ofFaults });
    return { given: this.#size, size, hasLowerBudgets: lowered !== undefined, withGivenBudgets };
  }

  /** Returns the check that decides about the repair, and why its failure does not count, if it has one. */
  async #attribute(
    pair: BugAndRepair,
    checks: BothChecked,
    budgets: ParameterOverrides,
  ): Promise<Attributed> {
    const { bug, repair } = checks;
    const [failure] = repair.result.violations;
    if (failure === undefined) return { repair, unrelated: await whyGoalsUnrelated(pair, checks) };
    const unrelated = await whyUnrelated(pair, checks, this.#relationOf(failure, bug, budgets));
    if (unrelated === null || isSameFailure(bug.failure!, failure)) return { repair, unrelated };
    // The unrelated failure has ended the search, so the bug may still be there.
    const hidden = await searchFor(bug.failure!, pair.repair, repair);
    return hidden === null ? { repair, unrelated } : this.#attribute(pair, { bug, repair: hidden }, budgets);
  }

  /** A failure that a smaller model has shown to be the bug counts. But further faults may stop any protocol's progress. */
  #relationOf(failure: Violation, bug: CheckedSubject, budgets: ParameterOverrides): Relation {
    const isKnown = this.#failedBugs.some((one) => isSameFailure(one.failure!, failure));
    if (Object.keys(this.#comparedWithGiven(budgets).raised).length === 0)
      return isKnown || isSameFailure(bug.failure!, failure) ? "the bug" : "another";
    return isKnown && (isOfSafety(failure) || isDeepStrictEqual(budgets, this.#kept))
      ? "the bug"
      : "maybe of budgets";
  }
}

/** The printed command accepts the doubts that do not count here. */
function withDoubtsAllowed({ summary, run: { doubts = {} } }: CheckedSubject): RepairCheck {
  const byOption = (doubts.hiddenNotes ?? []).flatMap(({ by, reason }) => (reason === undefined ? by : []));
  const words = [...failingDoubts(doubts).map(({ id }) => id), ...byOption].map(
    (id) => ` --allow-note ${shellWord(id)}`,
  );
  return { ...summary, command: summary.command && summary.command + words.join("") };
}

function isDecided(row: RepairRow): boolean {
  return isCounted(row) || refutesRepair(row);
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

function isReached({ limits }: BudgetParameter, { bounds }: SearchResult): boolean {
  return bounds.some(({ name, hit }) => hit && limits.includes(name));
}

/** A shortcut that has hidden the bug must be off for the repair too. */
async function withShortcutsOf({ run }: CheckedSubject, repair: VersionUnderTest): Promise<VersionUnderTest> {
  const hiding = (run.shortcuts?.switchedOff ?? []).map(({ shortcut }) => shortcut);
  await repair.thread.call("declare", repair.parameters);
  const { on } = await repair.thread.call("reductions");
  const shared = hiding.filter((shortcut) => on.some(({ name }) => name === shortcut));
  return { ...repair, parameters: shared.reduce(withoutShortcut, repair.parameters) };
}
