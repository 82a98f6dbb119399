/** A guard of a paper, and what happens to a packaged spec without it. specs/GUARDS.md is generated from these data. */
import type { CheckConfig } from "../../../src/changes/gate/config.ts";

/** A check that passes in dscheck.config.ts or in the manifest. The path of its spec starts in specs/. */
export type Check = Pick<CheckConfig, "spec" | "parameters" | "faults" | "reduce" | "deadlock">;

/** Replaces the only occurrence of a text in a file of specs/. */
export interface Edit {
  readonly file: string;
  readonly old: string;
  readonly replacement: string;
}

interface Trial {
  readonly edits: readonly Edit[];
  readonly check: Check;
  /** The value of the parameter `unreduced`, if a shortcut omits the steps that reach the guard. */
  readonly unreduced?: string;
}

/** `fails` is the property, goal or action that fails first. `redundant` is the reason why the check still passes. */
export type Removal = Trial & ({ readonly fails: string } | { readonly redundant: string });

export interface Guard {
  /** The place in the paper. */
  readonly place: string;
  readonly guard: string;
  /** One for each spec that has the guard. */
  readonly removals: readonly Removal[];
}

/** Returns a function that makes an edit of this file. Without a replacement, the edit deletes the text. */
export function editorOf(file: string): (old: string, replacement?: string) => Edit {
  return (old, replacement = "") => ({ file, old, replacement });
}

export function parametersOf({ check, unreduced }: Removal): NonNullable<Check["parameters"]> {
  return { ...check.parameters, ...(unreduced !== undefined && { unreduced }) };
}
