/**
 * The form of the seeded mistakes for the checks that `dscheck init` writes. All of them are model-written.
 */

/** Replaces a text that occurs exactly once in the file. */
export type Edit = readonly [old: string, replacement: string];

export interface Mistake {
  readonly what: string;
  /** The reason for which the check fails. */
  readonly reason: RegExp;
  readonly edits: readonly Edit[];
  /** The path of the edited file in the project. The default is the spec. */
  readonly file?: string;
  /** Set if the check `exhaustive` fails too. */
  readonly failsSearch?: true;
}

/**
 * Has a mistake for each check of a project, by the check's name. No other check of that project catches it, except with `failsSearch`.
 * The name of a size may follow a comma.
 */
export type Mistakes = Readonly<Record<string, Mistake>>;

export function checkOf(key: string): string {
  return key.split(",")[0];
}

export function alsoInSearch(mistake: Mistake): Mistake {
  return { ...mistake, failsSearch: true };
}

function failingWith(reason: RegExp) {
  return (what: string, ...edits: Edit[]): Mistake => ({ what, reason, edits });
}

export const unsafe = failingWith(/got: VIOLATED/);

export const stuck = failingWith(/got: (VIOLATED|NO PROGRESS)/);

/** Only a search tests the goals, so no simulation catches such a mistake. */
export const missesGoal = failingWith(/got: UNREACHED/);

export const disablesAction = failingWith(/never enabled/);

/** A check that expects a violation, or an unreached goal, catches a spec that no longer shows it. */
export const hidesBug = failingWith(/got: HOLDS/);

export function withEdits(text: string, edits: readonly Edit[]): string {
  return edits.reduce((edited, [old, replacement]) => {
    const parts = edited.split(old);
    if (parts.length !== 2) throw new Error(`the spec has this text ${parts.length - 1} times: ${old}`);
    return parts.join(replacement);
  }, text);
}
