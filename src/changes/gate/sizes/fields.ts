/** The fields that a check may have beside `sizes`. */
import { show } from "../../../check/options/shapes.ts";
import { isTla } from "../../../check/options/tla-files.ts";
import type { CheckConfig } from "../config.ts";

/** The fields that can apply to all sizes. Any other field describes one model. */
const FOR_ALL_SIZES: readonly string[] = [
  ...(["name", "spec", "sizes", "parameters", "faults", "maxSeconds", "maxMemory"] as const),
  ...(["audit", "symmetry", "split", "continue", "types", "strict", "allowNotes", "allow"] as const),
] satisfies (keyof CheckConfig)[];

/** Says why a check cannot have its field `sizes`, as far as that shows without the spec; otherwise returns null. */
export function sizesMistake(
  check: { readonly [K in keyof CheckConfig]?: unknown },
  path: string,
): string | null {
  if (check.sizes === undefined) return null;
  if (isTla(path)) return 'a TLA+ spec declares no sizes; remove "sizes", and write a check for each size';
  for (const [field, value] of Object.entries(check)) {
    if (value === undefined || FOR_ALL_SIZES.includes(field) || (field === "expect" && value === "holds"))
      continue;
    const what = field === "expect" ? `expect: ${show(value)}` : `"${field}"`;
    return `${what} applies to only one model; move it to a check without "sizes"`;
  }
  return null;
}
