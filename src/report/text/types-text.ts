/** The `Types` line of a text report. */
import { keepingWhole } from "../layout.ts";
import { type TypeCheck, typeFailure, typesInWords } from "../type-check.ts";
import { labelled } from "./labels.ts";
import type { TextOptions } from "./trace-text.ts";

/** Returns no lines if the type check is off or found nothing. */
export function typesLines(
  types: TypeCheck | undefined,
  { paint, width, compact = false }: Pick<TextOptions, "paint" | "width" | "compact">,
): string[] {
  const colour = typeFailure(types) === null ? paint.unsure : paint.bad;
  const files = types?.mistakes.map(({ location }) => location.file) ?? [];
  return keepingWhole(files, () => labelled("Types", typesInWords(types, compact), width)).map(colour);
}
