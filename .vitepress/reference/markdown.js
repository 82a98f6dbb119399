// @ts-check
/** Writes the Markdown of the generated pages. */

/**
 * Escapes a help text or a doc comment, apart from its code spans.
 * @param {string} text
 * @returns {string}
 */
export function prose(text) {
  return text
    .replaceAll(/\s+/g, " ")
    .trim()
    .replaceAll(/(`[^`]*`)|[\\<>*_[\]&~]/g, (sign, span) => span ?? `\\${sign}`);
}

/**
 * @param {string | number | boolean} value
 * @returns {string}
 */
export function code(value) {
  return value === "" ? "" : `\`${value}\``;
}

/**
 * @param {readonly string[]} head
 * @param {readonly (readonly string[])[]} rows The cells are Markdown.
 * @returns {string}
 */
export function table(head, rows) {
  return [head, head.map(() => "---"), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`)
    .join("\n");
}
