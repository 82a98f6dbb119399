/** Raft: the advice that reports give about a variant's reductions. */

import { named } from "../../variant/wording.ts";
import type { AnyFeature, Replacement } from "../feature.ts";
import { type Reduction, RULES_OF_IGNORED } from "../reductions.ts";

const inWords = (features: readonly AnyFeature[]): string =>
  features.map(({ name }) => `the feature ${name}`).join(" and ");

/** Says how to get back the reductions that are off only because these features have no `keeps`. */
export const keepsRemedy = (features: readonly AnyFeature[]): string =>
  `list those that stay sound in \`keeps\` of ${inWords(features)}: start with \`keeps: allReductions()\`, and test it on a small model with \`dscheck diff SPEC --reductions\`; see "Shortcuts" in docs/protocols/RAFT.md`;

export const LEARNING_REMEDY =
  "add --set learnIgnored=true, which needs no assumption; it applies without --reduce, if you leave out the lemmas that read the network, as --only guarantees does";

/** Says how to switch off a reduction that is on. `own` has the features of the variant. */
export function howToSwitchOff(reduction: Reduction, own: readonly AnyFeature[]): string | undefined {
  if (own.length === 0) return undefined;
  const last = own.findLast(({ keeps }) => keeps !== undefined);
  return last === undefined
    ? `give ${inWords(own.slice(-1))} a \`keeps\` without \`${reduction}\`, or set unreduced=${reduction}`
    : `write \`${reduction}: false\` in \`keeps\` of ${inWords([last])}`;
}

/** Says why the test of the reduction `ignored` can be false for a variant, and what to change. */
export function blameForIgnored(
  own: readonly AnyFeature[],
  replacements: readonly Replacement[],
): string | undefined {
  if (own.length === 0)
    return "A handler may act on a stale message by mistake. If it should act, add --set shortcuts-off=ignored";
  const replaced = replacements.filter(({ by }) => own.includes(by));
  const needed = replaced.filter(({ name }) => RULES_OF_IGNORED.includes(name));
  const blamed = needed.length > 0 ? own.filter((one) => needed.some(({ by }) => by === one)) : own;
  const rules = (needed.length > 0 ? needed : replaced).map(({ name }) => name);
  const hooks = (["settles", "ignores", "declare"] as const).filter((hook) => own.some((one) => one[hook]));
  const causes = [...named("replaced rule", rules), ...named("hook", needed.length > 0 ? [] : hooks)];
  const cause = causes.length === 0 ? inWords(blamed) : causes.join(" or ");
  return `The likely cause is ${cause}. To switch the shortcut off, ${howToSwitchOff("ignored", blamed)}; --set learnIgnored=true then learns which messages to drop`;
}
