/** Escapes text from users, so that it has no control characters and no CI system reads it as a command. */

const BREAKS: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

/**
 * Escapes control characters, bidirectional overrides and lone surrogates as `\u0001`, because most formats cannot hold
 * them. Keeps line breaks and tabs.
 */
export function printable(text: string): string {
  return text.replaceAll(
    /(?![\t\n\r])[\p{Cc}\u{202a}-\u{202e}\u{2066}-\u{2069}\u{d800}-\u{dfff}\u{fffe}\u{ffff}]/gu,
    byNumber,
  );
}

/** Like `printable`, but also escapes line breaks and tabs, so that the text stays on one line. */
export function inLine(text: string): string {
  return printable(text).replaceAll(/[\n\r\t\u2028\u2029]/g, (char) => BREAKS[char] ?? byNumber(char));
}

/**
 * Escapes CI commands in a log line. GitHub's runner interprets `::error::` at the start of a line, even after spaces,
 * and `##[error]` anywhere. Other systems do the same with `##vso[` and `##teamcity[`.
 */
export function unlikeCommand(line: string): string {
  return line.replace(/^(\s*):(?=:)/, "$1\\u003a").replaceAll(/##(?=\w*\[)/g, "#\\u0023");
}

/** Escapes text from a user as one line for a terminal or a log. */
export function logLine(text: string): string {
  return unlikeCommand(inLine(text));
}

function byNumber(char: string): string {
  return `\\u${char.codePointAt(0)!.toString(16).padStart(4, "0")}`;
}
