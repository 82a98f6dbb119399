/**
 * Lists how a gate differs from that of the base revision. It declares the models of both revisions, but searches
 * neither. A spec is not even loaded if all its checks are unchanged.
 */
import { isAbsolute } from "node:path";
import { groups } from "../../../base/maps.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { errorData } from "../../../check/errors/error-data.ts";
import { SpecThread } from "../../../check/load/spec-thread.ts";
import { isTla } from "../../../check/options/tla-files.ts";
import type { Place } from "../../../engine/step/trace.ts";
import type { OutlineChange, UnplacedChange } from "../../diff/outline/change.ts";
import { formerNames, halfRenamed, withFormerNames } from "../../diff/outline/renaming.ts";
import {
  comparableProperties,
  declarationChanges,
  expectationChanges,
  isEditedProperty,
  renamingIn,
  selectionChanges,
  settingChanges,
  switchedChecks,
} from "../../diff/outline/spec-changes.ts";
import type { FormerNames } from "../../mutate/evidence/former-names.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { CiCheck } from "../recorded-check.ts";
import { dataChanges } from "./data-changes.ts";
import type { BaseConfig } from "./moves.ts";
import { optionChanges } from "./option-changes.ts";
import type { CheckOutline } from "./outline-thread.ts";
import { scenarioChanges } from "./scenario-changes.ts";

/** A check in the base and in the working tree. At most one side is null. */
export interface CheckPair {
  readonly old: CiCheck | null;
  readonly now: CiCheck | null;
}

/** A TypeScript spec whose checks may no longer catch a mistake. Its mutants decide that after the checks have run. */
export interface EditedSpec {
  /** Both sides have at least one check. */
  readonly pairs: readonly CheckPair[];
  /** The further sizes of each of these checks. */
  readonly sizes: ReadonlyMap<CiCheck, readonly CiCheck[]>;
  /** The edited properties. They count as weaker until their answers show that they are not. */
  readonly properties: readonly OutlineChange[];
  /** The names of those whose answers can be compared. */
  readonly comparable: readonly string[];
  /** The properties that the checks of the base select. */
  readonly selected: readonly string[];
  /** The new name of each renamed property. */
  readonly renamed: ReadonlyMap<string, string>;
  readonly former: FormerNames;
}

export interface DeclaredChanges {
  /** The changes that need no search, with the weakening ones first. */
  readonly changes: readonly OutlineChange[];
  readonly editedSpecs: readonly EditedSpec[];
}

/** This limit ends a spec that never finishes loading. */
const SECONDS_MAX = 60;

const ONLY_TYPESCRIPT = "Its text decides, because only TypeScript has mutants.";

/** `unchanged` has the indexes of the checks with the same inputs. */
export async function gateChanges(
  base: BaseConfig,
  config: LoadedConfig,
  unchanged: ReadonlySet<number>,
): Promise<DeclaredChanges> {
  const top = { file: displayPath(config.file), line: 1, column: 1 };
  const pairs = checkPairs(base, config);
  const ofModels: DeclaredChanges[] = [];
  for (const own of groups(pairs, ({ old, now }) => (now ?? old)!.spec)) {
    const isSame = own.every(({ now }) => now !== null && unchanged.has(now.index));
    if (!isSame) ofModels.push(await modelChanges(own, base));
  }
  const changes = [
    ...ofModels.flatMap((one) => one.changes),
    ...pairs.flatMap((pair) => checkChanges(pair, top)),
  ];
  for (const difference of [...scenarioChanges(base, config), ...movedFiles(base), ...removedConfigs(base)])
    changes.push({ ...difference, within: [], location: top });
  const joined = groups(changes, ({ within: _within, location: _location, ...same }) =>
    JSON.stringify(same),
  ).map((same) => ({ ...same[0], within: same.flatMap(({ within }) => within) }));
  return { changes: weakerFirst(joined), editedSpecs: ofModels.flatMap((one) => one.editedSpecs) };
}

