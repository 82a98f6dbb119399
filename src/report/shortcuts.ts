/** The evidence for the shortcuts of a check, as data and in words. */
import type { SwitchedOffShortcut } from "../engine/objections/objection.ts";

type ParameterValues = Readonly<Record<string, number | boolean | string>>;

/** A search without one shortcut, which found no failure. */
export interface ShortcutTest {
  readonly shortcut: string;
  /** The parameters that differ from those of the check. */
  readonly parameters: ParameterValues;
  readonly states: number;
  /** False if only the first levels and a sample of the others were searched. */
  readonly isComplete: boolean;
}

/** A search without several shortcuts, which found no failure. */
export interface JointShortcutTest extends Omit<ShortcutTest, "shortcut"> {
  readonly shortcuts: readonly string[];
}

/** A shortcut whose test gave no answer. */
export interface UntestedShortcut {
  readonly shortcut: string;
  readonly because: string;
  /** Set if only the search without all of these shortcuts gave no answer. `shortcut` is the first of them. */
  readonly group?: readonly string[];
}

export const NEEDED_TO_START = "the initial states or the steps of startAfter need it";

export interface Shortcuts {
  /** The names of `m.reduces` that were on. */
  readonly on: readonly string[];
  /** The names of `m.simplifies`. */
  readonly simplifications: readonly string[];
  /** A sentence for each of these shortcuts that the spec explains; absent if it explains none. */
  readonly meanings?: Readonly<Record<string, string>>;
  /** Whether the sources are those of a packaged spec. Their shortcuts are not tested again. */
  readonly isRecorded: boolean;
  readonly tests: readonly ShortcutTest[];
  /** The searches without all shortcuts, and without pairs; absent if none ran. */
  readonly jointTests?: readonly JointShortcutTest[];
  readonly untested: readonly UntestedShortcut[];
  readonly switchedOff: readonly SwitchedOffShortcut[];
}

/** Returns one entry for each shortcut or group of shortcuts that was switched off. */
export function oneOfEachGroup(switchedOff: readonly SwitchedOffShortcut[] = []): SwitchedOffShortcut[] {
  return switchedOff.filter(({ shortcut, group }) => group === undefined || group[0] === shortcut);
}
