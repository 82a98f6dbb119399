/** The output of TLC's parser, SANY. Editors read it for the paths of modules, and for the places of syntax errors. */

import { EXIT } from "../../../base/errors.ts";
import type { ErrorData } from "../../../check/errors/error-data.ts";
import { CODE, info, type Message, moduleOf, rangeText } from "./message.ts";

/** `modules` are absolute paths. `refusal` is the error that has ended the run, if any. */
export function parserMessages(modules: readonly string[], refusal?: ErrorData): Message[] {
  const lines = [...modules.map((file) => `Parsing file ${file}`), ...(refusal ? errorLines(refusal) : [])];
  return [
    info(CODE.parserStart, "Starting SANY..."),
    info(null, ...lines),
    info(CODE.parserEnd, "SANY finished."),
  ];
}

function errorLines({ code, place, message, isOfConfig }: ErrorData): string[] {
  if (code !== EXIT.spec || isOfConfig || !place?.file.endsWith(".tla")) return [];
  return [`Semantic processing of module ${moduleOf(place)}`, "*** Errors: 1", rangeText(place), message];
}
