/** The notes of the specs that tests run. */
import type { SearchResult } from "../../src/search/result.ts";
import { takeObservations } from "../../src/spec/doubts.ts";
import type { ParameterValue } from "../../src/spec/parameters.ts";
import type { BundledSpec } from "./engine.ts";

/** Returns each `kind:name` of the notes that this thread has made since the last call. */
export function notesMade(): string[] {
  const all = takeObservations().flatMap((one) =>
    one.type === "note" ? [`${one.note.kind}:${one.note.name}`] : [],
  );
  return [...new Set(all)];
}

/** Searches a bundled spec without the check for deadlocks. Adds the messages of its workers' notes to the result. */
export async function searchWithNotes(
  spec: BundledSpec,
  parameters: Readonly<Record<string, ParameterValue>> = {},
): Promise<SearchResult & { readonly notes: readonly string[] }> {
  const notes: string[] = [];
  const result = await spec.search({ deadlock: false }, parameters, {
    onObserved: (one) => void (one.type === "note" && notes.push(one.note.message)),
  });
  return { ...result, notes };
}
