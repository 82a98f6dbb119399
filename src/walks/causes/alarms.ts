/** Finds the alarms of a path on live nodes, also those that the walk has passed. It gives the library no command. */

import { DEADLOCK } from "../../search/finding-names.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import { NO_CRASH } from "../failure-names.ts";
import { messageType } from "../live/live-shrinker.ts";
import type { LiveState } from "../live/live-state.ts";
import type { LiveStep } from "../live/live-steps.ts";
import { LiveSystem } from "../live/live-system.ts";
import type { ModelSystemOptions } from "../model-system.ts";
import type { Checked, System, WalkStep, WalkTrace } from "../system.ts";
import { type Alarm, type NamedStep, siteOf } from "./names.ts";

export type LiveTrace = WalkTrace<LiveState>;

export interface SitedAlarm extends Alarm {
  readonly site: string;
}

export function namedStep({ choice }: WalkStep<LiveState>): NamedStep {
  return {
    action: choice.instance.words[0],
    isDelivery: choice.instance.role === "delivery",
    type: messageType(choice),
  };
}

export class Alarms {
  readonly #model: Model;
  readonly #library: LiveLibrary;
  readonly #options: ModelSystemOptions;
  /** By failure: a system that checks only that failure, and crashes. */
  readonly #checkers = new Map<string, LiveSystem>();

  constructor(model: Model, library: LiveLibrary, options: ModelSystemOptions) {
    this.#model = model;
    this.#library = library;
    this.#options = options;
  }

  /** Returns the first violation of each of these properties, and the first warning of each site, in their order. */
  on(system: System<LiveState>, path: LiveTrace, properties: readonly string[]): SitedAlarm[] {
    const alarms = properties.flatMap((property) => this.#ofProperty(system, path, property));
    const rank = ({ stepCount, warning }: Alarm): number => 2 * stepCount + Number(warning === null);
    return alarms.sort((a, b) => rank(a) - rank(b));
  }

  /** Returns the alarm at the end of a failing path. */
  atEnd(system: System<LiveState>, { start, steps, failure }: LiveTrace): SitedAlarm {
    const from = steps.at(-2)?.to ?? system.starts[start];
    return { ...this.#alarm(failure!, from, steps.at(-1)), stepCount: steps.length };
  }

  /** Returns a system in which only this alarm fails under its name. Other properties are not checked. */
  aimedAt(system: LiveSystem, { failure, site, warning }: SitedAlarm): System<LiveState> {
    const checker = this.#checkerOf(failure);
    const check = (from: LiveState, step: WalkStep<LiveState>): Checked => {
      const checked = checker.check(from, step);
      if (typeof checked === "string" || checked.failure !== failure) return checked;
      const other = this.#alarm(failure, from, step).site;
      if (other === site) return checked;
      return warning === null ? { failure: `${other}, which is another site` } : "inside";
    };
    return {
      nodes: system.nodes,
      instances: system.instances,
      starts: system.starts,
      choicesOf: (state, instance) => system.choicesOf(state, instance),
      choices: (state) => system.choices(state),
      steps: (state, choice) => system.steps(state, choice),
      check,
      checkEnd: (state) => checker.checkEnd(state),
    };
  }

  #ofProperty(system: System<LiveState>, { start, steps }: LiveTrace, property: string): SitedAlarm[] {
    const checker = this.#checkerOf(property);
    let from = system.starts[start];
    if (checker.startFailures[start] === property) return [this.#alarm(property, from, undefined)];
    const alarms: SitedAlarm[] = [];
    for (const [at, step] of steps.entries()) {
      const checked = checker.check(from, step);
      if (typeof checked !== "string" && checked.failure === property) {
        const alarm = { ...this.#alarm(property, from, step), stepCount: at + 1 };
        if (alarm.warning === null) return [alarm];
        if (alarms.every(({ site }) => site !== alarm.site)) alarms.push(alarm);
      }
      from = step.to;
    }
    return alarms;
  }

  #alarm(failure: string, from: LiveState, step: LiveStep | undefined): SitedAlarm {
    const rule = this.#model.properties.find(({ name, isWarning }) => isWarning && name === failure);
    const checker = this.#checkerOf(failure);
    const { stepper } = checker;
    const warning =
      rule === undefined || step === undefined
        ? null
        : stepper.look(from.shown, (s) => stepper.look(step.to.shown, (next) => rule.explain!(s, next)));
    const thrown = step?.thrown ?? checker.errorOf(failure, from, step ?? null);
    const alarm = { failure, warning, thrown, stepCount: 0 };
    return { ...alarm, site: siteOf(alarm, step && namedStep(step)) };
  }

  #checkerOf(failure: string): LiveSystem {
    return this.#checkers.getOrInsertComputed(failure, () => {
      const known = this.#model.properties
        .map(({ name }) => name)
        .filter((name) => name !== failure && name !== NO_CRASH);
      return new LiveSystem(this.#model, this.#library, {
        ...this.#options,
        known,
        deadlock: failure === DEADLOCK,
      });
    });
  }
}
