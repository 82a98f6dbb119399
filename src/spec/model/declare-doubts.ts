/** Implements `m.note`, `m.noteIfUnused`, `m.accept` and `m.assume`, which add remarks to a verdict. */
import { callSite } from "../call-site.ts";
import { type Doubt, recordingUse } from "../doubts.ts";
import { SpecError } from "../errors.ts";
import { show } from "../values/show.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";

export function addNote(model: Declarations, name: string, message: string): void {
  model.notes.push(declaredDoubt(model, "note", { kind: "spec", name, message }));
}

export function addAssumption(model: Declarations, claim: string): void {
  expectDeclaring(model, "an assumption");
  if (typeof claim !== "string" || claim === "")
    throw new SpecError('m.assume() takes a sentence, such as m.assume("merging votes hides no violation")');
  if (!model.assumed.includes(claim)) model.assumed.push(claim);
}

/** An acceptance is a doubt too, so that it reaches every command that gets the doubts. It comes before them. */
export function addAcceptance(model: Declarations, id: string, reason: string): void {
  expectDeclaring(model, "an accepted doubt");
  if (typeof id !== "string" || !/^[a-z-]+:./.test(id) || typeof reason !== "string" || reason.trim() === "")
    throw new SpecError(
      `m.accept() takes the id from the end of a doubt, and a reason, such as "never-enabled:Retry" and "only a lost message needs a retry"; got ${show(id)} and ${show(reason)}`,
    );
  model.notes.unshift({ kind: "accepted", name: id, message: reason, location: callSite() });
}

export function addNoteIfUnused<Given extends readonly unknown[], Result>(
  model: Declarations,
  { name, message }: Pick<Doubt, "name" | "message">,
  watched: (...given: Given) => Result,
): (...given: Given) => Result {
  const declared = declaredDoubt(model, "noteIfUnused", { kind: "unused", name, message });
  if (typeof watched !== "function")
    throw new SpecError(`m.noteIfUnused() takes a function as its third argument, got ${typeof watched}`);
  model.notesIfUnused.push(declared);
  return recordingUse(name, watched);
}

function declaredDoubt(model: Declarations, method: string, given: Omit<Doubt, "location">): Doubt {
  expectDeclaring(model, "a note");
  if (![given.name, given.message].every((text) => typeof text === "string" && text !== ""))
    throw new SpecError(
      `m.${method}() takes a name and a sentence, such as "onRestart" and "No server restarts; add --faults restart=1"`,
    );
  return { ...given, message: given.message.replace(/\.$/, ""), location: callSite() };
}
