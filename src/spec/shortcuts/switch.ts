/**
 * The parameter that switches shortcuts off in any spec. Because it is a parameter, every scenario, report and printed
 * command carries it, and a trace that needs it replays.
 */
import { type ParameterValue, text } from "../parameters.ts";

export const SHORTCUTS_OFF = "shortcuts-off";

export const SHORTCUTS_OFF_PARAMETER = text({ default: "" });

type Values = Readonly<Record<string, ParameterValue>>;

/** Returns a shortcut's name as the parameter spells it, such as `vote-refusals`. */
export function switchNameOf(shortcut: string): string {
  return shortcut
    .trim()
    .toLowerCase()
    .replace(/[\s,+]+/g, "-");
}

/** Returns the switch names in the parameter's value, such as `sending+vote-refusals`. */
export function switchedOffIn(values: Values): string[] {
  const names = String(values[SHORTCUTS_OFF] ?? "").split(/[+,]/);
  return names.map(switchNameOf).filter((name) => name !== "");
}

/** Returns the values with these shortcuts off as well. */
export function withShortcutsOff(values: Values, shortcuts: readonly string[]): Values {
  const names = new Set([...switchedOffIn(values), ...shortcuts.map(switchNameOf)]);
  return { ...values, [SHORTCUTS_OFF]: [...names].join("+") };
}
