/**
 * Recognizes an edited copy of a packaged spec that has simplifications. No test covers those, and a new feature can make one
 * unsound. A copy may have any name, so its declarations identify it.
 */
import { readFileSync } from "node:fs";
import { orElse } from "../../base/errors.ts";
import { inSpecs } from "../../base/os/packaged.ts";
import { listed } from "../../base/text/layout.ts";
import { quoted } from "../../report/assumptions.ts";
import type { DeclaredModel, RunInfo } from "../../report/run-info.ts";

export interface Original {
  /** The path in specs/. */
  readonly spec: string;
  /** The pattern of `dscheck init` that has the same protocol without shortcuts. */
  readonly pattern: string;
  readonly simplifications: readonly string[];
  /** The actions of all parameter values, without faults. Each handler takes one type of message. */
  readonly actions: readonly string[];
  /** The spec's own actions for faults. */
  readonly faults: readonly string[];
}

const NAMED_MAX = 4;

export function readOriginals(): Original[] {
  return JSON.parse(readFileSync(inSpecs("manifest/originals.json"), "utf8"));
}

/** Returns the assumption that a copy with new actions makes; nothing for any other spec. */
export function assumedOfCopy(run: RunInfo): string[] {
  const { simplifications = [], shortcutsOn = [], shortcutsOff = [], declared } = run;
  if (simplifications.length === 0) return [];
  const own = declared.actions.filter(({ isBuiltIn }) => !isBuiltIn);
  const names = own.map(({ name }) => name);
  const [original] = orElse(readOriginals, [])
    .filter((one) => isCopyOf(one, simplifications, names))
    // The full Raft and Zab have the same names as their plain versions, but can switch some of these shortcuts off.
    .filter((one) => ![...shortcutsOn, ...shortcutsOff].some((name) => one.simplifications.includes(name)))
    .sort((a, b) => additionsTo(a, own).length - additionsTo(b, own).length);
  const added = original === undefined ? [] : additionsTo(original, own);
  if (added.length === 0) return [];
  const rest = added.length - NAMED_MAX;
  const named = rest > 1 ? [...added.slice(0, NAMED_MAX), `${rest} more actions`] : added;
  const paper = `examples/paper/${original.pattern.replace("paper-", "")}.ts`;
  return [
    `the shortcuts are sound with ${listed(named)} (they were justified only for the original, specs/${original.spec}; dscheck's ${paper} has none)`,
  ];
}

/** A new message shows as a new handler, or as a handler that takes any message. */
function additionsTo({ actions, faults }: Original, own: DeclaredModel["actions"]): string[] {
  return own.flatMap(({ name, takesAnyMessage }) => {
    if (!actions.includes(name) && !faults.includes(name)) return [quoted(name)];
    return takesAnyMessage ? [`the further messages of ${quoted(name)}`] : [];
  });
}

/** A user may have removed some simplifications, and renamed some actions. */
function isCopyOf(
  original: Original,
  simplifications: readonly string[],
  actions: readonly string[],
): boolean {
  const hasMost = (names: readonly string[], among: readonly string[]): boolean =>
    2 * names.filter((name) => among.includes(name)).length > names.length;
  return hasMost(simplifications, original.simplifications) && hasMost(original.actions, actions);
}
