/**
 * Generates variants of Raft. Each one replaces one rule by a rule that makes a mistake, always or only if a field of the
 * server passes a test.
 *
 * No list names the rules or the fields. A first search watches the calls of all rules that the spec has. It learns the
 * type of each result, the fields of the servers, and the tests that tell the calls apart.
 */
import { is } from "immutable";
import { type Condition, conditionsOn, isServer, type Mistake, mistakesFor } from "./mistakes.ts";
import { type AnyRules, type Replace, unreducedVerdicts, verdictsOf } from "./search.ts";
import type { Setting, Values } from "./settings.ts";

export interface Variant {
  readonly name: string;
  readonly rule: string;
  /** The field that the new rule reads; null if it always makes its mistake. */
  readonly field: string | null;
  readonly replace: Replace;
}

type Rule = (...given: readonly unknown[]) => unknown;

interface Call {
  /** The mistakes that would change the result of this call. */
  readonly effective: readonly string[];
  /** The conditions that the server meets. */
  readonly met: readonly string[];
}

/** The calls of one rule in a search. */
interface Watched {
  readonly mistakes: readonly Mistake[];
  readonly conditions: readonly Condition[];
  readonly calls: Map<string, Call>;
}

/** Returns the rules that a spec with these parameters has. */
export function rulesOf(values: Values): AnyRules {
  let found: AnyRules = {};
  const capture: Replace = (old) => {
    found = old;
    return {};
  };
  verdictsOf(capture, values, { depthMax: 0 });
  return found;
}

function watching(name: string, rule: Rule, all: Map<string, Watched>): Rule {
  return (...given) => {
    const result = rule(...given);
    const me = given.find(isServer);
    // Every call reads the same fields, or the engine would report the rule as impure.
    const mistakes = mistakesFor(result);
    const conditions = Object.keys(me?.toObject() ?? {}).flatMap(conditionsOn);
    const call = {
      effective: mistakes.filter((one) => !is(one.apply(result, given), result)).map((one) => one.name),
      met: conditions.filter(({ holds }) => holds(me!)).map((one) => one.name),
    };
    const calls = all.get(name)?.calls ?? new Map<string, Call>();
    all.set(name, { mistakes, conditions, calls: calls.set(JSON.stringify(call), call) });
    return result;
  };
}

function watch(names: readonly string[], values: Values): Map<string, Watched> {
  const all = new Map<string, Watched>();
  unreducedVerdicts(
    (old) => Object.fromEntries(names.map((name) => [name, watching(name, old[name] as Rule, all)])),
    values,
  );
  return all;
}

function variant(rule: string, mistake: Mistake, condition: Condition | null): Variant {
  const wrong =
    (old: Rule): Rule =>
    (...given) => {
      const right = old(...given);
      return condition === null || condition.holds(given.find(isServer)!)
        ? mistake.apply(right, given)
        : right;
    };
  return {
    name: `${rule} gives ${mistake.name}${condition === null ? "" : ` if ${condition.name}`}`,
    rule,
    field: condition?.field ?? null,
    replace: (old) => ({ [rule]: wrong(old[rule] as Rule) }),
  };
}

/** Omits a mistake that changes no result, and a condition that selects all or none of the calls that it changes. */
function variantsOfRule(rule: string, { mistakes, conditions, calls }: Watched): Variant[] {
  return mistakes.flatMap((mistake) => {
    const changed = [...calls.values()].filter(({ effective }) => effective.includes(mistake.name));
    if (changed.length === 0) return [];
    const splits = ({ name }: Condition): boolean =>
      changed.some(({ met }) => met.includes(name)) && changed.some(({ met }) => !met.includes(name));
    const useful = mistake.isPlain === true ? [] : conditions.filter(splits);
    return [null, ...useful].map((condition) => variant(rule, mistake, condition));
  });
}

export function variantsOf({ values, isCore }: Setting): Variant[] {
  const [core, rules] = [rulesOf({}), rulesOf(values)];
  const names = Object.keys(rules).filter((name) => isCore || String(rules[name]) !== String(core[name]));
  const flags = names.filter((name) => typeof rules[name] === "boolean");
  const watched = watch(
    names.filter((name) => !flags.includes(name)),
    values,
  );
  return [
    ...flags.map((rule) => ({
      name: `${rule} is ${!rules[rule]}`,
      rule,
      field: null,
      replace: () => ({ [rule]: !rules[rule] }),
    })),
    ...[...watched.keys()].sort().flatMap((rule) => variantsOfRule(rule, watched.get(rule)!)),
  ];
}
