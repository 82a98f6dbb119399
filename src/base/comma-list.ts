/**
 * Splits a list at its commas, and drops spaces and empty items. A name for which `isKnown` is true stays whole, even if it
 * has commas. A text without any item is returned as it is, so that the caller can refuse it.
 */
export function commaList(text: string, isKnown: (name: string) => boolean = () => false): string[] {
  if (isKnown(text)) return [text];
  const pieces = text.split(",");
  const items: string[] = [];
  while (pieces.length > 0) {
    let count = pieces.length;
    while (count > 1 && !isKnown(pieces.slice(0, count).join(",").trim())) count--;
    const item = pieces.splice(0, count).join(",").trim();
    if (item !== "") items.push(item);
  }
  return items.length === 0 ? [text] : items;
}
