/**
 * Lists how a gate differs from that of the base revision. It declares the models of both revisions, but searches
 * neither. A spec is not even loaded if all its checks are unchanged.
 */
import { isAbsolute } from "node:path";
import type { Change, Difference, Outline } from "../../diff/outline/change.ts";
import { declarationChanges, selectionChanges, settingChanges } from "../../diff/outline/spec-changes.ts";
import { SpecThread } from "../../load/spec-thread.ts";
import type { Place } from "../../step/trace.ts";
import { errorData } from "../../system/error-data.ts";
import { displayPath } from "../../system/paths.ts";
import { groups } from "../../util/maps.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { CiCheck } from "../recorded-check.ts";
import { dataChanges } from "./data-changes.ts";
import type { BaseConfig } from "./moves.ts";
import { optionChanges } from "./option-changes.ts";
import { scenarioChanges } from "./scenario-changes.ts";

/** A check in the base and in the working tree. At most one side is null. */
interface CheckPair {
  readonly old: CiCheck | null;
  readonly now: CiCheck | null;
}

/** This limit ends a spec that never finishes loading. */
const SECONDS_MAX = 60;

/** Returns the changes, with the weakening ones first. `unchanged` has the indexes of the checks with the same inputs. */
export async function gateChanges(
  base: BaseConfig,
  config: LoadedConfig,
  unchanged: ReadonlySet<number>,
): Promise<Change[]> {
  const top = { file: displayPath(config.file), line: 1, column: 1 };
  const pairs = paired(checksOf(base), checksOf(config));
  const changes: Change[] = [];
  for (const own of groups(pairs, ({ old, now }) => (now ?? old)!.spec)) {
    const isSame = own.every(({ now }) => now !== null && unchanged.has(now.index));
    if (!isSame) changes.push(...(await modelChanges(own, base)));
  }
  changes.push(...pairs.flatMap((pair) => checkChanges(pair, top)));
  for (const difference of [...scenarioChanges(base, config), ...movedFiles(base), ...removedConfigs(base)])
    changes.push({ ...difference, within: [], location: top });
  return groups(changes, ({ within: _within, location: _location, ...same }) => JSON.stringify(same))
    .map((same) => ({ ...same[0], within: same.flatMap(({ within }) => within) }))
    .sort((a, b) => Number(b.isWeaker) - Number(a.isWeaker));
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

function checkChanges({ old, now }: CheckPair, top: Place): Change[] {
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

function inCheck({ name, at }: CiCheck, differences: readonly Difference[]): Change[] {
  return differences.map((difference) => ({ ...difference, within: [name], location: at }));
}

/** Compares the models of the checks of one spec. A spec that only one revision checks has no changes of its own. */
async function modelChanges(pairs: readonly CheckPair[], base: BaseConfig): Promise<Change[]> {
  const before = pairs.flatMap(({ old }) => old ?? []);
  const after = pairs.flatMap(({ now }) => now ?? []);
  if (before.length === 0 || after.length === 0) return [];
  const top = { file: displayPath(after[0].path), line: 1, column: 1 };
  let outlines: ReadonlyMap<CiCheck, Outline>;
  try {
    outlines = new Map([...(await outlinesOf(after)), ...(await base.inBase(() => outlinesOf(before)))]);
  } catch (error) {
    const detail = `NOT COMPARED: ${errorData(error).message}`;
    return [
      { kind: "spec", name: top.file, change: "changed", detail, within: [], isWeaker: true, location: top },
    ];
  }
  const [olds, news] = [before, after].map((checks) =>
    checks.flatMap((one) => outlines.get(one)!.declarations),
  );
  const declared = declarationChanges(olds, news);
  const data = await dataChanges(before[0], after[0], base);
  const reported = declared.flatMap(({ kind, change, name }) =>
    kind === "property" && change !== "changed" ? name : [],
  );
  const ofChecks = pairs.flatMap(({ old, now }) => {
    if (old === null || now === null) return [];
    const [from, to] = [outlines.get(old)!, outlines.get(now)!];
    return inCheck(now, [...selectionChanges(from, to, reported), ...settingChanges(from, to)]);
  });
  return [
    ...declared.map((one) => ({ ...one, within: [top.file], location: one.location ?? top })),
    ...data.map((one) => ({ ...one, within: [top.file], location: top })),
    ...ofChecks,
  ];
}

/** Each spec gets its own thread, because two revisions may declare different record types of one name. */
async function outlinesOf(checks: readonly CiCheck[]): Promise<Map<CiCheck, Outline>> {
  const outlines = new Map<CiCheck, Outline>();
  for (const own of groups(checks, ({ path, files }) => JSON.stringify([path, files]))) {
    const thread = new SpecThread<typeof import("./outline-thread.ts")>(
      new URL("./outline-thread.js", import.meta.url),
    );
    const timer = setTimeout(thread.interrupt, SECONDS_MAX * 1000);
    const found = await thread.callOnce("outlinesOf", own).finally(() => clearTimeout(timer));
    for (const [at, check] of own.entries()) outlines.set(check, found[at]);
  }
  return outlines;
}

function movedFiles({ moves }: BaseConfig): Difference[] {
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

function removedConfigs({ gone }: BaseConfig): Difference[] {
  return gone.map((name) => ({ kind: "configuration", name, change: "removed", detail: "", isWeaker: true }));
}
