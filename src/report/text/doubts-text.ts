/** The lines of a text report that list doubts. */
import { keepingWhole } from "../../base/text/layout.ts";
import { type DoubtFields, type DoubtLine, doubtsWithFailure } from "../doubts.ts";
import { labelled } from "./labels.ts";
import type { Style } from "./style.ts";

/** `lines` is the wording of `fields`. */
export function doubtLines(
  fields: DoubtFields,
  { paint, width }: Style,
  lines: readonly DoubtLine[] = doubtsWithFailure(fields),
): string[] {
  const { notes = [] } = fields;
  const whole = notes.flatMap((doubt) => [doubt.id, ...(doubt.location ? [doubt.location.file] : [])]);
  const colours = { Accepted: String, Warning: paint.unsure, Doubt: paint.bad };
  return keepingWhole(whole, () =>
    lines.flatMap(({ label, text }) => labelled(label, [text], width).map((line) => colours[label](line))),
  );
}

/** Returns the lines as a text to append to the output of a command. */
export function doubtsText(fields: DoubtFields, style: Style): string {
  return doubtLines(fields, style)
    .map((line) => `${line}\n`)
    .join("");
}
