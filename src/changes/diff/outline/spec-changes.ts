/** Compares the models that two versions declare. The gate and the check of a repair both use it to find a weaker check. */
import { isDeepStrictEqual } from "node:util";
import { groups } from "../../../base/maps.ts";
import { listed } from "../../../base/text/layout.ts";
import type { Place } from "../../../engine/step/trace.ts";
import { assertionCount } from "../declared-texts.ts";
import { changedPairs, changeOf, type PairedItem } from "../paired.ts";
import type { Declaration, GateSetting, Outline, UnplacedChange } from "./change.ts";

export interface DeclarationChange extends UnplacedChange {
  readonly location: Place | null;
  /** Set for a property or a fault action whose name alone has changed. */
  readonly formerName?: string;
}

/**
 * Compares the declarations of a spec. Each list has those of several checks, which may declare different things.
 * An edited property counts as weaker here. Its answers may show that it is not (src/changes/mutate/evidence).
 */
export function declarationChanges(
  before: readonly Declaration[],
  after: readonly Declaration[],
): DeclarationChange[] {
  const oldActions = before.filter(({ kind }) => kind === "action").map(({ name }) => name);
  const hasFewerAssertions = assertionTotal(after) < assertionTotal(before);
  const pairs = changedPairs([before, after], codeByName).filter(isEdited);
  return withRenamed(pairs).map((pair) => {
    const { kind, name } = (pair.new ?? pair.old)!;
    const change = changeOf(pair, "changed");
    const location = after.find((one) => one.kind === kind && one.name === name)?.location ?? null;
    const formerName = pair.old?.name ?? name;
    if (formerName !== name)
      return {
        kind,
        name,
        change,
        detail: `renamed from ${formerName}`,
        isWeaker: false,
        location,
        formerName,
      };
    // A new action may be fair. Fairness of an old one is a new assumption.
    const isWeaker = WEAKENING[kind].includes(change) && (kind !== "fairness" || oldActions.includes(name));
    const loss = kind === "action" ? lossOfAction(pair, hasFewerAssertions) : null;
    return {
      kind,
      name,
      change,
      detail: loss ?? helpersText(pair),
      isWeaker: isWeaker || loss !== null,
      location,
    };
  });
}

/** Code is the same if its shape is, or if its text and its helpers are. */
function isEdited({ old, new: now }: PairedItem<Code>): boolean {
  if (old === null || now === null) return true;
  return old.shape !== now.shape && !isDeepStrictEqual([old.text, old.helpers], [now.text, now.helpers]);
}

export function inWords({ change, kind, name, detail }: UnplacedChange): string {
  return `${change} ${kind} ${name}${detail === "" ? "" : ` (${detail})`}`;
}

export function isEditedProperty({ kind, change, isWeaker }: UnplacedChange): boolean {
  return kind === "property" && change === "changed" && isWeaker;
}

/**
 * Returns the edited properties whose answers on the old states say everything about the edit. They keep the functions of their
 * histories. They also read no further parameter, and nothing that the old version lacks, which could switch them off elsewhere.
 */
export function comparableProperties(
  changes: readonly UnplacedChange[],
  before: readonly Outline[],
  after: readonly Outline[],
): string[] {
  const known = new Set(before.flatMap(({ nameGroups }) => nameGroups.flat()));
  const added = new Set(after.flatMap(({ nameGroups }) => nameGroups.flat())).difference(known);
  const inputsOf = (property: string, outlines: readonly Outline[]): string[] =>
    outlines.flatMap(({ declarations, parameters }) =>
      declarations
        .filter(({ kind, name }) => kind === "property" && name === property)
        .flatMap(({ names, histories }) => [
          ...histories,
          ...names.filter((one) => parameters.has(one) || added.has(one)),
        ]),
    );
  return changes
    .filter(isEditedProperty)
    .map(({ name }) => name)
    .filter((name) => new Set(inputsOf(name, after)).isSubsetOf(new Set(inputsOf(name, before))));
}

