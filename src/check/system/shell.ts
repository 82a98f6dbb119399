/** Quotes commands so that they can be pasted into sh, bash or zsh, or on Windows into PowerShell or cmd.exe. */

export function shellCommand(words: readonly string[]): string {
  return ["npx", "dscheck", ...words].map(shellWord).join(" ");
}

export function shellWord(word: string): string {
  return process.platform === "win32" ? windowsWord(word) : posixWord(word);
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: shells read them by number
const CONTROLS = /[\u0000-\u001f\u007f]/g;

export function posixWord(word: string): string {
  // A word that starts with `=` needs quotes, because zsh expands `=name` to the path of the command `name`.
  if (/^(?!=)[\w@%+=:,./-]+$/.test(word)) return word;
  if (word.search(CONTROLS) < 0) return `'${word.replaceAll("'", "'\\''")}'`;
  const escaped = word.replaceAll(/[\\']/g, "\\$&");
  return `$'${escaped.replaceAll(CONTROLS, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, "0")}`)}'`;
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
