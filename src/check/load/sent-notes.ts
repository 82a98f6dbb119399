/** Sends the notes of a SpecThread to its command (note-log.ts). It runs in the spec's thread. */
import { existsSync } from "node:fs";
import { listenToNotes, type Note } from "../../spec/notes.ts";
import { locator, sourcePlace } from "./source-map.ts";

/** Passes each note to `send` at once, while the bundle and its source map still exist. */
export function sendNotes(send: (note: Note) => void): void {
  listenToNotes((observation) => {
    if (observation.type === "note") send(inSource(observation.note));
  });
}

function inSource(made: Note): Note {
  const file = made.location?.file;
  const bundle = file !== undefined && existsSync(`${file}.map`) ? locator(file) : null;
  const location = sourcePlace(made.location, bundle ?? { locate: (at) => at });
  return { ...made, message: bundle?.rewrite(made.message) ?? made.message, location };
}