/** Returns the new name of each renamed property. */
export function renamingIn(changes: readonly DeclarationChange[]): Map<string, string> {
  return new Map(
    changes.flatMap(({ kind, formerName, name }) =>
      kind === "property" && formerName ? [[formerName, name]] : [],
    ),
  );
}

/** Joins a removed property or fault action and an added one if they have the same shape, which no other one has. */
function withRenamed(pairs: readonly PairedItem<Code>[]): PairedItem<Code>[] {
  const keyOf = (pair: PairedItem<Code>): unknown => {
    const { kind, shape } = (pair.new ?? pair.old)!;
    return WEAKENING[kind].includes("removed") && changeOf(pair, null) !== null ? `${kind} ${shape}` : pair;
  };
  return groups(pairs, keyOf).flatMap((same) => {
    const [removed, added] = same;
    const isRenamed = same.length === 2 && removed.new === null && added.old === null;
    return isRenamed ? { ...added, old: removed.old } : same;
  });
}

/** Counts the assertions in all actions and their helpers. */
function assertionTotal(declarations: readonly Declaration[]): number {
  const actions = declarations.filter(({ kind }) => kind === "action");
  const texts = new Set(actions.flatMap(({ text, helpers }) => [text, ...Object.values(helpers)]));
  return assertionCount([...texts].join("\n"));
}

