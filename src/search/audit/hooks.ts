/** Connects one worker to the audit (src/sanitizer/audit). With the audit off, its hooks do nothing. */
import type { Engine } from "../../engine/engine.ts";
import { memoizesCalls } from "../../engine/evaluation/recorded-calls.ts";
import type { SpecErrors } from "../../engine/evaluation/spec-errors.ts";
import { RESTART_PLACE } from "../../engine/ignore/ignore-watch.ts";
import type { IgnoreLearner } from "../../engine/ignore/learner.ts";
import { STOP, stopTraits } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { auditArrangement } from "../../sanitizer/audit/arranged-starts.ts";
import { Audit } from "../../sanitizer/audit/audit.ts";
import { AuditPlan } from "../../sanitizer/audit/audit-plan.ts";
import { auditContext, sortedText } from "../../sanitizer/audit/audited-evaluation.ts";
import { IgnoredAudit } from "../../sanitizer/audit/ignored-audit.ts";
import { RuleError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import { BFS } from "../bfs/control.ts";
import { initialStates } from "../bfs/initial-states.ts";
import type { SearchOptions } from "../options.ts";
import { splitsOf } from "../plan/plan.ts";
import type { SearchData } from "../result-data.ts";
import { AUDIT } from "./control.ts";

/** A smaller attempt is verified only at its end, where the most is learned from it. */
const VERIFIED_EARLY_MIN = 2 ** 16;

interface FinalChecksSetup {
  /** Returns whether all states of all levels are in memory. The cross-check runs only if they are. */
  readonly hasWholeLevels: () => boolean;
  /** Set if the model has an `m.ignore` without a test. */
  readonly learner: IgnoreLearner | null;
  /** The first worker verifies the dropped messages at the end. */
  readonly isFirst: boolean;
}

export class AuditHooks {
  /** Null if the audit is off. */
  readonly audit: Audit | null = null;
  readonly #plan: AuditPlan | null = null;
  readonly #ignored: IgnoredAudit | null = null;
  readonly #engine: Engine;
  readonly #options: SearchOptions;
  readonly #specErrors: SpecErrors;
  readonly #setup: FinalChecksSetup;

  static tableWords(model: Model): number {
    return AuditPlan.tableWords(model);
  }

  constructor(engine: Engine, options: SearchOptions, specErrors: SpecErrors, setup: FinalChecksSetup) {
    this.#engine = engine;
    this.#options = options;
    this.#specErrors = specErrors;
    this.#setup = setup;
    const { model, transitions, checks } = engine;
    const auditsIgnore = options.audit !== false || options.auditsIgnore === true;
    if (auditsIgnore && model.ignores.length > 0) this.#ignored = this.#watchIgnored();
    if (options.audit === false) return;
    if (checks.plain !== null) checks.plain.isOn = options.audit !== "full";
    this.#plan = new AuditPlan(engine, {
      isSample: options.audit === "sample",
      isFull:
        options.audit === "full" ||
        model.picksByOrder ||
        memoizesCalls(model, splitsOf(options.plan) !== undefined),
    });
    const audit = new Audit(auditContext(engine), this.#plan, specErrors);
    this.audit = audit;
    transitions.onEvaluation = (instance, message, ids, evaluation) => {
      if (audit.isActive) this.#ignored?.noteEvaluation(instance, message, ids, evaluation);
      return audit.afterAction(instance, message, ids, evaluation);
    };
    transitions.onOrderRead = audit.plain.ofAction;
    checks.onOrderRead = audit.plain.ofCheck;
    transitions.onAppend = (...append) => audit.afterAppend(...append);
    checks.onEvaluation = (evaluation) => audit.afterAnswer(evaluation);
    engine.ignored.onAsked = (asked) => audit.afterIgnoring(asked);
  }

  #watchIgnored(): IgnoredAudit {
    const { memory, transitions } = this.#engine;
    const ignored = new IgnoredAudit(
      this.#engine,
      (error) => this.#specErrors.note(Number.MAX_SAFE_INTEGER, error),
      () => memory.control[CONTROL.interrupt] !== STOP.none,
      this.#options.checkpoint !== undefined,
    );
    transitions.onChange = (...change) => ignored.note(...change);
    // The full audit replaces this hook.
    transitions.onEvaluation = (...evaluated) => {
      ignored.noteEvaluation(...evaluated);
      return [];
    };
    return ignored;
  }

  /** Builds the initial states a second time, and records a spec error if they differ. Returns the given ones. */
  checkInitialStates(given: Iterable<Int32Array>): Iterable<Int32Array> {
    if (this.audit === null || this.#engine.transitions.plain?.isOn === true) return given;
    const states = [...given];
    this.checkArrangement();
    if (sortedText(states) === sortedText(initialStates(this.#engine, true))) return states;
    const message =
      "initial state: a second evaluation gave different initial states; the code that creates them must not read time, Math.random, module variables or the order of unordered collections";
    this.#specErrors.note(-1, new RuleError(message));
    return states;
  }

  /** Throws if one order of `arrange` is not enough. A resumed search calls this too, and so regains its warning. */
  checkArrangement(): void {
    if (this.audit !== null) auditArrangement(this.#engine.values.declared);
  }

  noteInitialState(ids: Int32Array): void {
    if (this.#ignored === null) return;
    for (const [slot, part] of ids.entries()) this.#ignored.note(slot, part, part, ids, null);
  }

  beginLevel(): void {
    this.#plan?.beginLevel();
  }

  restore(): void {
    this.#plan?.restart();
    this.#ignored?.restore();
  }

  get hasFinalChecks(): boolean {
    const isAudited = this.audit !== null || this.#ignored !== null;
    return isAudited || this.hasCrossCheck || this.#engine.model.learnedNetworks.size > 0;
  }

  /** Finishes the audit, which needs the last level to be complete. */
  finish(): void {
    this.#engine.parts.freezeIds();
    this.audit?.repeat();
    this.#engine.transitions.onChange = null;
    const { learner, isFirst } = this.#setup;
    if (isFirst && learner !== null && !this.#verifyDrops(learner)) return;
    if (this.#ignored?.finish() === false) this.#engine.memory.control[AUDIT.unshown] = 1;
  }

  /**
   * Verifies the drops from queues whenever a level has doubled the number of states. A wrong drop unblocks the rest of
   * its queue, so the attempt may reach impossible states, and never end. Runs in the serial section.
   */
  verifyEarly(stored: number): void {
    const { model, memory } = this.#engine;
    const hasDoubled = Math.clz32(stored) < Math.clz32(memory.control[BFS.storedBefore]);
    if (stored < VERIFIED_EARLY_MIN || !hasDoubled) return;
    if (![...model.learnedNetworks].some(({ role }) => role === "channel")) return;
    const found = this.#setup.learner!.verify(() => memory.control[CONTROL.interrupt] !== STOP.none, true);
    if (found !== null && found !== "unknown") this.#specErrors.note(RESTART_PLACE, found);
  }

  /** Returns whether the learned test dropped only harmless messages. If not, this attempt gives no verdict. */
  #verifyDrops(learner: IgnoreLearner): boolean {
    const { control } = this.#engine.memory;
    const found = learner.verify(() => control[CONTROL.interrupt] !== STOP.none);
    if (found === null) return true;
    // A limit that depends on the machine would stop the next attempt at once.
    const { repeats, saw } = stopTraits(control[CONTROL.stoppedBy]);
    if (found !== "unknown" && repeats && saw !== "sample") this.#specErrors.note(RESTART_PLACE, found);
    else control[AUDIT.unshown] = 1;
    return false;
  }

  get outcomes(): Pick<SearchData, "audit" | "crossChecked"> {
    const crossChecked = this.hasCrossCheck ? this.#engine.memory.control[AUDIT.crossChecked] : null;
    return { audit: this.#plan?.share ?? null, crossChecked };
  }

  get hasCrossCheck(): boolean {
    if (this.#engine.model.frontEnd?.hasBehaviour === false) return false;
    return this.#options.crossCheck !== false && this.#setup.hasWholeLevels();
  }
}
