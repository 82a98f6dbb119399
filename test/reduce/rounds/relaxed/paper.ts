/** The paper's Raft, with edits. */
import { readFileSync } from "node:fs";

export type Edit = readonly [old: string, replacement: string];

export function editedText(path: string, edits: readonly Edit[]): string {
  return edits.reduce(
    (text, [old, replacement]) => {
      if (!text.includes(old)) throw new Error(`${path} no longer has the text ${old}`);
      return text.replace(old, () => replacement);
    },
    readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8"),
  );
}

export function paperRaft(...edits: Edit[]): string {
  return editedText("examples/paper/raft.ts", edits);
}

export function declaring(code: string): Edit {
  return ["// --- properties", `${code}\n// --- properties`];
}
