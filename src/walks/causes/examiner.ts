/**
 * Decides whether a walk on a library shows a new cause. A failure without any trace always does. For a known warning,
 * the site decides. Any other alarm is shrunk until it has a name, at most one alarm in a walk.
 *
 * Without a time limit, the result depends only on the walk and the batch. With one, a worker rations its shrinking,
 * and reports the walks that it has skipped.
 */

import { DEADLOCK } from "../../search/finding-names.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import { isCrashName, NO_CRASH, warningsOf } from "../failure-names.ts";
import { LiveShrinker } from "../live/live-shrinker.ts";
import type { ModelSystemOptions } from "../model-system.ts";
import type { Random } from "../random.ts";
import type { ExaminedWalk, Examining, Shrinking } from "../subject.ts";
import type { ActionInstance } from "../system.ts";
import { Alarms, type LiveTrace, namedStep, type SitedAlarm } from "./alarms.ts";
import { causeOf, needsOf } from "./names.ts";
import { PassingSystem } from "./passing-system.ts";
import type { Ration } from "./ration.ts";
import { type CausedFailure, type KnownCauses, needsTrace } from "./traced.ts";

/** The share of walks that avoid the steps which violate a property with a trace. */
const AVOIDING_SHARE = 0.5;

const PASSED: ExaminedWalk = { failure: null, isSkipped: false };
const SKIPPED: ExaminedWalk = { failure: null, isSkipped: true };

export interface ExaminerSetup {
  readonly model: Model;
  readonly library: LiveLibrary;
  readonly options: ModelSystemOptions;
  readonly causes: KnownCauses;
  /** Null without a time limit. */
  readonly ration: Ration | null;
}

/** An alarm, and the path that ends with it. */
interface Failing {
  readonly alarm: SitedAlarm;
  readonly path: LiveTrace;
}

interface FailingInWalk extends Failing {
  /** Whether no other alarm comes before it on its path. */
  readonly isFirst: boolean;
}

export class Examiner {
  readonly #setup: ExaminerSetup;
  readonly #alarms: Alarms;
  readonly #warnings: readonly string[];
  /** All properties that can give an alarm before the end of a path, and those of them that walks pass. */
  readonly #checked: readonly string[];
  readonly #passed: readonly string[];
  #system!: PassingSystem;
  /** The failure that ends the batch. */
  #found: (Failing & { readonly shrinker: LiveShrinker | null }) | null = null;

