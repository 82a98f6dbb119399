/** Finds the bound to raise for an action that is never enabled, or a vacuous property, by short searches. */

import { listed } from "../../../base/text/layout.ts";
import type { ReportedDoubt } from "../../../report/doubts.ts";
import { closes } from "../../../report/doubts-of-check.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";
import type { CiCheck } from "../recorded-check.ts";
import { type TrialSetting, withTrials } from "../trials.ts";

/** The time for one search, and for all searches of a run. */
const SECONDS_MAX = { each: 10, all: 40 } as const;

export class BoundAdviser {
  readonly #setting: TrialSetting;
  #secondsLeft: number = SECONDS_MAX.all;

  constructor(setting: TrialSetting) {
    this.#setting = setting;
  }

  /** Returns the advice for each gap, by its id. `input` is the result that has these gaps. */
  async adviceFor(
    check: CiCheck,
    input: ReportInput,
    gaps: readonly ReportedDoubt[],
  ): Promise<Map<string, string>> {
    const advice = new Map<string, string>();
    for (const [name, value] of raisedValues(input)) {
      const open = gaps.filter((gap) => !advice.has(gap.id));
      if (open.length === 0 || this.#secondsLeft <= 0) break;
      const field = Object.hasOwn(check.faults ?? {}, name) ? "faults" : "parameters";
      const started = performance.now();
      const tried = await withTrials({ check, run: input.run }, this.#setting, (trials) =>
        trials.run({ values: { [name]: value } }, { secondsMax: SECONDS_MAX.each }),
      );
      this.#secondsLeft -= (performance.now() - started) / 1000;
      for (const gap of open.filter((one) => tried?.outcome === "answered" && closes(tried.answer, one)))
        advice.set(gap.id, `No other check covers it. To cover it, raise ${field}.${name} to ${value}`);
    }
    return new Map(gaps.map((gap) => [gap.id, advice.get(gap.id) ?? untestedAdvice(gap, input)]));
  }
}

/** Returns each integer parameter plus one. Small values come first, and the faults that are off come last. */
function raisedValues({ run }: ReportInput): [name: string, value: number][] {
  const isOff = (name: string): number => Number(run.faultsOff?.includes(name) === true);
  return Object.entries(run.parameters)
    .flatMap(([name, value]): [string, number][] =>
      Number.isInteger(value) ? [[name, Number(value) + 1]] : [],
    )
    .sort(([a, x], [b, y]) => isOff(a) - isOff(b) || x - y);
}

function untestedAdvice({ kind }: ReportedDoubt, { result }: ReportInput): string {
  const [condition, field] = kind === "vacuous" ? ["premise", "vacuous"] : ["guard", "neverEnabled"];
  const reached = result.bounds
    .filter(({ hit }) => hit)
    .map(({ name, limit }) => (limit === null ? name : `${name}=${limit}`));
  const raise =
    reached.length === 0 ? "" : `, or raise a bound that the search reached (${listed(reached, "or")})`;
  return `No other check covers it; correct its ${condition}${raise}. Add it to this check's allow.${field} only if it may stay untested`;
}
