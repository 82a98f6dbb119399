// @ts-check
/**
 * Model-written edits of the paper's Raft, as diffs in paper/. `FEATURE.diff` is a correct change, and `FEATURE.NAME.diff` a
 * mistake on top of it; the feature "plain" changes nothing. The author of the edits named "blind" had not seen the gate.
 */
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const FOLDER = fileURLToPath(new URL("paper", import.meta.url));

export const PAPER_EDITS = ["plain", ...readdirSync(FOLDER).map((file) => file.replace(/\.diff$/, ""))];

/** @type {(edit: string) => boolean} */
export const isMistake = (edit) => edit.includes(".");

/**
 * Edits specs/raft.ts in a project that is the root of its git repository, or is in none.
 * @param {string} edit
 * @param {string} project
 */
export function applyPaperEdit(edit, project) {
  for (const name of new Set([edit.split(".")[0], edit]))
    if (name !== "plain")
      execFileSync("git", ["apply", "--directory=specs", join(FOLDER, `${name}.diff`)], { cwd: project });
}