export function weakerFirst(changes: readonly OutlineChange[]): OutlineChange[] {
  return changes.toSorted((a, b) => Number(b.isWeaker) - Number(a.isWeaker));
}

export function checkPairs(base: LoadedConfig, config: LoadedConfig): CheckPair[] {
  return paired(checksOf(base), checksOf(config));
}

function checksOf({ checks, types }: LoadedConfig): CiCheck[] {
  return checks.map((check) => ({ ...(types !== null && { types }), ...check }));
}

/** The ways to recognize a check in another revision, from the surest one. */
const MATCHES: readonly ((old: CiCheck, now: CiCheck) => boolean)[] = [
  (old, now) => old.signature === now.signature,
  (old, now) => old.name === now.name,
  (old, now) => old.name === old.signature && old.spec === now.spec && old.expect === now.expect,
];

function paired(before: readonly CiCheck[], after: readonly CiCheck[]): CheckPair[] {
  const left = new Set(before);
  const partners = new Map<CiCheck, CiCheck>();
  for (const matches of MATCHES)
    for (const now of after.filter((check) => !partners.has(check))) {
      const old = [...left].find((check) => matches(check, now));
      if (old === undefined) continue;
      partners.set(now, old);
      left.delete(old);
    }
  return [
    ...after.map((now) => ({ old: partners.get(now) ?? null, now })),
    ...[...left].map((old) => ({ old, now: null })),
  ];
}

function checkChanges({ old, now }: CheckPair, top: Place): OutlineChange[] {
  if (old !== null && now !== null) return inCheck(now, optionChanges(old, now));
  const common = {
    kind: "check",
    name: (now ?? old)!.name,
    detail: "",
    within: [],
    location: now?.at ?? top,
  };
  return [{ ...common, change: now === null ? "removed" : "added", isWeaker: now === null }];
}

function inCheck({ name, at }: CiCheck, differences: readonly UnplacedChange[]): OutlineChange[] {
  return differences.map((difference) => ({ ...difference, within: [name], location: at }));
}

/** Compares the models of the checks of one spec. A spec that only one revision checks has no changes of its own. */
async function modelChanges(pairs: readonly CheckPair[], base: BaseConfig): Promise<DeclaredChanges> {
  const before = pairs.flatMap(({ old }) => old ?? []);
  const after = pairs.flatMap(({ now }) => now ?? []);
  if (before.length === 0 || after.length === 0) return { changes: [], editedSpecs: [] };
  const top = { file: displayPath(after[0].path), line: 1, column: 1 };
  const inSpec = (one: UnplacedChange, location: Place | null = null): OutlineChange => ({
    ...one,
    within: [top.file],
    location: location ?? top,
  });
  let outlines: Map<CiCheck, CheckOutline[]>;
  try {
    outlines = new Map([...(await outlinesOf(after)), ...(await base.inBase(() => outlinesOf(before)))]);
  } catch (error) {
    const detail = `NOT COMPARED: ${errorData(error).message}`;
    const unknown = inSpec({ kind: "spec", name: top.file, change: "changed", detail, isWeaker: true });
    return { changes: [{ ...unknown, within: [] }], editedSpecs: [] };
  }
  const outlinesFor = (checks: readonly CiCheck[]): CheckOutline[] =>
    checks.flatMap((one) => outlines.get(one)!);
  const former = formerNames(outlinesFor(before), outlinesFor(after));
  const declarationsIn = (checks: readonly CiCheck[]) =>
    outlinesFor(checks).flatMap((one) => one.declarations);
  const stale = halfRenamed(declarationsIn(before), declarationsIn(after));
  for (const check of after)
    outlines.set(
      check,
      outlines.get(check)!.map((one) => withFormerNames(one, former)),
    );
  const [olds, news] = [before, after].map(outlinesFor);
  const declared = declarationChanges(declarationsIn(before), declarationsIn(after));
  const kept = pairs.flatMap(({ old, now }) =>
    old === null || now === null ? [] : { check: now, from: outlines.get(old)!, to: outlines.get(now)! },
  );
  const differences = (from: CheckOutline, to: CheckOutline): UnplacedChange[] => [
    ...selectionChanges(from, to, declared),
    ...settingChanges(from, to),
    ...expectationChanges(from, to),
  ];
  const ofSpec = declared.map(({ formerName: _formerName, location, ...one }) => inSpec(one, location));
  const others = [
    ...[...stale, ...(await dataChanges(before[0], after[0], base))].map((one) => inSpec(one)),
    ...kept.flatMap(({ check, from, to }) =>
      inCheck(check, [...differences(from[0], to[0]), ...lostSizes(from.slice(1), to, differences)]),
    ),
  ];
  // A higher value of a parameter may also weaken a property, as a tolerance does.
  const isEdited =
    news.some(({ code }) => !olds.some((old) => old.code === code)) ||
    kept.some(({ from, to }) => switchedChecks(from[0], to[0]).length > 0);
  if (isTla(after[0].path) || !isEdited) {
    const byText = ofSpec.map((one) =>
      isEditedProperty(one) && isTla(after[0].path) ? { ...one, evidence: ONLY_TYPESCRIPT } : one,
    );
    return { changes: [...byText, ...others], editedSpecs: [] };
  }
  return {
    changes: [...ofSpec.filter((one) => !isEditedProperty(one)), ...others],
    editedSpecs: [
      {
        pairs,
        sizes: new Map([...outlines].map(([check, all]) => [check, all.slice(1).map((one) => one.check)])),
        properties: ofSpec.filter(isEditedProperty),
        comparable: comparableProperties(declared, olds, news),
        selected: [...new Set(olds.flatMap((one) => one.selected))],
        renamed: renamingIn(declared),
        former,
      },
    ],
  };
}

