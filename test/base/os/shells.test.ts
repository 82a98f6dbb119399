/** Quoting for the shells of Windows. */
import { expect, test } from "vitest";
import { quotedFor, shellOf } from "../../../src/base/os/shell.ts";

const SYSTEM = String.raw`C:\Program Files\WindowsPowerShell\Modules;C:\WINDOWS\system32\WindowsPowerShell\v1.0\Modules`;
const SHELLS = ["cmd", "pwsh", "powershell"] as const;

test.each([
  ["cmd", {}],
  ["cmd", { PSModulePath: SYSTEM }],
  ["powershell", { PSModulePath: String.raw`C:\Users\a\Documents\WindowsPowerShell\Modules;${SYSTEM}` }],
  ["pwsh", { PSModulePath: String.raw`C:\Users\a\Documents\PowerShell\Modules;${SYSTEM}` }],
  ["posix", { PSModulePath: SYSTEM, MSYSTEM: "MINGW64" }],
])("the environment shows the shell %s, but only on Windows", (shell, environment) => {
  expect([shellOf("win32", environment), shellOf("linux", environment)]).toEqual([shell, "posix"]);
});

test.each([
  ["75%", "75%"],
  ["--set", "--set"],
  ["-Da.b", '"-Da.b"'],
  ["loss=1,restart=1", '"loss=1,restart=1"'],
  ["C:\\José M\\R&D.ts", '"C:\\José M\\R&D.ts"'],
])("%s has one form for cmd.exe and both PowerShells", (word, quoted) => {
  expect(SHELLS.map((shell) => quotedFor(shell, word))).toEqual([quoted, quoted, quoted]);
});

test.each([
  ['driver="a b" c', '"driver=""a b"" c"', `'driver="a b" c'`, `'"driver=""a b"" c"'`],
  ["$a", '"$a"', "'$a'", "'$a'"],
  ["a b\\", '"a b\\\\"', "'a b\\'", `'"a b\\\\"'`],
  ["%OS%", '%"OS"%', '"%OS%"', '"%OS%"'],
  ["", '""', '""', `'""'`],
])("%j has a form for each shell", (word, ...forms) => {
  expect(SHELLS.map((shell) => quotedFor(shell, word))).toEqual(forms);
});
