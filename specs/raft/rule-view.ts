/**
 * Raft: the rules as a variant sees them if one of its `ownRules` has the name of a packaged rule.
 *
 * | rule          | the protocol's name | the variant's name |
 * | the variant's | `own.NAME`          | `NAME`             |
 * | the packaged  | `NAME`              | `packaged.NAME`    |
 */

/** The key under which a view lists the shared names. It is enumerable, so a copy of a view is a view too. */
const SHARED = Symbol("shared names");

/** Translates the variant's name of a rule to the protocol's. */
export function protocolName(name: string, shared: readonly string[]): string {
  if (shared.includes(name)) return `own.${name}`;
  return shared.find((one) => name === `packaged.${one}`) ?? name;
}

function variantName(name: string, shared: readonly string[]): string {
  if (shared.includes(name)) return `packaged.${name}`;
  return shared.find((one) => name === `own.${one}`) ?? name;
}

/** Returns a copy of some of a variant's rules, under the protocol's names. */
export function withProtocolNames<Some>(rules: Some, shared: readonly string[]): Some {
  // feature.ts reports such a mistake.
  if (typeof rules !== "object" || rules === null) return rules;
  const entries = Object.entries(rules).map(([name, rule]) => [protocolName(name, shared), rule]);
  return Object.fromEntries(entries);
}

/** Returns the rules under the variant's names. It is no copy, because later features still change `rules`. */
export function viewOf<All extends object>(rules: All, shared: readonly string[]): All {
  const get = (_: object, name: string | symbol): unknown =>
    name === SHARED ? shared : Reflect.get(rules, protocolName(String(name), shared));
  return new Proxy<All>({} as All, {
    get,
    has: (view, name) => get(view, name) !== undefined,
    ownKeys: () => [...Object.keys(rules).map((name) => variantName(name, shared)), SHARED],
    getOwnPropertyDescriptor(view, name) {
      const value = get(view, name);
      return value === undefined ? undefined : { value, enumerable: true, configurable: true };
    },
  });
}

/** Returns the rules under the protocol's names. Each helper to which a variant can pass its rules must call this. */
export function packaged<All extends object>(rules: All): All {
  return SHARED in rules ? withProtocolNames(rules, rules[SHARED] as readonly string[]) : rules;
}
