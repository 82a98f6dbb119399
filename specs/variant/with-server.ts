/**
 * Lets every rule of Raft and Zab see the deciding server. A rule that gets no server, such as `isUpToDate`, has a second
 * form that gets it first: `isUpToDateWithServer: (me, term, index, mine) => ...`. That form exists only if a variant
 * defines it, and the protocol then calls it instead of the rule.
 *
 * The server cannot be a further argument of the rule itself: it would replace the default in `(a, b, strict = false) =>
 * ...`, and `Math.max` would count it.
 */

const SUFFIX = "WithServer";

/** The second forms of the rules `Name` of `All`. */
export type WithServer<All, Name extends string, Me> = {
  readonly [Rule in keyof All & Name as `${Rule}WithServer`]?: (
    me: Me,
    ...given: ArgumentsOf<All[Rule]>
  ) => ResultOf<All[Rule]>;
};

type ArgumentsOf<Rule> = Rule extends (...given: infer Given) => unknown ? Given : never;
type ResultOf<Rule> = Rule extends (...given: never) => infer Result ? Result : never;

/** Returns `isUpToDate` for both `isUpToDate` and `isUpToDateWithServer`. */
export const ruleNameOf = (name: string): string =>
  name.endsWith(SUFFIX) ? name.slice(0, -SUFFIX.length) : name;

/** Returns whether a variant has defined the form of this rule that gets the server. */
export const seesServer = (rules: object, name: string): boolean => name + SUFFIX in rules;

/** Applies a rule for the server `me`, in the form that gets the server if a variant has defined it. */
export function decide<All extends object, Name extends keyof All & string>(
  rules: All,
  name: Name,
  me: object,
  ...given: ArgumentsOf<All[Name]>
): ResultOf<All[Name]> {
  return seesServer(rules, name)
    ? Reflect.apply(Reflect.get(rules, name + SUFFIX) as CallableFunction, rules, [me, ...given])
    : Reflect.apply(rules[name] as CallableFunction, rules, given);
}

/**
 * Returns a copy of `rules` in which each of the rules `names` has its second form, for use as the old rules of a variant.
 * A missing form calls the rule. It is not enumerable, so `{ ...old }` does not define it.
 */
export function withSecondForms<All extends object>(rules: All, names: readonly string[]): All {
  const all = { ...rules };
  for (const name of names.filter((one) => one in rules && !seesServer(rules, one))) {
    const value = (_: unknown, ...given: unknown[]): unknown =>
      Reflect.apply(Reflect.get(all, name) as CallableFunction, all, given);
    Object.defineProperty(all, name + SUFFIX, { value });
  }
  return all;
}
