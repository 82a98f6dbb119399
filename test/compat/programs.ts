/** The programs of earlier releases, the outcomes that these releases gave, and how tests check and compile them. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { type CheckReport, check } from "../../dist/index.js";
import { dscheck, ROOT } from "../cli/binary.ts";
import { COMPILER } from "../support/compiler.ts";
import { IS_FULL } from "../support/full.ts";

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

/** The full form calls `check()`, which starts a process for each program. The usual form uses the file's warm process. */
export async function outcomeOf(file: string, set: Values): Promise<Outcome> {
  const { verdict, states } = IS_FULL ? await check(file, { set, workers: 1 }) : reportOfCommand(file, set);
  return { verdict, states: states.distinct, depth: states.depth };
}

function reportOfCommand(file: string, set: Values): CheckReport {
  const values = Object.entries(set).flatMap(([name, value]) => ["--set", `${name}=${value}`]);
  const { stdout, stderr } = dscheck([file, ...values, "--workers", "1", "--format", "json"]);
  expect(stdout, stderr).toContain('"states"');
  return JSON.parse(stdout);
}

/** Returns what the compiler prints for the tsconfig.json of a folder. */
export function compile(folder: string): string {
  return spawnSync(process.execPath, [...COMPILER, "-p", "."], { cwd: folder, encoding: "utf8" }).stdout;
}
