/** Compares the models that two versions declare. The gate and the check of a repair both use it to find a weaker check. */
import { assertionCount } from "../../diff/declared-texts.ts";
import { changedPairs, changeOf, type Pair } from "../../diff/paired.ts";
import { listed } from "../../report/layout.ts";
import type { Place } from "../../step/trace.ts";
import { groups } from "../../util/maps.ts";
import type { Declaration, Difference, Outline, Setting } from "./change.ts";

/** Compares the declarations of a spec. Each list has those of several checks, which may declare different things. */
export function declarationChanges(
  before: readonly Declaration[],
  after: readonly Declaration[],
): (Difference & { readonly location: Place | null })[] {
  const oldActions = before.filter(({ kind }) => kind === "action").map(({ name }) => name);
  const hasFewerAssertions = assertionTotal(after) < assertionTotal(before);
  return changedPairs([before, after], codeByName).map((pair) => {
    const { kind, name } = (pair.new ?? pair.old)!;
    const change = changeOf(pair, "changed");
    // A new action may be fair. Fairness of an old one is a new assumption.
    const isWeaker = WEAKENING[kind].includes(change) && (kind !== "fairness" || oldActions.includes(name));
    const location = after.find((one) => one.kind === kind && one.name === name)?.location ?? null;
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

/** Counts the assertions in all actions and their helpers. */
function assertionTotal(declarations: readonly Declaration[]): number {
  const actions = declarations.filter(({ kind }) => kind === "action");
  const texts = new Set(actions.flatMap(({ text, helpers }) => [text, ...Object.values(helpers)]));
  return assertionCount([...texts].join("\n"));
}

/** Says how an action checks less or runs less often; null if its code shows neither. */
function lossOfAction({ old, new: now }: Pair<Code>, hasFewerAssertions: boolean): string | null {
  // The assertions of a removed action are not lost if another action has got them, as after a renaming.
  if (old === null || (now === null && !hasFewerAssertions)) return null;
  const [before, after] = [old, now].map((code) =>
    code === null ? "" : [code.text, ...Object.values(code.helpers)].join("\n"),
  );
  if (assertionCount(after) < assertionCount(before)) return "fewer assertions";
  const limitCount = (code: string): number => new Set(code.match(/\.(?:spend|within)\([\w.]+/g)).size;
  return limitCount(after) > limitCount(before) ? "a further budget or bound" : null;
}

/** dscheck cannot decide whether an edited formula is stronger or weaker, so it assumes the worse. */
const WEAKENING: Readonly<Record<string, readonly Difference["change"][]>> = {
  property: ["removed", "changed"],
  action: [],
  "fault action": ["removed"],
  constraint: ["added", "changed"],
  "final state": ["added", "changed"],
  fairness: ["added", "changed"],
  assumption: ["added"],
};

type Code = Omit<Declaration, "location">;

function codeByName(declarations: readonly Declaration[]): [string, Code][] {
  const keyOf = ({ kind, name }: Declaration): string => `${kind} ${name}`;
  return groups(declarations, keyOf).map((same) => {
    const { kind, name } = same[0];
    const text = [...new Set(same.map((one) => one.text))].sort().join("\n");
    const helpers = Object.fromEntries(same.flatMap((one) => Object.entries(one.helpers)).sort());
    return [keyOf(same[0]), { kind, name, text, helpers }];
  });
}

function helpersText({ old, new: now }: Pair<Code>): string {
  if (old === null || now === null || old.text !== now.text) return "";
  const edited = changedPairs([old.helpers, now.helpers], Object.entries).filter(
    (pair) => changeOf(pair, "changed") === "changed",
  );
  return edited.length === 0 ? "" : `through ${listed(edited.map(({ name }) => name))}`;
}

/** Compares the properties that one check selects. `reported` names those that the spec itself has gained or lost. */
export function selectionChanges(before: Outline, after: Outline, reported: readonly string[]): Difference[] {
  return changedPairs([before, after], ({ selected }) => selected.map((name) => [name, true] as const))
    .filter(({ name }) => !reported.includes(name))
    .map((pair) => ({
      kind: "property",
      name: pair.name,
      change: changeOf(pair, "changed"),
      detail: pair.new === null ? "no longer checked" : "now checked",
      isWeaker: pair.new === null,
    }));
}

/** Compares the parameters and limits of one check. A limit that has changed just like a parameter is not repeated. */
export function settingChanges(before: Outline, after: Outline): Difference[] {
  const parameters = changedPairs([before, after], (one) => one.parameters).map(settingChange);
  const limits = changedPairs([before, after], (one) => one.limits).map(settingChange);
  const isRepeated = ({ name, detail }: Difference): boolean =>
    parameters.some((one) => one.detail === detail || (one.name === name && one.kind === "fault"));
  return [...parameters, ...limits.filter((limit) => !isRepeated(limit))];
}

function settingChange(pair: Pair<Setting>): Difference {
  const { kind } = (pair.new ?? pair.old)!;
  const values = [pair.old, pair.new].flatMap((setting) => setting?.value ?? []);
  const detail = values.map((value) => (value === Number.POSITIVE_INFINITY ? "any" : value)).join(" -> ");
  return { kind, name: pair.name, change: changeOf(pair, "changed"), detail, isWeaker: isWeaker(pair) };
}

function isWeaker({ old, new: now }: Pair<Setting>): boolean {
  if (old === null) return false;
  if (now === null) return old.kind === "fault" && old.value !== 0;
  // With another flag or choice, the check no longer covers the old model.
  return typeof old.value !== "number" || typeof now.value !== "number" || now.value < old.value;
}
