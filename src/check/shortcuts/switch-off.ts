/** The options of a check that is repeated without a shortcut. */

import { shellCommand } from "../../base/os/shell.ts";
import type { SwitchedOffShortcut } from "../../engine/objections/objection.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { HiddenRead } from "../../spec/shortcuts/hidden-fields.ts";
import { SHORTCUTS_OFF, withShortcutsOff } from "../../spec/shortcuts/switch.ts";
import { withValues } from "../options/changes.ts";
import { wordsFor } from "../options/check-words.ts";
import type { GivenParameter } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { Hidden } from "./model-test.ts";

export function withoutShortcut(
  given: readonly GivenParameter[],
  shortcut: string,
): readonly GivenParameter[] {
  const earlier = given.find(({ name }) => name === SHORTCUTS_OFF)?.value ?? "";
  return withValues(given, withShortcutsOff({ [SHORTCUTS_OFF]: earlier }, [shortcut]));
}

export function describeHidden(
  { file, parameters: all, atDefault = [] }: RunInfo,
  options: CheckedOptions,
  { shortcuts, text, parameters: changes }: Hidden,
): SwitchedOffShortcut[] {
  // The command has no --simulate, so it must name the values that a simulation has by default.
  const values = Object.fromEntries(Object.entries(all).filter(([name]) => !atDefault.includes(name)));
  const { properties, skipProperties, only, refines, map } = options.given;
  const given = { properties, skipProperties, only, refines, map, deadlock: options.search.deadlock };
  const parameters = shortcuts.reduce(
    withoutShortcut,
    withValues(options.parameters, { ...values, ...changes }),
  );
  const command = shellCommand([file, ...wordsFor({ ...options, given, parameters }, false)]);
  const group = shortcuts.length > 1 && { group: shortcuts };
  return shortcuts.map((shortcut) => ({ shortcut, hides: text, command, ...group }));
}

export function describeRead(
  run: RunInfo,
  options: CheckedOptions,
  { shortcut, property }: HiddenRead,
): SwitchedOffShortcut {
  const hidden = { shortcuts: [shortcut], text: `a value that ${property} reads`, parameters: {}, steps: 0 };
  return { ...describeHidden(run, options, hidden)[0], readBy: property };
}

export function switchOff(options: CheckedOptions, one: SwitchedOffShortcut): CheckedOptions {
  const { shortcuts = [], askedParameters = options.parameters } = options.switchedOff ?? {};
  return {
    ...options,
    parameters: withoutShortcut(options.parameters, one.shortcut),
    switchedOff: { shortcuts: [...shortcuts, one], askedParameters },
  };
}

/** Selects the model of the checkpoint which a check resumes: its release, and the shortcuts that were off. */
export async function asInCheckpoint(options: CheckedOptions): Promise<CheckedOptions> {
  const { checkpoint } = options.search;
  if (checkpoint?.resume !== true) return options;
  const { checkpointIn } = await import("../stored-searches/checkpoints/checkpoints.ts");
  const { switchedOff = [], version, begunIn = version } = checkpointIn(checkpoint.directory).about;
  return switchedOff.reduce(switchOff, { ...options, begunIn });
}
