/** Quotes commands so that they can be pasted into any POSIX shell or zsh, or on Windows into PowerShell or cmd.exe. */

export function shellCommand(words: readonly string[]): string {
  return ["npx", "dscheck", ...words].map(shellWord).join(" ");
}

export function shellWord(word: string): string {
  return process.platform === "win32" ? windowsWord(word) : posixWord(word);
}

/** The characters that a terminal or a report would interpret or replace (see report/printable.ts). */
const CONTROLS = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/** The start of a command of a CI system, such as `##[error]`. Reports escape it, which would change the word. */
const CI_COMMAND = /##\w*\[/;

/** A line break. A POSIX shell starts with a space, a tab and a line break in IFS. */
const LINE_BREAK = `\${IFS#??}`;

export function posixWord(word: string): string {
  // A word that starts with `=` needs quotes, because zsh expands `=name` to the path of the command `name`.
  if (/^(?!=)[\w@%+=:,./-]+$/.test(word)) return word;
  if (word.search(CONTROLS) < 0 && !CI_COMMAND.test(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  // dash cannot read $'...', so printf writes the word. The shell removes line breaks from the end of that output.
  const start = word.replace(/\n+$/, "");
  return `"$(printf '${printfFormat(start)}')${LINE_BREAK.repeat(word.length - start.length)}"`;
}

/** Returns a format for which printf writes `text`. It has no quote, and no `!`, which an old bash would expand. */
function printfFormat(text: string): string {
  const inOctal = (char: string): string =>
    [...Buffer.from(char)].map((byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");
  return text
    .replaceAll(/[\\%]/g, "$&$&")
    .replaceAll(/^-|['!#]/g, inOctal)
    .replaceAll("\n", "\\n")
    .replaceAll(CONTROLS, inOctal);
}

/**
 * Quotes a word with double quotes, which PowerShell and cmd.exe both understand. Some characters stay special inside
 * double quotes, including typographic quotes in PowerShell. A word with any of them is quoted for PowerShell only.
 */
export function windowsWord(word: string): string {
  // In PowerShell a comma makes a list, and @ at the beginning names a variable.
  if (/^(?!@)[\w@%+=:./-]+$/.test(word)) return word;
  if (word.search(CONTROLS) >= 0) {
    const escaped = word.replaceAll(/["$`\u201c-\u201e]/g, "`$&");
    return `"${escaped.replaceAll(CONTROLS, (char) => `$([char]${char.charCodeAt(0)})`)}"`;
  }
  if (!/["$`\u201c-\u201e]|\\$/.test(word)) return `"${word}"`;
  return `'${word.replaceAll(/['\u2018-\u201b]/g, "$&$&")}'`;
}
