/**
 * The tables of the manual have every verdict. A verdict is a phrase in capitals at the start of a string, in a
 * module that writes the text of a command.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { DriveVerdict } from "../../src/real-code/replay/cluster.ts";
import { PAGES } from "./pages.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

const DRIVE: Readonly<Record<DriveVerdict, string>> = {
  reproduced: "REPRODUCED",
  "not reproduced": "NOT REPRODUCED",
  "cannot follow": "CANNOT FOLLOW",
};

/** The verdicts that are computed, or are not in capitals. */
const OTHER_VERDICTS = [...Object.values(DRIVE), "REFINES WITHIN BOUNDS", "ok", "not run", "met"];

/** These phrases qualify a verdict, or describe one property, action or shortcut. */
const NOT_VERDICTS = [
  "FOUND",
  "LOST",
  "CHANGED",
  "WEAKER",
  "NEVER ENABLED",
  "NO MUTANT",
  "NOT ALL VALUES",
  "NOT CHECKED",
  "NOT REACHED",
  "THREW",
];

function phrasesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /(?:text|command)\.ts$/.test(name))
    .flatMap((name) => readFileSync(join(ROOT, folder, name), "utf8").split("\n"))
    .filter((line) => !/^\s*[/*]/.test(line))
    .flatMap((line) => line.match(/(?<=["`])[A-Z]{2,}(?: [A-Z]{2,})*\b/g) ?? [])
    .filter((phrase) => !/^(?:TLA|TLC|JSON|SIG[A-Z]+)$/.test(phrase));
}

/** Reads the tables that have the columns "verdict" and "code". */
function documentedVerdicts(): string[] {
  const manual = PAGES.map((page) => readFileSync(join(ROOT, page), "utf8")).join("\n");
  return manual.match(/^.*\| verdict \| code \|.*\n(?:\|.*\n)+/gm)!.flatMap((table) => {
    const [header, ...rows] = table.split("\n").map((row) => row.split("|"));
    const cells = rows.map((row) => row[header.indexOf(" verdict ")] ?? "");
    return [...cells.join("").matchAll(/`(.*?)`/g)].map(([, verdict]) => verdict);
  });
}

test("the manual's tables have exactly the verdicts that the commands print", () => {
  const printed = ["src/cli", "src/changes/gate", "src/report"]
    .flatMap(phrasesIn)
    .filter((phrase) => !NOT_VERDICTS.includes(phrase));
  expect(new Set(documentedVerdicts())).toEqual(new Set([...printed, ...OTHER_VERDICTS]));
});
