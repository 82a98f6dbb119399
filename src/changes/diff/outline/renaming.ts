/**
 * Finds the state variables, fields and constants that an edit has only renamed, so that two versions can be compared
 * under the same names.
 *
 * The rule: a new name stands for an old one if it has taken that name's place. It is new to the whole spec, and the old
 * name has left the model or object that has the new one. A property that now reads a second variable is thus edited.
 */

import { firstByKey } from "../../../base/maps.ts";
import { parseJavaScript, partsOf, type SyntaxNode } from "../../../sanitizer/lint/syntax.ts";
import { type FormerNames, formerVariable } from "../../mutate/evidence/former-names.ts";
import type { Declaration, Outline, UnplacedChange } from "./change.ts";

type Group = readonly string[];

/** Returns the keys of each object in a program, and all its strings. */
export function nameGroupsIn(program: string): Group[] {
  const objects: Group[] = [];
  const strings = new Set<string>();
  const visit = (node: SyntaxNode): void => {
    if (node.type === "Literal" && typeof node.value === "string") strings.add(node.value);
    if (node.type === "ObjectExpression") objects.push(node.properties.flatMap(keyOf));
    for (const part of partsOf(node)) visit(part);
  };
  visit(parseJavaScript(program));
  return [...objects, [...strings]];
}

function keyOf(property: SyntaxNode): string[] {
  return property.type === "Property" && !property.computed && property.key.type === "Identifier"
    ? [property.key.name]
    : [];
}

/** Each list has the outlines of one version's checks. */
export function formerNames(before: readonly Outline[], after: readonly Outline[]): FormerNames {
  const [olds, news] = [before, after].map((all) => all.flatMap(({ declarations }) => declarations));
  const [oldGroups, newGroups] = [before, after].map((all) =>
    firstByKey(
      all.flatMap(({ nameGroups }) => nameGroups),
      (group) => JSON.stringify(group),
    ),
  );
  const known = new Set([...oldGroups.flat(), ...olds.flatMap(({ names }) => names)]);
  const proposed = [...replacedNames(olds, news)].flatMap(([name, [old, ...others]]) =>
    known.has(name) || others.some((one) => one !== old) ? [] : [[name, old] as const],
  );
  const groupsWith = (name: string, groups: readonly Group[]): Group[] =>
    groups.filter((group) => group.includes(name));
  const hasTakenPlace = ([name, old]: readonly [string, string]): boolean => {
    const rivals = [old, ...proposed.flatMap(([other, its]) => (its === old && other !== name ? other : []))];
    const own = groupsWith(name, newGroups);
    return (
      own.length > 0 &&
      own.every((group) => !rivals.some((one) => group.includes(one))) &&
      groupsWith(old, newGroups).length < groupsWith(old, oldGroups).length
    );
  };
  return new Map(proposed.filter(hasTakenPlace));
}

/** Returns, for each name, the other names that the old version has in its places in otherwise equal code. */
function replacedNames(before: readonly Declaration[], after: readonly Declaration[]): Map<string, string[]> {
  const replaced = new Map<string, string[]>();
  const isGone = (old: Declaration): boolean => !after.some(({ name }) => name === old.name);
  for (const now of after) {
    const alike = before.filter(({ kind, shape }) => kind === now.kind && shape === now.shape);
    const gone = firstByKey(alike.filter(isGone), ({ name }) => name);
    const old = alike.find(({ name }) => name === now.name) ?? (gone.length === 1 ? gone[0] : undefined);
    for (const [at, name] of old?.names.entries() ?? [])
      if (now.names[at] !== name) replaced.getOrInsert(now.names[at], []).push(name);
  }
  return replaced;
}

/**
 * Returns the properties that still use a name which the actions have given up for a new one. A comparison with such a string
 * is now always false, although the property is unedited.
 */
export function halfRenamed(before: readonly Declaration[], after: readonly Declaration[]): UnplacedChange[] {
  const isAction = ({ kind }: Declaration): boolean => kind.endsWith("action");
  const known = new Set(before.flatMap(({ names }) => names));
  const kept = new Set(after.filter(isAction).flatMap(({ names }) => names));
  const givenUp = [...replacedNames(before.filter(isAction), after.filter(isAction))].flatMap(
    ([name, olds]) => (known.has(name) ? [] : olds.flatMap((old) => (kept.has(old) ? [] : { old, name }))),
  );
  const properties = firstByKey(
    after.filter(({ kind }) => kind === "property"),
    ({ name }) => name,
  );
  return properties.flatMap(({ name, names }) => {
    const stale = givenUp.find(({ old }) => names.includes(old));
    const detail = stale && `it still uses "${stale.old}", where the actions now have "${stale.name}"`;
    return detail ? { kind: "meaning of", name, change: "changed" as const, detail, isWeaker: true } : [];
  });
}

/** Returns an outline of the new version under the names of the old one. Declarations keep their own names. */
export function withFormerNames<One extends Outline>(outline: One, former: FormerNames): One {
  const formerOf = (name: string): string => former.get(name) ?? name;
  return {
    ...outline,
    declarations: outline.declarations.map((one) => ({ ...one, names: one.names.map(formerOf) })),
    limits: new Map([...outline.limits].map(([name, setting]) => [formerVariable(former, name), setting])),
  };
}
