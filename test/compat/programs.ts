/** The programs of earlier releases, the outcomes that these releases gave, and how tests check and compile them. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../cli/binary.ts";
import { checked, checkedWithoutShortcutTest } from "../support/check.ts";
import { COMPILER } from "../support/compiler.ts";
import { smallOrLarge } from "../support/full.ts";

export const HERE = join(ROOT, "test/compat");
export const COMPILING_MS = 300_000;

export type Values = Readonly<Record<string, string | number | boolean>>;

export interface Outcome {
  readonly verdict: string;
  readonly states: number;
  readonly depth: number;
}

export interface Recorded extends Outcome {
  readonly program: string;
  /** Parameters that are not the defaults, so that there are about a thousand states. */
  readonly set?: Values;
}

export const recorded = JSON.parse(readFileSync(join(HERE, "recorded.json"), "utf8")) as readonly Recorded[];

/**
 * The record of tested sources has none of these programs, so a pass is followed by a search without each shortcut. For Raft,
 * these searches have 60 times the states of the check. The usual form therefore runs them only after a small check.
 */
const SHORTCUT_TEST_STATES_MAX = smallOrLarge(150, Infinity);

export async function outcomeOf(file: string, set: Values, released: Outcome): Promise<Outcome> {
  const isLargePass = released.verdict.startsWith("holds") && released.states > SHORTCUT_TEST_STATES_MAX;
  const { verdict, states } = await (isLargePass ? checkedWithoutShortcutTest : checked)(file, { set });
  return { verdict, states: states.distinct, depth: states.depth };
}

/** Returns what the compiler prints for the tsconfig.json of a folder. */
export function compile(folder: string): string {
  return spawnSync(process.execPath, [...COMPILER, "-p", "."], { cwd: folder, encoding: "utf8" }).stdout;
}
