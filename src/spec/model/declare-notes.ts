/** Implements `m.note` and `m.noteIfUnused`. */
import { callSite } from "../call-site.ts";
import { SpecError } from "../errors.ts";
import { type Note, recordingUse } from "../notes.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";

export function addNote(model: Declarations, name: string, message: string): void {
  model.notes.push(declaredNote(model, "note", { kind: "spec", name, message }));
}

export function addNoteIfUnused<Given extends readonly unknown[], Result>(
  model: Declarations,
  { name, message }: Pick<Note, "name" | "message">,
  watched: (...given: Given) => Result,
): (...given: Given) => Result {
  const declared = declaredNote(model, "noteIfUnused", { kind: "unused", name, message });
  if (typeof watched !== "function")
    throw new SpecError(`m.noteIfUnused() takes a function as its third argument, got ${typeof watched}`);
  model.notesIfUnused.push(declared);
  return recordingUse(name, watched);
}

function declaredNote(model: Declarations, method: string, given: Omit<Note, "location">): Note {
  expectDeclaring(model, "a note");
  if (![given.name, given.message].every((text) => typeof text === "string" && text !== ""))
    throw new SpecError(
      `m.${method}() takes a name and a sentence, such as "onRestart" and "No server restarts; add --faults restart=1"`,
    );
  return { ...given, message: given.message.replace(/\.$/, ""), location: callSite() };
}
