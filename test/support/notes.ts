/** The notes of specs that run in the test's own thread. */
import { takeObservations } from "../../src/spec/notes.ts";

/** Returns the ids of the notes that were made since the last call. */
export function notesMade(): string[] {
  return takeObservations().flatMap((one) =>
    one.type === "note" ? [`${one.note.kind}:${one.note.name}`] : [],
  );
}
