/** Returns a regular expression that matches only `text`. Node.js 20 and 22 lack `RegExp.escape`. */
export function literalPattern(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