/** A size of the base is lost unless some size of the same check covers at least as much. */
function lostSizes(
  olds: readonly CheckOutline[],
  news: readonly CheckOutline[],
  differences: (old: CheckOutline, now: CheckOutline) => UnplacedChange[],
): UnplacedChange[] {
  const covers = (now: CheckOutline, old: CheckOutline): boolean => {
    const { deadlock, reduce, skipIdle, maxStates = Infinity } = now.check;
    const checksLess =
      (deadlock === false && old.check.deadlock !== false) ||
      (reduce && !old.check.reduce) ||
      (skipIdle && !old.check.skipIdle) ||
      maxStates < (old.check.maxStates ?? Infinity);
    return !checksLess && !differences(old, now).some((one) => one.isWeaker);
  };
  const lost = {
    kind: "size",
    change: "removed",
    detail: "no other size contains it",
    isWeaker: true,
  } as const;
  return olds.flatMap((old) =>
    news.some((now) => covers(now, old)) ? [] : { ...lost, name: old.check.name },
  );
}

/** Each spec gets its own thread, because two revisions may declare different record types of one name. */
async function outlinesOf(checks: readonly CiCheck[]): Promise<Map<CiCheck, CheckOutline[]>> {
  const outlines = new Map<CiCheck, CheckOutline[]>();
  for (const own of groups(checks, ({ path, files }) => JSON.stringify([path, files]))) {
    const thread = new SpecThread<typeof import("./outline-thread.ts")>(
      new URL("./outline-thread.js", import.meta.url),
    );
    const found = await thread.callInTime({ secondsMax: SECONDS_MAX }, "outlinesOf", own);
    for (const [at, check] of own.entries()) outlines.set(check, found[at]);
  }
  return outlines;
}

function movedFiles({ moves }: BaseConfig): UnplacedChange[] {
  // An absolute path differs only because the base has its own checkout.
  const moved = [...moves].filter(([former]) => !isAbsolute(former));
  return moved.map(([former, name]) => ({
    kind: "file",
    name,
    change: "changed",
    detail: `moved from ${former}`,
    isWeaker: false,
  }));
}

function removedConfigs({ gone }: BaseConfig): UnplacedChange[] {
  return gone.map((name) => ({ kind: "configuration", name, change: "removed", detail: "", isWeaker: true }));
}
