/** Quotes commands so that the user can paste them into the shell that started dscheck. */

/** "pwsh" is PowerShell 7.3 or later, and "powershell" is the version 5.1 that comes with Windows. */
export type Shell = "posix" | "cmd" | "pwsh" | "powershell";

const USER_SHELL = shellOf(process.platform, process.env);

/**
 * Guesses the user's shell. The parent process is no evidence, because npx starts every program through cmd.exe.
 * Git Bash sets MSYSTEM, and each PowerShell adds its own folders to PSModulePath.
 */
export function shellOf(platform: NodeJS.Platform, environment: NodeJS.ProcessEnv): Shell {
  if (platform !== "win32" || environment.MSYSTEM) return "posix";
  const folders = environment.PSModulePath ?? "";
  if (/\\PowerShell\\Modules/i.test(folders)) return "pwsh";
  // The folder in Program Files is listed in every shell, and the user's folder only in PowerShell.
  return /(?<!Program ?Files[^\\]*)\\WindowsPowerShell\\Modules/i.test(folders) ? "powershell" : "cmd";
}

export function shellCommand(words: readonly string[]): string {
  return ["npx", "dscheck", ...words].map(shellWord).join(" ");
}

export function shellWord(word: string): string {
  return quotedFor(USER_SHELL, word);
}

/** Most words get a form that cmd.exe and both PowerShells read alike, so a wrong guess of the shell seldom matters. */
export function quotedFor(shell: Shell, word: string): string {
  if (shell === "posix") return posixWord(word);
  // In PowerShell a comma makes a list, @ at the beginning names a variable, and -a.b is two words.
  if (/^(?!@|-\w.*[.:]|.*%.*%)[\w@%+=:./-]+$/.test(word)) return word;
  // cmd.exe has no notation for a control character, so such a command needs PowerShell.
  if (shell === "cmd" && word.search(CONTROLS) < 0) return cmdWord(word);
  // PowerShell 5.1 puts a string into the program's command line without escaping it.
  const needsEscapes = shell === "powershell" && /^$|"|\s.*\\$/s.test(word);
  return powerShellString(needsEscapes ? programWord(word) : word);
}

/** The characters that a terminal or a report would interpret or replace (see base/text/printable.ts). */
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

/** Quotes a word for the command line of a Windows program. Unlike `\"`, a doubled quote does not confuse cmd.exe. */
function programWord(word: string): string {
  return `"${word.replaceAll(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
}

/** cmd.exe expands %NAME% even inside quotes. It leaves %"NAME"% alone, because no variable has that name. */
function cmdWord(word: string): string {
  if (!/%.*%/.test(word)) return programWord(word);
  return word.replaceAll(/[^%]+/g, programWord);
}

/** PowerShell also treats typographic quotes as quotes. */
function powerShellString(word: string): string {
  if (word.search(CONTROLS) >= 0) {
    const escaped = word.replaceAll(/["$`\u201c-\u201e]/g, "`$&");
    return `"${escaped.replaceAll(CONTROLS, (char) => `$([char]${char.charCodeAt(0)})`)}"`;
  }
  if (!/["$`\u201c-\u201e]|\\$/.test(word)) return `"${word}"`;
  return `'${word.replaceAll(/['\u2018-\u201b]/g, "$&$&")}'`;
}
