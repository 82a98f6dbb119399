/** The doubts that follow from a model's declarations, such as those of `m.note`. */

import { isPackaged } from "../../base/os/packaged.ts";
import { type Doubt, raiseDoubt } from "../../spec/doubts.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Locator } from "../load/source-map.ts";

/** Makes the doubts in this thread, for a command that has no search. */
export function noteDeclarations({ notes }: Model, bundle: Locator): void {
  for (const declared of notes) {
    const { kind, name, message, location } = withoutPackagedPlace(declared, bundle);
    raiseDoubt(kind, name, message, location);
  }
}

/** A packaged module declares notes about the user's variant, so the module's own line would mislead. */
export function withoutPackagedPlace(note: Doubt, { locate }: Locator): Doubt {
  return note.location !== null && isPackaged(locate(note.location).file)
    ? { ...note, location: null }
    : note;
}
