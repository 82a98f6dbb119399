/** Parses numbers in options and configurations: `1000000`, `1_000_000`, `1e6`. */

/** Returns the integer, or null for other text. `1.000` is refused, because the dot may separate thousands. */
export function wholeNumber(text: string): number | null {
  const number = /^[+-]?\d+(?:_\d+)*(?:(?:\.\d+)?e\+?\d+)?$/i.test(text.trim())
    ? plainNumber(text)
    : Number.NaN;
  return Number.isInteger(number) ? number : null;
}

/** Returns the number if it is not negative, or null for other text. */
export function positiveNumber(text: string): number | null {
  return /^\d+(?:_\d+)*(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text.trim()) ? plainNumber(text) : null;
}

function plainNumber(text: string): number {
  return Number(text.replaceAll("_", ""));
}