/** Says how an action checks less or runs less often; null if its code shows neither. */
function lossOfAction({ old, new: now }: PairedItem<Code>, hasFewerAssertions: boolean): string | null {
  // The assertions of a removed action are not lost if another action has got them, as after a renaming.
  if (old === null || (now === null && !hasFewerAssertions)) return null;
  const [before, after] = [old, now].map((code) =>
    code === null ? "" : [code.text, ...Object.values(code.helpers)].join("\n"),
  );
  if (assertionCount(after) < assertionCount(before)) return "fewer assertions";
  const limitCount = (code: string): number => new Set(code.match(/\.(?:spend|within)\([\w.]+/g)).size;
  return limitCount(after) > limitCount(before) ? "a further budget or bound" : null;
}

/** The text of an edited formula does not say whether it is stronger or weaker, so this assumes the worse. */
const WEAKENING: Readonly<Record<string, readonly UnplacedChange["change"][]>> = {
  property: ["removed", "changed"],
  action: [],
  "fault action": ["removed"],
  constraint: ["added", "changed"],
  "final state": ["added", "changed"],
  fairness: ["added", "changed"],
  assumption: ["added"],
  "accepted doubt": ["added"],
};

type Code = Omit<Declaration, "location" | "names" | "assertions" | "histories">;

function codeByName(declarations: readonly Declaration[]): [string, Code][] {
  const keyOf = ({ kind, name }: Declaration): string => `${kind} ${name}`;
  return groups(declarations, keyOf).map((same) => {
    const { kind, name } = same[0];
    const joined = (partsOf: (one: Declaration) => readonly string[]): string =>
      [...new Set(same.map((one) => partsOf(one).join("\n")))].sort().join("\n");
    const text = joined((one) => [one.text]);
    const shape = joined((one) => [one.shape, ...one.names]);
    const helpers = Object.fromEntries(same.flatMap((one) => Object.entries(one.helpers)).sort());
    return [keyOf(same[0]), { kind, name, text, helpers, shape }];
  });
}

function helpersText({ old, new: now }: PairedItem<Code>): string {
  if (old === null || now === null || old.text !== now.text) return "";
  const edited = changedPairs([old.helpers, now.helpers], Object.entries).filter(
    (pair) => changeOf(pair, "changed") === "changed",
  );
  return edited.length === 0 ? "" : `through ${listed(edited.map(({ name }) => name))}`;
}

/** Compares the properties that one check selects, apart from those that the spec itself has gained or lost. */
export function selectionChanges(
  before: Outline,
  after: Outline,
  declared: readonly DeclarationChange[],
): UnplacedChange[] {
  const reported = declared.flatMap(({ kind, change, name }) =>
    kind === "property" && change !== "changed" ? name : [],
  );
  const renamed = renamingIn(declared);
  const names = [before.selected.map((name) => renamed.get(name) ?? name), after.selected] as const;
  return changedPairs(names, (selected) => selected.map((name) => [name, true] as const))
    .filter(({ name }) => !reported.includes(name))
    .map((pair) => ({
      kind: "property",
      name: pair.name,
      change: changeOf(pair, "changed"),
      detail: pair.new === null ? "no longer checked" : "now checked",
      isWeaker: pair.new === null,
    }));
}

/** Returns the actions that one check no longer expects to run. It would not notice if an edit disabled them. */
export function expectationChanges(before: Outline, after: Outline): UnplacedChange[] {
  const [olds, news] = [before, after].map(({ declarations }) =>
    declarations.flatMap(({ kind, name }) => (kind === "action" ? name : [])),
  );
  const expected = olds.filter((name) => !before.optionalActions.includes(name));
  // A new action may be an old one under another name.
  const isOneGone = expected.some((name) => !news.includes(name));
  return after.optionalActions
    .filter((name) => expected.includes(name) || (isOneGone && news.includes(name) && !olds.includes(name)))
    .map((name) => ({ kind: "action", name, change: "changed", detail: "expected: false", isWeaker: true }));
}

/** Compares the parameters and limits of one check. A limit that has changed just like a parameter is not repeated. */
export function settingChanges(before: Outline, after: Outline): UnplacedChange[] {
  const parameters = changedPairs([before, after], (one) => one.parameters).map(settingChange);
  const limits = changedPairs([before, after], (one) => one.limits).map(settingChange);
  const isRepeated = ({ name, detail }: UnplacedChange): boolean =>
    parameters.some((one) => one.detail === detail || (one.name === name && one.kind === "fault"));
  return [...parameters, ...limits.filter((limit) => !isRepeated(limit))];
}

function settingChange(pair: PairedItem<GateSetting>): UnplacedChange {
  const { kind } = (pair.new ?? pair.old)!;
  const values = [pair.old, pair.new].flatMap((setting) => setting?.value ?? []);
  const detail = values.map((value) => (value === Number.POSITIVE_INFINITY ? "any" : value)).join(" -> ");
  return { kind, name: pair.name, change: changeOf(pair, "changed"), detail, isWeaker: isWeaker(pair) };
}

function isWeaker({ old, new: now }: PairedItem<GateSetting>): boolean {
  if (old === null) return false;
  if (now === null) return old.kind === "fault" && old.value !== 0;
  // With another flag or choice, the check no longer covers the old model.
  return typeof old.value !== "number" || typeof now.value !== "number" || now.value < old.value;
}

/** Returns the properties, constraints and final states whose code reads a parameter in which the versions differ. */
export function switchedChecks(before: Outline, after: Outline): string[] {
  const differing = [...after.parameters]
    .filter(([name, { value }]) => before.parameters.get(name)?.value !== value)
    .map(([name]) => name);
  const checks = after.declarations.filter(({ kind, name }) =>
    kind === "property" ? after.selected.includes(name) : ["constraint", "final state"].includes(kind),
  );
  const reading = checks.filter((check) => wordsOf(check).some((word) => differing.includes(word)));
  return [...new Set(reading.map(({ name }) => name))];
}

/**
 * Returns the names in a declaration, and the fields that the helpers among them read. Helpers are found by name, so their
 * variables and their own helpers would include much unrelated code.
 */
function wordsOf({ text, helpers }: Declaration): string[] {
  const words = text.replace(/"(?:[^"\\]|\\.)*"/g, "").match(/[\w$]+/g) ?? [];
  return words.flatMap((word) =>
    Object.hasOwn(helpers, word) ? (helpers[word].match(/(?<=\.)[\w$]+/g) ?? []) : word,
  );
}
