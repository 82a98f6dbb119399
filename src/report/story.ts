/**
 * Summarizes a counterexample in a few sentences, for readers who do not know the spec: the values that caused the
 * failure, the steps that wrote them, and the faults that contributed.
 */
import type { Cause, Violation } from "../walk/trace.ts";
import { changesOf, isSetChange } from "./changes.ts";
import { format, formatMessage } from "./itf.ts";
import { lassoSentences } from "./lasso.ts";
import { listed, plural } from "./layout.ts";
import { inNotation } from "./notation.ts";
import type { RunInfo } from "./run-info.ts";

/** The maximum number of values in a summary, and of characters in each value. */
const VALUES_MAX = 4;
const VALUE_LENGTH_MAX = 100;

const FAULTS_MAX = 2;

/** Returns the sentences of the summary; none if the causes are unknown. A lasso is described by lasso.ts. */
export function storyOf(
  violation: Violation,
  run: Pick<RunInfo, "budgets"> & Partial<Pick<RunInfo, "declared">>,
): string[] {
  const { ending, property, instance, trace } = violation;
  if (ending !== undefined) {
    const kind = run.declared?.properties.find(({ name }) => name === property)?.kind;
    return kind === undefined ? [] : lassoSentences(`${property}${instance}`, kind, ending, trace.length - 1);
  }
  if (violation.isCutShort === true) return ["The run ended before it was worked out what made it fail."];
  const causes = violation.causes ?? [];
  const meanings = new Map(run.declared?.actions.map(({ name, meaning }) => [name, meaning ?? ""]));
  const faultAt = (step: number): string => faultText(violation, step, run.budgets);
  return inNotation(run, () => [
    decidingValues(causes, faultAt),
    ...faults(violation, causes, faultAt, meanings),
  ]).filter((text) => text !== "");
}

/** Returns a suffix such as `, a fault (restart)`, which names the budget spent; "" if the step is not a fault. */
function faultText({ trace }: Violation, step: number, budgets: readonly string[]): string {
  if (!trace[step].fault) return "";
  const [before, after] = [trace[step - 1].state, trace[step].state];
  const spent = budgets.filter((name) => format(before[name] ?? 0) !== format(after[name] ?? 0));
  return spent.length === 0 ? ", a fault" : `, a fault (${spent.join(", ")})`;
}

/** Returns the direct causes of the failure, without duplicates, in the order of their steps. */
function deciding(causes: readonly Cause[]): Cause[] {
  const own = causes.filter(({ by }) => by === null);
  return own
    .filter(
      (cause, at) => own.findIndex(({ what, step }) => what === cause.what && step === cause.step) === at,
    )
    .sort((a, b) => a.step - b.step);
}

function decidingValues(causes: readonly Cause[], faultAt: (step: number) => string): string {
  const all = deciding(causes);
  if (all.length === 0) return "";
  const shown = all
    .slice(-VALUES_MAX)
    .map((cause) => `${changeOf(cause)} in step ${cause.step}${faultAt(cause.step)}`);
  const more = all.length - shown.length;
  return `It failed because ${listed(shown)}${more === 0 ? "" : `, after ${plural(more, "other change")}`}.`;
}

/** Returns one cause for each fault that affected a later step and is not itself a direct cause. */
function faultCauses({ trace }: Violation, causes: readonly Cause[]): Cause[] {
  const directSteps = new Set(deciding(causes).map(({ step }) => step));
  const steps = [...new Set(causes.map(({ step }) => step))].filter(
    (step) => trace[step].fault && !directSteps.has(step),
  );
  return steps
    .sort((a, b) => a - b)
    .map((step) => causes.filter((cause) => cause.step === step).sort(byDetail)[0])
    .slice(0, FAULTS_MAX);
}

/** Sorts causes with shorter values first, so that a changed field is preferred to the record that contains it. */
function byDetail(a: Cause, b: Cause): number {
  return format(a.after).length - format(b.after).length || (a.what < b.what ? -1 : 1);
}

function faults(
  violation: Violation,
  causes: readonly Cause[],
  faultAt: (step: number) => string,
  meanings: ReadonlyMap<string, string>,
): string[] {
  const { trace } = violation;
  return faultCauses(violation, causes).map(({ step, what, before, after, by, missing }) => {
    const meaning = meanings.get(trace[step].actionName ?? "") ?? "";
    const head = `Step ${step}, ${trace[step].action}${faultAt(step)}${meaning === "" ? "," : `: ${meaning}. That`}`;
    const otherwise =
      missing === null
        ? "been possible"
        : "message" in missing
          ? `sent ${formatMessage(missing.message.message, missing.message.from, missing.message.to)} to ${missing.message.to}`
          : `made ${missing.what} ${short(missing.value)}`;
    return `${head} changed ${what} from ${short(before)} to ${short(after)}; without that, step ${by}, ${trace[by!].action}, would not have ${otherwise}.`;
  });
}

/** Describes a change: `server[n1].log[1] became {term: 2}`. If only one nested value changed, names that value. */
function changeOf({ what, before, after }: Cause): string {
  const changes = changesOf({ [what]: before }, { [what]: after });
  const [change] = changes;
  if (changes.length !== 1 || change === undefined) return `${what} became ${short(after)}`;
  if (isSetChange(change)) {
    const parts = [
      ...(change.added.length === 0 ? [] : [`gained ${change.added.map(short).join(", ")}`]),
      ...(change.removed.length === 0 ? [] : [`lost ${change.removed.map(short).join(", ")}`]),
    ];
    return `${change.path} ${parts.join(" and ")}`;
  }
  return change.after === undefined
    ? `${change.path} was removed`
    : `${change.path} became ${short(change.after)}`;
}

function short(value: Cause["after"]): string {
  const text = format(value);
  return text.length <= VALUE_LENGTH_MAX ? text : `${text.slice(0, VALUE_LENGTH_MAX - 3)}...`;
}
