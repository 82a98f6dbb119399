/** Raft: keeps a variant's `ownRules` apart from the packaged rules with the same names (../rule-view.ts). */
import type { Model } from "dscheck";
import type { AnyFeature } from "../feature.ts";
import type { Rules } from "../protocol.ts";
import { protocolName, viewOf, withProtocolNames } from "../rule-view.ts";

interface Packaged {
  readonly core: Rules;
  readonly features: readonly AnyFeature[];
}

/**
 * Returns the variant's features. A shared name means the variant's rule in the feature that defines it, and in its later
 * features. Without a shared name, the features stay as they are.
 */
export function withOwnRules(
  m: Model,
  supplied: readonly AnyFeature[],
  { core, features }: Packaged,
): AnyFeature[] {
  const rules = { ...core };
  for (const one of features) Object.assign(rules, one.ownRules?.(rules));
  const packagedNames = Object.keys(rules);
  const shared: string[] = [];
  const adapted: AnyFeature[] = [];
  for (const one of supplied) {
    const isOwn = !features.includes(one);
    const added = (isOwn && one.ownRules?.(rules)) || {};
    Object.assign(rules, added);
    shared.push(...Object.keys(added).filter((name) => packagedNames.includes(name)));
    adapted.push(isOwn && shared.length > 0 ? withViews(one, [...shared]) : one);
  }
  // The author may have written `ownRules` in place of `rules`, and would then take Raft's pass for the variant's.
  for (const name of shared)
    m.assume(
      `the variant's own rule "${name}" is not meant to replace Raft's "${name}" (to replace it, move it to \`rules\`)`,
    );
  return adapted;
}

function withViews(one: AnyFeature, shared: readonly string[]): AnyFeature {
  const { ownRules, rules, marks, settles, keeps, declare } = one;
  const view = (all: Rules): Rules => viewOf(all, shared);
  return {
    ...one,
    ...(ownRules && { ownRules: (all) => withProtocolNames(ownRules(view(all)), shared) }),
    ...(rules && { rules: (before, all) => withProtocolNames(rules(view(before), view(all)), shared) }),
    ...(marks && { marks: (me, message, cause, all) => marks(me, message, cause, view(all)) }),
    ...(settles && { settles: (me, change) => settles(me, { ...change, rules: view(change.rules) }) }),
    ...(keeps && { keeps: keepsFor(keeps, shared) }),
    ...(declare && { declare: declaringWith(declare, view) }),
  };
}

function keepsFor(keeps: NonNullable<AnyFeature["keeps"]>, shared: readonly string[]): typeof keeps {
  return Object.fromEntries(
    Object.entries(keeps).map(([name, rules]) => [
      name,
      Array.isArray(rules) ? rules.map((rule) => protocolName(rule, shared)) : rules,
    ]),
  );
}

type Declare = NonNullable<AnyFeature["declare"]>;

/** added-invariants.ts reads the text of `declare`, and watches its use of the cluster. Both must stay the same. */
function declaringWith(declare: Declare, view: (all: Rules) => Rules): Declare {
  const viewing: Declare = (m, cluster) =>
    declare(
      m,
      new Proxy(cluster, {
        get: (_, name) => (name === "rules" ? view(cluster.rules) : Reflect.get(cluster, name)),
      }),
    );
  return Object.assign(viewing, { toString: () => String(declare) });
}