  constructor(setup: ExaminerSetup) {
    const { model, library, options } = setup;
    this.#setup = setup;
    this.#alarms = new Alarms(model, library, options);
    this.#warnings = warningsOf(model, options.properties).map(({ name }) => name);
    const safety = model
      .checkedProperties(options.properties)
      .filter(({ kind }) => kind === "invariant" || kind === "step");
    this.#checked = [...new Set([...this.#warnings, ...safety.map(({ name }) => name)])].filter(
      (name) => name !== NO_CRASH,
    );
    this.#passed = this.#checked.filter(
      (name) => this.#warnings.includes(name) || options.known.includes(name),
    );
  }

  /** Returns the system for the next walks. Call it before the first walk, and after the library has forgotten its states. */
  renewSystem(): PassingSystem {
    const { model, library, options } = this.#setup;
    const known = [...options.known.filter((name) => name !== DEADLOCK), ...this.#warnings];
    this.#system = new PassingSystem(model, library, { ...options, known });
    return this.#system;
  }

  /** Call it before each walk. Walks are unchanged until a failure has a trace. */
  beginWalk(random: Random): void {
    const hasViolation = this.#setup.causes.traced.some(({ isWarning }) => !isWarning);
    this.#system.avoidsViolations = hasViolation && random.chance(AVOIDING_SHARE);
  }

  examine(path: LiveTrace, examining: Examining): ExaminedWalk {
    if (path.failure !== null && !this.#setup.options.known.includes(path.failure))
      return this.#endBatch({ alarm: this.#alarms.atEnd(this.#system, path), path }, null);
    const all = this.#failuresOn(path);
    if (all.length === 0) return PASSED;
    const fresh = all.find((one) => this.#isFresh(one));
    if (fresh !== undefined) return this.#endBatch(fresh, null);
    const open = all.filter(({ alarm }) => !this.#isNamed(alarm));
    if (open.length === 0) return PASSED;
    const { ration } = this.#setup;
    if (ration?.isSpent === true) return SKIPPED;
    const chosen = examining.random.pick(open);
    examining.onShrinking(chosen.alarm.failure);
    const shrink = (): LiveShrinker => this.#shrunk(chosen, examining.mustStop);
    const shrinker = ration?.spendOn(shrink) ?? shrink();
    // The name of a half-shrunk path would look like a new finding.
    if (examining.mustStop()) return SKIPPED;
    const caused = this.#caused(shrinker.best);
    // A warning that needs an earlier one is no finding. That one gets a trace which ends with it.
    const isConsequence = caused.isWarning && caused.cause.site !== chosen.alarm.site;
    return !isConsequence && needsTrace(caused, this.#setup.causes)
      ? this.#endBatch(chosen, shrinker)
      : PASSED;
  }

  /** Shrinks the failure that has ended the batch. Calls `onBest` with the best path even if shrinking throws. */
  finish({ random, mustStop }: Shrinking, onBest: (path: LiveTrace, caused: CausedFailure) => void): void {
    const found = this.#found!;
    let best = found.path;
    let isHalfShrunk = true;
    try {
      best = (found.shrinker ?? this.#shrunk(found, mustStop)).best;
      isHalfShrunk = found.shrinker === null && mustStop();
      const polisher = new LiveShrinker(
        this.#alarms.aimedAt(this.#system, found.alarm),
        this.#setup.library,
        best,
        mustStop,
      );
      polisher.polish(random);
      // Random changes may lead to another bug.
      const nameOf = (path: LiveTrace): string => this.#caused(path).cause.name;
      if (nameOf(polisher.best) === nameOf(best)) best = polisher.best;
    } finally {
      onBest(best, { ...this.#caused(best), ...(isHalfShrunk && { isHalfShrunk }) });
    }
  }

  #endBatch(failing: Failing, shrinker: LiveShrinker | null): ExaminedWalk {
    this.#found = { ...failing, shrinker };
    return { failure: failing.alarm.failure, isSkipped: false };
  }

  /** Returns the failures that a walk has passed or avoided, and the one at its end, in their order. */
  #failuresOn(path: LiveTrace): FailingInWalk[] {
    const { start, steps } = path;
    const passed = this.#alarms.on(this.#system, path, this.#passed).map((alarm) => ({
      alarm,
      path: { start, steps: steps.slice(0, alarm.stepCount), failure: alarm.failure },
    }));
    const avoided = [this.#system.starts[start], ...steps.map(({ to }) => to)].flatMap((state, at) => {
      const some = this.#system.avoided.get(state) ?? [];
      this.#system.avoided.delete(state);
      return some.map(({ step, failure }) => ({ start, steps: [...steps.slice(0, at), step], failure }));
    });
    const ended = [...avoided, ...(path.failure === null ? [] : [path])];
    const firstPassed = passed.at(0)?.alarm.stepCount ?? Number.POSITIVE_INFINITY;
    const all = [
      ...passed.map((one, at) => ({ ...one, isFirst: at === 0 })),
      ...ended.map((one) => ({
        alarm: this.#alarms.atEnd(this.#system, one),
        path: one,
        isFirst: one.steps.length <= firstPassed,
      })),
    ];
    return all.sort((a, b) => a.alarm.stepCount - b.alarm.stepCount);
  }

  /** Returns whether an alarm is known by its site alone, so that shrinking cannot give it a new name. */
  #isNamed({ failure, warning, site }: SitedAlarm): boolean {
    const { traced, direct } = this.#setup.causes;
    if (isCrashName(failure)) return true;
    return (
      (warning !== null || direct.includes(failure)) && traced.some(({ cause }) => cause.finding === site)
    );
  }

  /** Returns whether a failure needs a trace, as far as that shows without shrinking. A crash has its name at once. */
  #isFresh(one: FailingInWalk): boolean {
    if (isCrashName(one.alarm.failure)) return needsTrace(this.#caused(one.path), this.#setup.causes);
    return one.isFirst && this.#isSurelyNew(one);
  }

  /** Returns whether no deletion can turn the first alarm of a path into a known finding. */
  #isSurelyNew({ alarm, path }: Failing): boolean {
    const { traced, routine } = this.#setup.causes;
    const had = needsOf(path.steps.map(namedStep), routine);
    return !traced.some(
      ({ cause }) => cause.site === alarm.site && cause.needs.every((one) => had.includes(one)),
    );
  }

  #shrunk({ alarm, path }: Failing, mustStop: () => boolean): LiveShrinker {
    const { routine } = this.#setup.causes;
    const shrinker = new LiveShrinker(
      this.#alarms.aimedAt(this.#system, alarm),
      this.#setup.library,
      path,
      mustStop,
    );
    shrinker.deleteSteps();
    shrinker.replaceSteps(({ words }: ActionInstance) => routine.includes(words[0]));
    return shrinker;
  }

  #caused(path: LiveTrace): CausedFailure {
    const { causes } = this.#setup;
    const alarm = this.#alarms.atEnd(this.#system, path);
    const all = isCrashName(alarm.failure) ? [] : this.#alarms.on(this.#system, path, this.#checked);
    const own = all.findIndex(({ site }) => site === alarm.site);
    const trace = { steps: path.steps.map(namedStep), alarm, earlier: own === -1 ? all : all.slice(0, own) };
    const cause = causeOf(
      trace,
      causes,
      causes.traced.map((one) => one.cause),
    );
    return { cause, failure: alarm.failure, isWarning: this.#warnings.includes(alarm.failure) };
  }
}
